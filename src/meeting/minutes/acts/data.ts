import type { CountChange } from '../../voting/data.ts'
import type { ActKind } from './kinds.ts'
import type { Majority } from '../../assembly/data.ts'

/** What an officer did. Members can download it, so it holds no choice, hidden subtotal, address, key or ballot's time. */
export type Act = {
  kind: ActKind
  /** The officer, if a person is on record. An organiser's id is negative. */
  by?: string
  byId?: number
  at?: string
  isBeforeOpening?: true
  /** Whose vote it concerns. */
  member?: number
  name?: string
  /** In their place, a number of votes. It is null if only known to be at least one. */
  count?: number | null
  /** The shares of all `count` votes. */
  weight?: string
  /** The member's shares before and after. Null is no vote. */
  before?: string | null
  after?: string | null
  holder?: string
  reason?: string
  /** Set if it concerns only these items, or only these polls. */
  items?: number[]
  polls?: number[]
  /** In a meeting: the last poll that had ended, and the one that was running. */
  afterPoll?: number
  duringPoll?: number
  /** The place of the incident that tells of it. */
  incident?: number
  /** The poll that was stopped, annulled, reversed or counted without somebody. `tally` is set if all voters could see it when it was stopped. */
  former?: number
  tally?: number[]
  /** What had become of the vote that was copied. */
  fate?: 'calledOff' | 'decided' | 'open'
  /** The item that was divided. */
  motion?: number
  /** Who else took part in a count. */
  confirmedBy?: string
  witness?: string
  /** The polls at whose decisions it gets a plain sentence, and those at which it gets a box. */
  toldAt?: number[]
  boxedAt?: number[]
}

/** An act before it is weighed. These further fields are never sealed, as most could tell of votes. */
export type FoundAct = Act & {
  change?: CountChange
  /** What the totals of a stopped vote pointed to, as `resultKey` gives it. */
  leaning?: string
  /** How many postal envelopes counted before. */
  ticked?: number
  /** Set if the person who lost their vote was still a member at that time. */
  wasMember?: true
}

/** The ids that are stored beside an incident, whose released fields have only names and titles. */
export type IncidentIds = Pick<FoundAct, 'byId' | 'items' | 'wasMember' | 'ticked'> & {
  /** The shares before and after, in the order of its members. */
  shares?: [string, string][]
  /** The missing candidates were nominated in the meeting. Their item tells that they withdrew. */
  isOfFloor?: true
  /** The desk has asked the chair for these words, as no program can compose them. */
  isWorded?: true
  /** The chair was asked for the majority, and has chosen another than this. */
  preparedMajority?: Majority
}
