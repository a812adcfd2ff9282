// What may be published of a result. It names candidates and answers, and never a voter. Pages import this file.
import type { Reason } from '../meeting/voting/reason-words.ts'

/** `count` is a decimal, or null where the rules withhold it. `isOut`: the candidate withdrew, declined or was passed over. */
export type ResultBar = Readonly<{ name: string; count: string | null; hasWon: boolean; isOut: boolean }>

/** What the bars count. `firsts` are the first preferences of a ranked election. */
export type ResultUnit = 'votes' | 'shares' | 'points' | 'firsts'

/** Stored with each decision. `code` and `turnout` are those of its meeting, whose turnout is its attendance at the opening. */
export type Figures = Readonly<{
  code: string
  /** `advance` is the number of further members who count only by their votes in advance. */
  turnout: { of: 'voters' | 'attendance'; count: number; entitled: number; advance?: number } | null
  unit: ResultUnit
  bars: ResultBar[]
  hasRunOff: boolean
  /** Those who were passed over because they hold another office. */
  otherOffices?: { name: string; office: string }[]
  /** The usual words that were counted as something else. */
  crossed?: Reason[]
  /** Says that it was only declared, and whether a count was demanded. */
  declared?: Reason[]
  /** The titles of those sub-items of a joint vote that need a second meeting. */
  toReadAgain?: string[]
  /** The erased run-off that this vote has repeated, and whose result stands. */
  repeats?: { title: string; code: string }
}>

/** `outcome` and `remarks` are in the reader's language. `runOff` is the id of a later round, once that is published too. */
export type PublicQuestion = Pick<Figures, 'unit' | 'bars'> &
  Readonly<{ subject: string; verdict: string; outcome: string; remarks: string[]; runOff: number | null }>

export type PublicResult = Pick<Figures, 'code' | 'turnout'> &
  Readonly<{ association: string; title: string; day: string; summary: string; questions: PublicQuestion[] }>

export const longestOf = (bars: readonly ResultBar[]): number =>
  Math.max(1, ...bars.map(({ count }) => Number(count)))
