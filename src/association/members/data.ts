// What the API sends and takes about members. The page imports these types.
import type { Touched } from '../data.ts'
import type { LeftOutRow, Listed } from '../list/types.ts'
import type { Answers, Change, Doubt, Known, Member } from './match.ts'

/** Some of the members that a search has found: those who may vote first, then by name. */
export type Found = Readonly<{ members: Known[]; found: number; hasWeights: boolean }>

/** With `stamp`, which a preview has given, the import is made; without, it is only previewed. */
export type ImportRequest = Readonly<{
  members: readonly Listed[]
  answers: Answers
  keepsOthers: boolean
  /** The numbers are a site's ids, so the same number is the same member. */
  hasStableIds?: boolean
  /** Only an organiser who has seen the preview joins members who are stored twice. */
  joinsTwins?: boolean
  /** The file's captions and sums, which are remembered for the next import. */
  leftOut?: readonly LeftOutRow[] | undefined
  stamp?: string | undefined
}>

/** The first few of `count`. */
export type Some<One> = Readonly<{ count: number; first: One[] }>

export const someOf = <One>(all: readonly One[]): Some<One> => ({
  count: all.length,
  first: all.slice(0, 100),
})

/** The names of those who gain something, and of those who lose it. */
export type GainsAndLosses = Readonly<{ gaining: Some<string>; losing: Some<string> }>

/** What an import does to today's votes and groups. `dropped` lose their vote or their membership. */
export type RightsChange = GainsAndLosses &
  Readonly<{
    members: number
    voters: number
    membersBefore: number
    dropped: number
    groups: (GainsAndLosses & Readonly<{ name: string }>)[]
  }>

export const importNoticeKinds = [
  'siteFailed',
  'importFailed',
  'importUndid',
  'importAsks',
  'importGuessed',
  'importChanged',
  'importDropped',
] as const
export type ImportNoticeKind = (typeof importNoticeKinds)[number]

export type Preview = Readonly<{
  rights: RightsChange
  added: Some<Listed>
  changed: Some<Change>
  gone: Some<Change>
  voteless: Some<Member>
  leavers: Some<Member>
  /** Those without an answer come first. */
  doubts: Some<Doubt>
  /** The rows of all doubts that have no answer. */
  open: number[]
  unchanged: number
  touched: Touched[]
  stamp: string
}>
