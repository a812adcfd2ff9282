// The items of a pasted agenda, with what somebody has corrected in its preview.

import type { ItemData, ItemPeople } from '../../../../meeting/parts/agenda/data.ts'
import { itemsOf, withGuesses } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import { pairUp } from '../../../../meeting/parts/agenda/invitation/replace.ts'
import type { Kind } from '../../../../meeting/voting/item-kinds.ts'
import { type Choices, type PastedLine, placeLines } from './pasted-lines.ts'
import {
  type FindMember,
  hasRemarks,
  isClear,
  isSure,
  type Naming,
  nobody,
  readCandidates,
  readMovers,
} from './pasted-names.ts'
import {
  isUnsettled,
  type MotionLine,
  motionWords,
  readMotion,
  type Ticks,
  titleFrom,
  type Words,
} from './pasted-words.ts'

/** An edit holds while the pasted words are still `read`, so that it never hides words that are pasted later. */
type Edit = Readonly<{ read: string; typed: string }>

/** Of a line of the text: the level of the item that it begins, and whether somebody has looked at its tick. */
type Start = Readonly<{ begins?: number | false; isSeen?: boolean }>

export type Correction = Choices &
  Start &
  Readonly<{ majority?: string; ticks?: Ticks; takesNames?: boolean } & Partial<Record<keyof Words, Edit>>>
export type Corrections = Readonly<Record<string, Correction>>

export type PastedItem = PastedLine &
  Words &
  Readonly<{
    level: number
    kind: Kind
    read: Words
    /** What its fields show. A motion without a title is named by its wording. */
    typed: Words
    /** The item of the agenda that stays in its place, with its kind and its terms. */
    twin: ItemData | undefined
    /** Empty unless somebody has chosen one. */
    majority: string
    motionLines: readonly MotionLine[]
    /** Set if adding it has to ask which of those lines are voted on. */
    isUnsettled: boolean
    naming: Naming
    /** Set if those names go into fields of their own. */
    takesNames: boolean
  }>

type Reading = Pick<PastedItem, 'read' | 'motionLines' | 'isUnsettled' | 'naming' | 'takesNames'>

const withoutTicks = { motionLines: [], isUnsettled: false } as const

function readItem(item: PastedLine, kind: Kind, correction: Correction, find: FindMember): Reading {
  const { title, text, isHeading } = item
  const isTaken = (naming: Naming): boolean => isClear(naming) && (correction.takesNames ?? isSure(naming))
  if (kind === 'motion') {
    const whole = readMotion(item, correction.ticks)
    const movers = whole.lines.filter(({ role, isTicked }) => role === 'movers' && !isTicked)
    const naming = readMovers(
      movers.map(({ words }) => words),
      find,
    )
    const takesNames = isTaken(naming)
    const lines = whole.lines.filter((line) => !takesNames || hasRemarks(naming) || !movers.includes(line))
    const motion = { ...whole, lines }
    return {
      read: motionWords(motion),
      motionLines: lines,
      isUnsettled: isUnsettled(motion, correction.ticks),
      naming,
      takesNames,
    }
  }
  if (kind === 'election') {
    const naming = readCandidates(title, text, find)
    const takesNames = isTaken(naming)
    const rest = takesNames && !hasRemarks(naming) ? naming : item
    return {
      ...withoutTicks,
      naming,
      takesNames,
      read: { title: rest.title, text: rest.text, background: '' },
    }
  }
  const read = isHeading ? { title, text: '', background: text } : { title, text, background: '' }
  return { ...withoutTicks, naming: nobody, takesNames: false, read }
}

const linesIn = ({ title, text, background = '' }: Pick<ItemData, keyof Words>): string =>
  [...new Set(`${title}\n${text}\n${background}`.trim().split(/\n+/))].sort().join('\n')

