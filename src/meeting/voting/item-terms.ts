// Looks an item's terms up through the items above it. Pages import this file, so it must import nothing server-only.

import { ancestorsOf, type TreeItem } from './ancestors.ts'
import { guess, isBoardsDischarge, majorityOn } from './item-kinds.ts'
import { isProposal } from './words.ts'

type Draft = Readonly<Record<string, unknown>>

export type PreparedItem = TreeItem & { title: string; draft?: Draft | null }

/** What gives a title its usual terms: the rules' majorities, and the members of the board. */
export type TermsSetting = Readonly<{ majorities: object; board?: readonly number[] | undefined }>

export const secrecyFields: readonly string[] = ['mode', 'manner', 'seal', 'signers']

/** The terms that pass to sub-items. The fields of one term pass together, as a mix of two settings can be invalid. */
export const handedDownTerms: readonly (readonly string[])[] = [
  ['majority'],
  secrecyFields,
  ['hallTotals'],
  ['barred', 'barredGroup'],
  ['class'],
]

export const handedDown: readonly string[] = handedDownTerms.flat()

/** Forms store a null majority when nobody has chosen one. Any other null ends what would be inherited. */
const isSet = (draft: Draft, field: string): boolean =>
  field === 'majority' ? Boolean(draft[field]) : draft[field] !== undefined

/** What is set on the item itself, and then what its title suggests. */
function settingsOn({ kind, title, draft }: PreparedItem, { majorities, board }: TermsSetting): Draft[] {
  if (kind === 'election') return []
  if (kind === 'amendment') return [draft ?? {}]
  const majority = majorityOn(guess({ title }).matter, majorities)
  return [draft ?? {}, { majority, ...(board && isBoardsDischarge(title) && { barred: board }) }]
}

/** For each term, the first of these settings that has it. */
function nearestOf(settings: readonly Draft[]): Draft {
  const entries = handedDownTerms.flatMap((fields) => {
    const nearest = settings.find((setting) => fields.some((field) => isSet(setting, field)))
    return Object.entries(nearest ?? {}).filter(([field]) => fields.includes(field))
  })
  return Object.fromEntries(entries)
}

/** What an item gets from above. An amendment needs only the ordinary majority, and an election inherits nothing. */
export function inheritedTerms(
  items: readonly PreparedItem[],
  item: PreparedItem,
  setting: TermsSetting,
): Draft {
  // A draft without `inherits` has all its terms, so one that it leaves out is lifted.
  if (!isProposal(item) || (item.draft && item.draft['inherits'] !== true)) return {}
  const above = nearestOf(ancestorsOf(items, item).flatMap((one) => settingsOn(one, setting)))
  const { majority: _, ...ofAmendment } = above
  return item.kind === 'amendment' ? ofAmendment : above
}

/** The terms that apply to an item, whether they are its own, inherited, or usual for its title. */
export const termsFor = (items: readonly PreparedItem[], item: PreparedItem, setting: TermsSetting): Draft =>
  nearestOf([...settingsOn(item, setting), inheritedTerms(items, item, setting)])

/** A title suggests no majority where the rules seem to have none. */
export const withoutGuesses = (setting?: Partial<TermsSetting>): TermsSetting => ({
  ...setting,
  majorities: {},
})

/** A title's guess holds only for a question whose sender leaves the majority to no person. */
export const settingFor = (question: { isMajorityChosen?: boolean }, setting: TermsSetting): TermsSetting =>
  question.isMajorityChosen === undefined ? setting : withoutGuesses(setting)

/** The majority that a person or a program has chosen for an item, or for one above it. */
export const storedMajority = (items: readonly PreparedItem[], item: PreparedItem): unknown =>
  termsFor(items, item, withoutGuesses())['majority'] ?? null

/** An item's prepared question with the terms that it inherits. It is the stored one if it inherits none. */
export function draftFor(
  items: readonly PreparedItem[],
  item: PreparedItem,
  setting: TermsSetting,
): Draft | null {
  const inherits = Object.keys(inheritedTerms(items, item, setting)).length > 0
  const draft = inherits ? { question: '', ...item.draft, ...termsFor(items, item, setting) } : item.draft
  if (!draft) return null
  const isLifted = ([field, value]: [string, unknown]): boolean => field === 'class' && value === null
  return Object.fromEntries(Object.entries(draft).filter((entry) => !isLifted(entry)))
}

/** The items, each with `draftFor` as its draft. */
export const withDrafts = <Item extends PreparedItem>(
  items: readonly Item[],
  setting: TermsSetting,
): Item[] => items.map((item) => ({ ...item, draft: draftFor(items, item, setting) }))

/** The desk itself bars the board from its discharge, and an amendment follows its motion. */
export const isBarLeftToDesk = (agenda: readonly PreparedItem[], item: PreparedItem): boolean =>
  item.kind === 'amendment' ||
  [item, ...ancestorsOf(agenda, item)].some(({ title }) => isBoardsDischarge(title))
