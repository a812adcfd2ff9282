import type { Census, Mandate, Outcome } from './data.ts'
import type { MemberId } from '../rules/member.ts'
import { type Change, change, type Write } from '../rules/facts.ts'
import type { Countersigned } from '../ballot/countersign.ts'
import type { InUrn, Paper, Teller } from '../ballot/state.ts'
import type { Rules } from './rules.ts'

/** A change to an assembly. Like all facts, it is plain data. */
export type AssemblyFact =
  | { type: 'rulesSet'; rules: Rules }
  /** If `people` is null, the roll must be read again. */
  | { type: 'rollRead'; people: [MemberId, string, boolean][] | null; isFixed: boolean }
  | { type: 'rollChanged'; member: MemberId; name: string; entitled: boolean }
  /** `ended` holds the mandates that ended or went to another holder. */
  | { type: 'mandated'; given: Mandate[]; ended: Mandate[] }
  /** The quorum state that the record now shows. */
  | { type: 'quorumRecorded'; quorate: boolean }
  /** The attendance counts that everybody is sent. */
  | { type: 'counted'; census: Census }
  /** These holders and all chairs are sent the mandates. */
  | { type: 'mandatesTold'; holders: MemberId[] }
  /** These members may also vote on the current question. */
  | { type: 'electorsJoined'; members: MemberId[] }
  | { type: 'pollExtended'; endsInMs: number; isLastCall?: true }
  | { type: 'tieBroken'; outcome: Outcome }
  | { type: 'paperDrawn'; paper: Paper }
  /** `place` is the index of the teller who signed. */
  | { type: 'papersSigned'; place: number; papers: readonly Countersigned[] }
  | { type: 'urnOpened'; endsInMs: number }
  | { type: 'tellerJoined'; teller: Teller }
  | { type: 'urnClosed'; endsInMs: number }
  /** These ballots were cast, or were decrypted when the urn was opened. */
  | { type: 'ballotsCast'; ballots: InUrn[] }

/** The facts about a secret vote. */
export type BallotFact = Extract<
  AssemblyFact,
  { type: 'paperDrawn' | 'papersSigned' | 'tellerJoined' | 'urnOpened' | 'urnClosed' | 'ballotsCast' }
>

/**
 * Somebody who may vote on a question. If they were absent, `holder` is the member who held their vote at the
 * time.
 */
export type Elector = { member: MemberId; holder: MemberId | null; barred: boolean }

/** A mandate that is given, replacing any older one, or revoked. `by` is 0 for the operator. */
export type MandateWrite = {
  principal: MemberId
  holder: MemberId | null
  source: Mandate['source']
  note: string
  by: MemberId
}

/** The assembly changes to store. */
export type AssemblyWrite = {
  /** New rules; the roll is read along with them. */
  rules?: { rules: Rules; by: MemberId }
  readRoll?: 'forecast' | 'fixed'
  /** What the meeting is being opened with, by `planOf`. The operator may just have changed it. */
  planned?: string
  quorate?: boolean
  /** The attendance when the meeting was opened. */
  opening?: Census
  roll?: { member: MemberId; name: string; entitled: boolean; reason: string; by: MemberId }
  mandates?: MandateWrite[]
  /** The mandates whose changes by the operator are now in the record. */
  said?: Pick<Mandate, 'principal' | 'holder'>[]
  electors?: { poll: number; people: Elector[] }
  outcome?: { poll: number; outcome: Outcome }
  extension?: { poll: number; minutes: number; isLastCall?: true }
}

/** Builds a change from a write and the resulting assembly facts. */
export const changeOf = (write: Write, ...facts: AssemblyFact[]): Change =>
  change(write, ...facts.map((fact) => ({ type: 'assembly', fact }) as const))
