import type { Look, Rows } from '../../workbook/types.ts'

export { type Look, placeOf, type Rows } from '../../workbook/types.ts'

export const addressParts = ['street', 'postcode', 'town', 'country'] as const
export const particulars = ['born', ...addressParts, 'joined', 'groups'] as const

/** `born` and `joined` are YYYY-MM-DD. `street` has the house number, and `town` is the place of residence. */
export type Particulars = Readonly<Record<(typeof particulars)[number], string | null>>

/** What is absent stays as it is stored. */
export type SomeParticulars = { readonly [Field in keyof Particulars]?: string | null | undefined }

export type Sheet = Readonly<{
  name: string
  rows: Rows
  /** Null for a sheet of a workbook, which has a `look`. */
  delimiter: string | null
  look?: Look
  /** The file is not Unicode, so its encoding is a guess. */
  isWindows1252?: boolean
  /** Plenum has written it: each row is a member, and each cell means what it says. */
  isOwn?: boolean
}>

/**
 * What a column can hold. `organisation` is the name of a member who has no other; `end` is the day of leaving;
 * `entitled` says yes or no to the vote, and `former` the opposite; `house` is the number in the street.
 */
export const roles = [
  'number',
  'name',
  'first',
  'middle',
  'last',
  'organisation',
  'email',
  'end',
  'status',
  'entitled',
  'former',
  'weight',
  'born',
  'street',
  'house',
  'postcode',
  'town',
  'country',
  'joined',
  'groups',
] as const
export type Role = (typeof roles)[number]

/** How a sheet is read. `start` is the index of the first row below the header; a column of null is left out. */
export type Layout = Readonly<{ header: number | null; start: number; columns: readonly (Role | null)[] }>

/** A filled row below the header. `row` counts from 1; `cells` gives those of a role, cleaned. */
export type Entry = Readonly<{
  row: number
  line: readonly string[]
  cells: (role: Role) => readonly string[]
  name: string
  hasAddress: boolean
  /** An empty row parts it from the entry above. */
  isAfterGap: boolean
  /** It has more cells than it should. */
  isCut: boolean
}>

/** What a row is, if it is no member. `unsure` has one sign of that, which is too little to leave it out. */
export type Aside = 'sum' | 'caption' | 'comment' | 'unsure'

export type Asides = Map<Entry, Aside>

/** What a status says: a member with a vote, a member without one, or somebody who has left. */
export const meanings = ['votes', 'voteless', 'left'] as const
export type Meaning = (typeof meanings)[number]

/** Answers to what a list leaves open. */
export type Choices = Readonly<{
  dates?: 'dmy' | 'mdy'
  decimal?: ',' | '.'
  /** What a status means, by its word in lower case. False takes the vote, and leaves it to the word whether they have left. */
  statuses?: Readonly<Record<string, boolean | Meaning>>
  /** Whether a row is a member, by its number. */
  rows?: Readonly<Record<string, boolean>>
  skipsHidden?: boolean
}>

/** A member as a list has them. A field is absent if the list has no such column; `row` counts from 1. */
export type Listed = Readonly<{
  row: number
  name: string
  number?: string | null | undefined
  email?: string | null | undefined
  weight?: string | undefined
  entitled: boolean
  /** They have no vote, and have not left. */
  isVoteless?: boolean | undefined
  left?: string | null | undefined
  /** Nothing in the list says that they may vote. A new member may, and a known one stays as they are. */
  isPresumed?: boolean | undefined
}> &
  SomeParticulars
