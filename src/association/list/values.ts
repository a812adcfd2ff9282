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
import {
  areOffices,
  asksIfActive,
  isFormerStatus,
  isMembersStatus,
  isNo,
  isOffice,
  isVotelessStatus,
  isYes,
  mayAskIfActive,
  namesCommittee,
  roleOf,
} from './words.ts'

export type ListedValue = ValueChoice &
  Readonly<{
    word: string
    count: number
    /** A person has chosen its meaning, or its word leaves no doubt. */
    isKnown: boolean
    /** It gives the vote even to a member who had none. */
    statesVote: boolean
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

/** What the command's flags say about a word, in whichever column. For an empty cell they count only where it is asked about. */
function flaggedMeaning(
  word: string,
  { role, heading }: Column,
  { statuses = {} }: Choices,
): Meaning | undefined {
  if (word === '' && role !== 'status' && !(role === 'entitled' && mayAskIfActive(heading))) return undefined
  const flagged = Object.hasOwn(statuses, keyOf(word)) ? statuses[keyOf(word)] : undefined
  if (typeof flagged !== 'boolean') return flagged
  if (flagged) return 'votes'
  return isFormerStatus(word) ? 'left' : 'voteless'
}

/** Google's exports put everybody into groups such as "* myContacts". */
const isSystemGroup = (word: string): boolean => /^\* (?:myContacts|starred)$/.test(word)

type Counted = { word: string; count: number }

const isTick = (word: string): boolean => isYes(word) || isNo(word)

/** Whether the cells that pass `isMark` stand for the group of their heading, rather than for groups of their own. */
const marksOneGroup = (
  guess: boolean,
  isMark: (cell: string) => boolean,
  { at, heading }: Column,
  { sheet }: ListSource,
): boolean =>
  pickAgreeing(knownRowsOf(sheet), [guess, !guess], (isOne, { line, member }) => {
    const cell = cellText(line[at] ?? '', 'groups')
    return isInGroup(member, isOne ? heading : cell) && isMark(cell)
  })

/** Returns the group of each word. Ticks and offices mean one group, which the heading names. */
function groupGuesser(
  counted: readonly Counted[],
  column: Column,
  source: ListSource,
): (word: string) => string | null {
  const { role, heading } = column
  if (role !== 'groups') return () => null
  if (source.sheet.isOwn) return (word) => word || null
  const words = counted.flatMap(({ word }) => word || [])
  const isCommittee = namesCommittee(heading)
  // Under "Groups" each value is a group, even beside offices.
  const mayHoldOffices = isCommittee || (heading !== '' && roleOf(heading) === null)
  if (mayHoldOffices && marksOneGroup(areOffices(words), isOffice, column, source)) {
    // Under "Role" the commonest other word, such as "Member", is for those who hold no office.
    const [usual] = counted.filter(({ word }) => !isOffice(word)).sort((a, b) => b.count - a.count)
    return (word) => (word === '' || isNo(word) || (!isCommittee && word === usual?.word) ? null : heading)
  }
  const areTicks = marksOneGroup(words.every(isTick), isYes, column, source)
  return (word) => {
    if (areTicks && isTick(word)) return (isYes(word) && heading) || null
    return word === '' || isSystemGroup(word) ? null : word
  }
}

/** Whether a guess needs no question. */
function isPlainGuess(word: string, guess: Meaning | null, { at, role, heading }: Column): boolean {
  // A group may be called "Past" and still consist of members, and a caption may be somebody's name.
  if (role === 'groups' || at === captionColumn) return guess === 'votes'
  // In a list of contacts these two are not members at all.
  if (role === 'status' && word === '') return false
  if (role === 'entitled' && guess === 'voteless') return !mayAskIfActive(heading)
  return guess !== null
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
  const { role, choice } = column
  const kept = choice.remembered?.values ?? []
  const guessGroup = groupGuesser(counted, column, source)
  const read = counted.map(({ word, count }) => {
    const key = keyOf(word)
    const chosen = choice.values?.find((one) => one.key === key)
    const remembered = kept.find((one) => one.key === key)
    const isMark = role === 'groups' && isTick(word) && guessGroup(word) !== word
    const byWord = isMark ? 'votes' : guessMeaning(word, column, source)
    const guessed = role === 'groups' ? settleGroupMeaning(byWord, word, source) : byWord
    const flagged = role === null ? undefined : flaggedMeaning(word, column, source.choices)
    const given = chosen?.meaning ?? flagged ?? remembered?.meaning
    const { group } = chosen ?? remembered ?? { group: guessed === 'left' ? null : guessGroup(word) }
    const isSettled = given !== undefined || choice.isConfirmed === true
    const isNew = kept.length > 0 && (word !== '' || role === 'status')
    const isKnown = isSettled || (isPlainGuess(word, guessed, column) && !isNew)
    return {
      key,
      word,
      count,
      group,
      meaning: given ?? guessed ?? 'votes',
      isKnown,
      isSettled,
    }
  })
  const inForce = [...read, ...kept.filter(({ key }) => !read.some((one) => one.key === key))]
  const decides = inForce.some(({ meaning }) => meaning !== 'votes')
  const hasFlagged = read.some(({ word }) => flaggedMeaning(word, column, source.choices))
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
