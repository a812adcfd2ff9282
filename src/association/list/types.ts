import type { Look, Rows } from '../../workbook/types.ts'
import { type Particular, particulars } from './member-fields.ts'

export { placeOf, type Rows } from '../../workbook/types.ts'

export const addressParts = ['street', 'postcode', 'town', 'country'] as const

/** `born` and `joined` are YYYY-MM-DD. `street` has the house number, and `town` is the place of residence. */
export type Particulars = Readonly<Record<Particular, string | null>>

/** What is absent stays as it is stored. */
export type SomeParticulars = { readonly [Field in keyof Particulars]?: string | null | undefined }

export type StoredMember = Omit<Listed, 'row'>

/** The row of somebody who is stored already. `at` is its index in the sheet. */
export type KnownRow = Readonly<{ at: number; line: readonly string[]; member: StoredMember }>

/** A caption or a sum that an import has left out. Nothing else would tell it from a newcomer. */
export type LeftOutRow = Readonly<{ checksum: number; isCaption: boolean }>

/** What earlier imports have stored, to try guesses against. */
export type StoredSample = Readonly<{ members: readonly StoredMember[]; leftOut: readonly LeftOutRow[] }>

/** Lines that are accounts as they are written, from `start` on. `asides` are the other lines, by their index. */
type AccountList = Readonly<{
  start: number
  asides: ReadonlyMap<number, Aside>
  /** By a line's index, the remark beside its account that may deny it a vote. */
  statuses?: readonly (string | undefined)[]
  isGuess: boolean
}>

export type Sheet = Readonly<{
  name: string
  rows: Rows
  /** Null for a sheet of a workbook, which has a `look`. */
  delimiter: string | null
  look?: Look
  /** Plenum has written it: each row is a member, and each cell means what it says. */
  isOwn?: boolean
  accountList?: AccountList
  /** Set by `withKnownRows`. */
  known?: ReadonlyMap<number, KnownRow>
  leftOut?: readonly LeftOutRow[]
}>

type RoleKind = Readonly<{
  /** Only one column can have it. */
  isSingle?: true
  /** Every column whose heading names it is used, not only the surest. */
  isRepeatable?: true
  hasDates?: true
  /** Each of its words means a vote, no vote or having left. */
  hasMeanings?: true
}>

/**
 * What a column can hold. `organisation` is the name of a member who has no other; `end` is the day of leaving;
 * `entitled` says yes or no to the vote, and `former` the opposite; `house` is the number in the street.
 */
const roleKinds = {
  number: { isSingle: true },
  name: {},
  first: {},
  middle: {},
  last: {},
  organisation: { isSingle: true },
  email: {},
  end: { isRepeatable: true, hasDates: true, hasMeanings: true },
  status: { isRepeatable: true, hasMeanings: true },
  entitled: { isRepeatable: true, hasMeanings: true },
  former: { isRepeatable: true, hasMeanings: true },
  weight: { isSingle: true },
  born: { isSingle: true, hasDates: true },
  street: {},
  house: {},
  postcode: {},
  town: {},
  country: {},
  joined: { isSingle: true, hasDates: true },
  groups: { isRepeatable: true, hasMeanings: true },
  account: { isSingle: true },
} satisfies Record<string, RoleKind>

export type Role = keyof typeof roleKinds | Particular
export const roles = [...new Set([...Object.keys(roleKinds), ...particulars])] as readonly Role[]
export const kindOf = (role: Role | null): RoleKind =>
  role ? ((roleKinds as Partial<Record<Role, RoleKind>>)[role] ?? { isSingle: true }) : {}

/** The particulars that have no kind above, and no reader of their own. Each is the text of one cell. */
export const plainParticulars = particulars.filter((name) => !(name in roleKinds))

export const isParticular = (role: Role | null): boolean =>
  role === 'house' || particulars.some((one) => one === role)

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

export const dateOrders = ['dmy', 'mdy', 'ymd'] as const
export type DateOrder = (typeof dateOrders)[number]

/** `key` is the value in lower case, and empty for an empty cell. */
export type ValueChoice = Readonly<{ key: string; meaning: Meaning; group: string | null }>

/** How an earlier import read the column of this heading. Nothing reads `seen`, but the API documents the field. */
export type RememberedColumn = Readonly<{
  heading: string
  role: Role | null
  dates?: DateOrder | undefined
  decimal?: ',' | '.' | undefined
  values: readonly ValueChoice[]
  seen: readonly number[]
}>

export type ColumnChoice = Readonly<{
  /** Its role was `chosen` by a person or `proposed` by its values; or the column is `new` among remembered ones. */
  origin?: 'chosen' | 'proposed' | 'new'
  remembered?: RememberedColumn | undefined
  dates?: DateOrder
  values?: readonly ValueChoice[]
  /** A person has agreed to it as it is shown. */
  isConfirmed?: boolean
}>

/** The index under which the captions between the rows count as a column. */
export const captionColumn = -1

export type Column = Readonly<{
  at: number
  heading: string
  role: Role | null
  samples: readonly string[]
  choice: ColumnChoice
}>

/** Answers to what a list leaves open. */
export type Choices = Readonly<{
  columns?: Readonly<Record<number, ColumnChoice>>
  dates?: DateOrder
  decimal?: ',' | '.'
  /** What a status means, by its word in lower case. False takes the vote, and leaves it to the word whether they have left. */
  statuses?: Readonly<Record<string, boolean | Meaning>>
  /** Whether a row is a member, by its number. */
  rows?: Readonly<Record<string, boolean>>
  skipsHidden?: boolean
}>

export type ListSetup = Readonly<{ layout: Layout; choices: Choices }>

/** The rows that are members, each with the caption that it stands under. `today` is YYYY-MM-DD. */
export type ListSource = ListSetup &
  Readonly<{ sheet: Sheet; today: string; entries: readonly Entry[]; captions: ReadonlyMap<Entry, string> }>

/** What a row says beside the name. A field is absent if the list has no such column; `row` counts from 1. */
type ListedRow = Readonly<{
  row: number
  number?: string | null | undefined
  email?: string | null | undefined
  account?: string | null | undefined
  weight?: string | undefined
  entitled: boolean
  /** They have no vote, and have not left. */
  isVoteless?: boolean | undefined
  left?: string | null | undefined
  /** Nothing in the list says that they may vote. A new member may, and a known one stays as they are. */
  isPresumed?: boolean | undefined
  /** The list names only this year or month for their joining, so `joined` is today. An earlier day of this year stays stored. */
  isJoiningVague?: boolean | undefined
}> &
  SomeParticulars

type JoinedRow = ListedRow & Readonly<{ name?: string | undefined }>

/** A member as a list has them. `joinedRows` are their rows, if they have several. */
export type Listed = ListedRow & Readonly<{ name: string; joinedRows?: readonly JoinedRow[] | undefined }>
