// What each distinct value of a column means: a vote, no vote or having left, and perhaps a group.
import { isNothing } from './cells.ts'
import { cellText } from './entries.ts'
import { groupsIn } from './groups.ts'
import { isInGroup, knownRowsOf, pickAgreeing } from './known-rows.ts'
import {
  captionColumn,
  type Choices,
  type Column,
  type Entry,
  type ListSource,
  type Meaning,
  type ValueChoice,
} from './types.ts'
import { asksIfActive, isFormerStatus, isMembersStatus, isNo, isVotelessStatus, isYes } from './words.ts'

export type ListedValue = ValueChoice &
  Readonly<{
    word: string
    count: number
    /** A person has chosen its meaning, or its word leaves no doubt. */
    isKnown: boolean
    /** It gives the vote even to a member who had none. */
    statesVote: boolean
    /** Its word would take the vote away, but the stored members of this group have one. */
    isOverruled?: boolean
  }>

export type ColumnValues = Readonly<{
  all: readonly ListedValue[]
  /** A cell of groups can have several values. */
  inRow: (entry: Entry) => readonly ListedValue[]
  setsGroups: boolean
}>

/** Nobody would decide more different values than this one by one. */
export const fewValues = 30

/** A word in the place of a last day, such as "Lifetime" or "resigned". */
export const isWordForDay = (cell: string): boolean => /^\D*[\p{L}∞]\D*$/u.test(cell)

const keyOf = (word: string): string => word.toLowerCase()

function wordsIn(cell: string, { role }: Column, isOwn: boolean): string[] {
  const isEmpty = isOwn ? cell === '' : isNothing(cell)
  if (role === 'end') return isEmpty || !isWordForDay(cell) || isYes(cell) || isNo(cell) ? [] : [cell]
  if (isEmpty) return ['']
  return role === 'groups' ? groupsIn(cell) : [cell]
}

/** The meaning of a word by itself, or null if Plenum does not know it. */
function guessMeaning(
  word: string,
  { role, heading }: Column,
  { sheet, layout }: ListSource,
): Meaning | null {
  if (role === 'entitled' || role === 'former') {
    if (isYes(word)) return role === 'former' ? 'left' : 'votes'
    if (word !== '' && !isNo(word)) return null
    if (role === 'former') return 'votes'
    // Plenum's own table had no members without a vote before it had the column for those who have left.
    const isOlder = sheet.isOwn === true && !layout.columns.includes('former')
    return isOlder || asksIfActive(heading) ? 'left' : 'voteless'
  }
  if (word === '' || role === null || (sheet.isOwn && role === 'groups')) return 'votes'
  if (isFormerStatus(word)) return 'left'
  if (isVotelessStatus(word)) return 'voteless'
  return isMembersStatus(word) ? 'votes' : null
}

/** What the command's flags say about a word, in whichever column. */
function flaggedMeaning(word: string, { statuses = {} }: Choices): Meaning | undefined {
  const flagged = Object.hasOwn(statuses, keyOf(word)) ? statuses[keyOf(word)] : undefined
  if (typeof flagged !== 'boolean') return flagged
  if (flagged) return 'votes'
  return isFormerStatus(word) ? 'left' : 'voteless'
}

/** Google's exports put everybody into groups such as "* myContacts". */
const isSystemGroup = (word: string): boolean => /^\* (?:myContacts|starred)$/.test(word)

type Counted = { word: string; count: number }

/** Whether a column of groups has ticks under the name of one group. */
function hasTicks(counted: readonly Counted[], { at, heading }: Column, { sheet }: ListSource): boolean {
  const guess = counted.every(({ word }) => word === '' || isYes(word) || isNo(word))
  return pickAgreeing(knownRowsOf(sheet), [guess, !guess], (areTicks, { line, member }) => {
    const cell = cellText(line[at] ?? '', 'groups')
    return isYes(cell) && isInGroup(member, areTicks ? heading : cell)
  })
}

/** A group whose stored members vote takes no vote away, whatever it is called. Its meaning is then unknown. */
function settleGroupMeaning(guess: Meaning | null, word: string, { sheet }: ListSource): Meaning | null {
  if (guess === null || guess === 'votes') return guess
  const inGroup = knownRowsOf(sheet).filter(({ member }) => isInGroup(member, word))
  return pickAgreeing(inGroup, [guess, null], (meaning, { member }) => {
    if (meaning === null) return member.entitled || (guess === 'left' && member.isVoteless === true)
    // A word for having left is not stored as a group, so nobody in the group speaks for that.
    return meaning === 'voteless' && member.isVoteless === true
  })
}

