import type { Census, Mandate, Outcome } from './data.ts'
import type { MemberId } from '../rules/member.ts'
import { type Change, change, type Write } from '../rules/facts.ts'
import type { Countersigned } from '../ballot/countersign.ts'
import type { InUrn, Paper, Teller } from '../ballot/state.ts'
import type { Rules } from './rules.ts'

/** What has become of an assembly: plain data, as all facts are. */
export type AssemblyFact =
  | { type: 'rulesSet'; rules: Rules }
  /** Null: it is to be read again. */
  | { type: 'rollRead'; people: [MemberId, string, boolean][] | null; isFixed: boolean }
  | { type: 'rollChanged'; member: MemberId; name: string; entitled: boolean }
  /** `ended`: those that hold no more, or were given to somebody else. */
  | { type: 'mandated'; given: Mandate[]; ended: Mandate[] }
  /** What the record says of the quorum from now on. */
  | { type: 'quorumRecorded'; quorate: boolean }
  /** The attendance counts that everybody is sent. */
  | { type: 'counted'; census: Census }
  /** These, who hold votes, and all chairs are told of the mandates. */
  | { type: 'mandatesTold'; holders: MemberId[] }
  /** They may vote on the question under way too. */
  | { type: 'electorsJoined'; members: MemberId[] }
  | { type: 'pollExtended'; endsInMs: number; isLastCall?: true }
  | { type: 'tieBroken'; outcome: Outcome }
  | { type: 'paperDrawn'; paper: Paper }
  /** By the teller at this place. */
  | { type: 'papersSigned'; place: number; papers: readonly Countersigned[] }
  | { type: 'urnOpened'; endsInMs: number }
  | { type: 'tellerJoined'; teller: Teller }
  | { type: 'urnClosed'; endsInMs: number }
  /** They are in the urn; or it was opened, and this is what they say. */
  | { type: 'ballotsCast'; ballots: InUrn[] }

/** Those about a secret vote. */
export type BallotFact = Extract<
  AssemblyFact,
  { type: 'paperDrawn' | 'papersSigned' | 'tellerJoined' | 'urnOpened' | 'urnClosed' | 'ballotsCast' }
>

/** Somebody who may vote on a question; `holder`: the member who held their vote then, if they were absent. */
export type Elector = { member: MemberId; holder: MemberId | null; barred: boolean }

/** A mandate that is given, in the place of an older one, or taken back; `by` is 0 for the operator. */
export type MandateWrite = {
  principal: MemberId
  holder: MemberId | null
  source: Mandate['source']
  note: string
  by: MemberId
}

/** What of an assembly is to become durable. */
export type AssemblyWrite = {
  /** New rules; the roll is read along with them. */
  rules?: { rules: Rules; by: MemberId }
  readRoll?: 'forecast' | 'fixed'
  quorate?: boolean
  /** The attendance when the meeting was opened. */
  opening?: Census
  roll?: { member: MemberId; name: string; entitled: boolean; reason: string; by: MemberId }
  mandates?: MandateWrite[]
  /** What the operator has changed of these is in the record now. */
  said?: Pick<Mandate, 'principal' | 'holder'>[]
  electors?: { poll: number; people: Elector[] }
  outcome?: { poll: number; outcome: Outcome }
  extension?: { poll: number; minutes: number; isLastCall?: true }
}

/** What is to be written, and what is true of the assembly then. */
export const changeOf = (write: Write, ...facts: AssemblyFact[]): Change =>
  change(write, ...facts.map((fact) => ({ type: 'assembly', fact }) as const))
