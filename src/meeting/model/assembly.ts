import type { Millis } from '../../hub/telling.ts'
import type { Census, Mandate } from '../assembly/data.ts'
import type { Rules } from '../assembly/rules.ts'
import type { Given } from './advance.ts'
import type { ByHolder } from './by-holder.ts'
import type { MemberId } from './member.ts'
import type { PartStates } from './parts.ts'
import type { Elector } from './question.ts'

/**
 * Somebody on the roll; once struck off they may no longer vote. `weight` is in millionths, and absent for one share.
 * A member who came onto it without a vote begins as struck, and keeps `isVoteless` if a chair gives them one.
 * After a substitution, `place` is the member who first had the place that they have, or had last.
 */
export type Enrolled = { name: string; struck: boolean; weight?: bigint; isVoteless?: true; place?: MemberId }

/** The voting roll of a meeting, by member. */
export type Roll = Map<MemberId, Enrolled>

/**
 * Which members of the roll are present, and whose votes a question still awaits. It is derived from the attendees and
 * kept up to date, because recounting at each join would cost time in proportion to the roll.
 */
export type Standings = {
  entitled: number
  /** The members who were invited without a vote, and have none. */
  voteless: number
  present: Set<MemberId>
  represented: Set<MemberId>
  /** Those who count for the quorum only by their vote in advance. */
  advance: Set<MemberId>
  /** Members who arrived after the current question was put and are due a vote. */
  late: Map<MemberId, Elector>
}

export type MandateChanges = { given: Mandate[]; ended: Mandate[] }

/** The state of a meeting that decides by rules. */
export type Assembly = {
  rules: Rules
  /** The roll is null until it has been read. */
  roll: Roll | null
  /** Until it is fixed, the roll shows who would be on it if the meeting opened now. */
  isFixed: boolean
  /** It has been finished once, so its record is final up to there. */
  wasFinished?: boolean
  /** The highest id of an item that has been deleted from the agenda. */
  deletedItem?: number
  /** All mandates, keyed by principal. */
  mandates: ByHolder<Mandate>
  /** Those of them that were given to whoever chairs. */
  forChair: ByHolder<Mandate>
  /** Those that the chair may not hold, by principal. They are not among `mandates`. */
  resting: Map<MemberId, Mandate>
  /** The meeting's admins, present or not, in the order in which they were named. */
  admins: readonly MemberId[]
  /** The mandates that the rules and the roll allow. Only these count. */
  valid: Map<MemberId, Mandate>
  /** The operator's changes that were loaded with `mandates`, and are not in the record yet. */
  unsaid: MandateChanges
  /** The votes that were cast before the meeting. */
  advance: { voters: ReadonlySet<MemberId>; given: Given[] }
  /** The number of each question that was put, keyed by poll id. */
  questions: Map<number, number>
  /** The polls of the questions that have a result and are not annulled. */
  decided: Set<number>
  /** The last recorded quorum state, or null if there is none yet. */
  recorded: boolean | null
  /** This is null until there is a roll. */
  census: Census | null
  /** The census last sent to clients, and when it was sent. */
  told: Census | null
  toldAt: Millis
  /** The principals whose holder could vote for them now. */
  counting: Set<MemberId>
  /** The holders whose mandates changed since the last update to holders and chairs, and that update's time. */
  untold: Set<MemberId>
  mandatesToldAt: Millis
  /** The time since which the recorded quorum state has been out of date. */
  crossedAt: Millis | null
  standings: Standings
  /** The meeting's revision at the last change that the site could also have made. */
  revision: number
  parts: PartStates
}

/** SQLSTATE that `plenum.entitled` raises if it may not read the site's list of a meeting's members. */
export const rollState = 'PL005'