/** A choice counts before a flag, that before what is remembered, and that before a guess. */
function interpret(
  counted: readonly Counted[],
  column: Column,
  source: ListSource,
): Omit<ColumnValues, 'inRow'> {
  const { role, heading, choice } = column
  const { isOwn } = source.sheet
  const kept = choice.remembered?.values ?? []
  const areTicks = role === 'groups' && !isOwn && hasTicks(counted, column, source)
  const guessGroup = (word: string, meaning: Meaning | null): string | null => {
    if (role !== 'groups') return null
    if (areTicks && (isYes(word) || isNo(word))) return (isYes(word) && heading) || null
    return word === '' || meaning === 'left' || (!isOwn && isSystemGroup(word)) ? null : word
  }
  const read = counted.map(({ word, count }) => {
    const key = keyOf(word)
    const chosen = choice.values?.find((one) => one.key === key)
    const remembered = kept.find((one) => one.key === key)
    const isTick = areTicks && (isYes(word) || isNo(word))
    const byWord = isTick ? 'votes' : guessMeaning(word, column, source)
    const guessed = role === 'groups' ? settleGroupMeaning(byWord, word, source) : byWord
    const isOverruled = guessed !== byWord
    const flagged = role === null ? undefined : flaggedMeaning(word, source.choices)
    const given = chosen?.meaning ?? flagged ?? remembered?.meaning
    const { group } = chosen ?? remembered ?? { group: guessGroup(word, guessed) }
    const isSettled = given !== undefined || choice.isConfirmed === true
    // A group may be called "Past" or "Anciens", and still consist of members.
    const isPlain = role === 'groups' ? guessed === 'votes' : guessed !== null
    const isNew = kept.length > 0 && (word !== '' || role === 'status')
    const isKnown = isSettled || (isPlain && !isNew)
    return {
      key,
      word,
      count,
      group,
      meaning: given ?? guessed ?? 'votes',
      isKnown,
      isSettled,
      ...(isOverruled && !isSettled && { isOverruled }),
    }
  })
  const inForce = [...read, ...kept.filter(({ key }) => !read.some((one) => one.key === key))]
  const decides = inForce.some(({ meaning }) => meaning !== 'votes')
  const hasFlagged = read.some(({ word }) => flaggedMeaning(word, source.choices))
  const statesVote = (word: string, isSettled: boolean): boolean => {
    if (role === 'end' || column.at === captionColumn) return false
    if (role === 'groups') return decides && (isSettled || hasFlagged || isMembersStatus(word))
    return role !== 'status' || word !== '' || (decides && isSettled)
  }
  return {
    all: read.map(({ isSettled, ...value }) => ({
      ...value,
      statesVote: statesVote(value.word, isSettled),
    })),
    setsGroups: role === 'groups' || inForce.some(({ group }) => group !== null),
  }
}

/** Counts and interprets the values of a column. Returns null for an unused column that has many. */
export function readValues(column: Column, source: ListSource): ColumnValues | null {
  const { at, role } = column
  const isOwn = source.sheet.isOwn === true
  const cellOf = (entry: Entry): string =>
    (at === captionColumn ? source.captions.get(entry) : entry.line[at]) ?? ''
  const counted = new Map<string, Counted>()
  const keysByCell = new Map<string, string[]>()
  function keysOf(cell: string): string[] {
    const known = keysByCell.get(cell)
    if (known) return known
    const words = wordsIn(cellText(cell, role, isOwn), column, isOwn)
    for (const word of words) if (!counted.has(keyOf(word))) counted.set(keyOf(word), { word, count: 0 })
    const keys = [...new Set(words.map(keyOf))]
    keysByCell.set(cell, keys)
    return keys
  }
  for (const entry of source.entries) {
    for (const key of keysOf(cellOf(entry))) {
      const value = counted.get(key)
      if (value) value.count++
    }
    if (role === null && counted.size > fewValues) return null
  }
  const { all, setsGroups } = interpret([...counted.values()], column, source)
  const byKey = new Map(all.map((value) => [value.key, value]))
  const byCell = new Map(
    Array.from(keysByCell, ([cell, keys]) => [cell, keys.flatMap((key) => byKey.get(key) ?? [])]),
  )
  return { all, setsGroups, inRow: (entry) => byCell.get(cellOf(entry)) ?? [] }
}