/** An item that stays keeps its words if only its title is pasted, or the same lines as before. */
function besideTwin(twin: ItemData | undefined, reading: Reading): Reading {
  if (!twin) return reading
  const { read } = reading
  const { title, text, background = '' } = twin
  if (![read.title, linesIn(twin)].includes(linesIn(read)))
    return { ...reading, read: { ...read, background: read.background || background } }
  const kept = { title: read.title, text: text || (twin.kind === 'motion' ? title : ''), background }
  return { ...reading, ...withoutTicks, read: kept }
}

function edited(read: Words, correction: Correction): Words {
  const valueOf = (field: keyof Words): string => {
    const edit = correction[field]
    return edit?.read === read[field] ? edit.typed : read[field]
  }
  return { title: valueOf('title'), text: valueOf('text'), background: valueOf('background') }
}

const titleOf = ({ title, text }: Words): string => title.trim() || titleFrom(text)

/** A heading passes its majority to the motions below it. */
export const takesMajority = ({ kind, isHeading = false }: PastedLine): boolean =>
  kind === 'motion' || isHeading

/** `replaced` is the agenda that these items are to replace. */
export function correctedAgenda(
  pasted: readonly PastedLine[],
  corrections: Corrections,
  find: FindMember,
  replaced: readonly ItemData[] = [],
): { lines: PastedLine[]; items: PastedItem[] } {
  const lines = placeLines(pasted, ({ key, title, kindAbove }) => ({
    // A member's name under an election is no office.
    ...(kindAbove === 'election' && find(title).isWhole && { place: 'text' }),
    ...(replaced.some((one) => one.title === title && one.kind === 'motion') && { kind: 'motion' }),
    ...corrections[key],
  }))
  const placed = itemsOf(lines)
  const guessed = withGuesses(placed).map((item, at) => ({
    ...item,
    kind: item.isHeading ? 'other' : (corrections[item.key]?.kind ?? placed[at]?.kind ?? item.kind),
  }))
  const twins = pairUp(
    replaced,
    guessed.map((item) => ({
      ...item,
      title: titleOf(readItem(item, item.kind, corrections[item.key] ?? {}, find).read),
    })),
  )
  const items = guessed.map((item, at): PastedItem => {
    const twin = twins[at]
    const correction = corrections[item.key] ?? {}
    const kind = twin && twin.kind !== 'amendment' ? twin.kind : item.kind
    const own = readItem(item, kind, correction, find)
    const reading = correction.ticks ? own : besideTwin(twin, own)
    const typed = edited(reading.read, correction)
    // A tick would undo what was typed.
    const isEdited = typed.text !== reading.read.text || typed.background !== reading.read.background
    const title = titleOf(typed) || item.title
    const worded = { ...item, ...reading, ...(isEdited && withoutTicks), ...typed, title, kind, typed, twin }
    return { ...worded, majority: takesMajority(worded) ? (correction.majority ?? '') : '' }
  })
  return { lines, items }
}

export type SentItem = Pick<PastedItem, 'title' | 'text' | 'kind' | 'level'> &
  Readonly<{ background?: string; relation?: 'independent'; majority?: string; people?: ItemPeople }>

function peopleOf({ names }: Naming): ItemPeople {
  const people: ItemPeople = {}
  for (const { role, members } of names)
    for (const { id } of members)
      if (role === 'candidate') people.candidates = [...(people.candidates ?? []), id]
      else people[role] = id
  return people
}

/** Without a relation, the server would make a motion a clause of the motion above it. */
export function sentFields(item: PastedItem): SentItem {
  const { title, text, background, kind, level, twin, majority } = item
  const isOneLine = kind === 'motion' && text === title && !twin?.text
  return {
    ...{ title, text: isOneLine ? '' : text, kind, level },
    ...(background !== (twin?.background ?? '') && { background }),
    ...(kind === 'motion' && level > 1 && !twin && { relation: 'independent' }),
    ...(majority !== '' && { majority }),
    ...(item.takesNames && { people: peopleOf(item.naming) }),
  }
}
