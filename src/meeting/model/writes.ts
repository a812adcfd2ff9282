import type { Annulment, Census, Mandate, Outcome } from '../assembly/data.ts'
import type { Rules } from '../assembly/rules.ts'
import type { NewIncident } from '../incidents/kinds.ts'
import type { FoundAct } from '../minutes/acts/data.ts'
import type { ActOnItem } from '../parts/agenda/types.ts'
import type { Settled } from './advance.ts'
import type { CastVote, IdempotencyKey } from './facts.ts'
import type { LineDraft } from './lines.ts'
import type { MemberId } from './member.ts'
import type { PartWrites } from './parts.ts'
import type { PollDraft, PollEnding } from './poll.ts'
import type { Elector, Finding, Put } from './question.ts'
import type { Checked, Countersigned, Paper, Teller } from './secret.ts'
import type { MeetingState } from './view.ts'

/** A ballot paper that is given out once it is signed. */
export type BlindedPaper = Omit<Paper, 'signed' | 'more'> & { more?: readonly string[] }

/** The changes to store for a secret vote. */
export type BallotWrite = {
  poll: number
  /** Papers are never combined with other changes in one write. */
  papers?: readonly BlindedPaper[]
  /** The signatures of the teller at index `place`. */
  countersigned?: { place: number; papers: readonly Countersigned[] }
  /** Opens the urn for this many minutes. */
  urnMinutes?: number
  put?: readonly Checked[]
  teller?: Teller
  /** Closes the urn, which then waits this many minutes for a key. */
  keyMinutes?: number
  /** The private key of the teller who opened the urn. */
  opened?: { member: MemberId; opens: string }
}

/** A mandate that is given, replacing any older one, or revoked. `by` is 0 for the operator. */
export type MandateWrite = {
  principal: MemberId
  holder: MemberId | null
  source: Mandate['source']
  toChair?: true
  /** With no holder: the mandate rests, and is not revoked. */
  isResting?: true
  /** The incident of a mandate against the rules. */
  exception?: { name: string; holder: string; by: string; reason: string }
  note: string
  by: MemberId
}

/** A substitute `replaces` a member, who is struck off, and gets their `place` and `weight`. */
export type RollWrite = {
  member: MemberId
  name: string
  entitled: boolean
  reason: string
  by: MemberId
  weight?: string
  replaces?: MemberId
  place?: MemberId
}

/** The assembly changes to store. */
export type AssemblyWrite = {
  /** New rules; the roll is read along with them. */
  rules?: { rules: Rules; by: MemberId }
  readRoll?: 'forecast' | 'fixed'
  /** What the meeting is being opened with, by `planOf`. The operator may just have changed it. */
  planned?: string
  /** The opening is taken back. */
  unopened?: { by: string }
  quorate?: boolean
  /** The attendance when the meeting was opened. */
  opening?: Census
  roll?: RollWrite
  weights?: { given: readonly { user: MemberId; weight: string }[]; by: MemberId }
  mandates?: MandateWrite[]
  /** The mandates whose changes by the operator are now in the record. */
  said?: Pick<Mandate, 'principal' | 'holder'>[]
  electors?: { poll: number; people: Elector[] }
  finding?: { poll: number; finding: Finding }
  outcome?: { poll: number; outcome: Outcome }
  /** `motion` is the item whose text is again as it was moved. */
  annul?: { poll: number; annulled: Annulment; motion: number | null }
  extension?: { poll: number; minutes: number; isLastCall?: true }
  /** The poll whose deadline has passed. */
  timeUp?: number
}

/** The contents of one atomic commit. */
export type Write = {
  lines: LineDraft[]
  /** The name of the organiser whose command it is, for the activity log. */
  organiser?: string
  /** The clerk whose command it is, from the opening on. */
  clerk?: MemberId
  state?: { from: MeetingState; to: MeetingState }
  /** Who opens a finished meeting again, for the activity log. */
  reopenedBy?: Readonly<{ id: MemberId; name: string }>
  attend?: MemberId[]
  depart?: MemberId[]
  /** Those who have departed, now or earlier, and whom no question has to wait for. */
  gone?: MemberId[]
  /** Those who do not count as present after an adjournment, even if they `attend`, and those who do so again. */
  notBack?: MemberId[]
  back?: MemberId[]
  ban?: { member: MemberId; by: MemberId }
  openPoll?: Omit<PollDraft, 'assembly'> & { by: MemberId; assembly?: Put }
  /** `isSecret` is set for a secret vote, which has an urn. The members in `takenOut` are its electors no longer. */
  endPoll?: {
    id: number
    ending: PollEnding
    outcome?: Outcome
    isSecret?: boolean
    advance?: Settled
    takenOut?: readonly MemberId[]
  }
  votes?: { poll: number; cast: CastVote[] }
  assembly?: AssemblyWrite
  ballot?: BallotWrite
  parts?: PartWrites
  /** What it does to other members' votes. */
  incidents?: NewIncident[]
  /** What it does to a count, and whom it marks as gone. */
  acts?: FoundAct[]
  /** The name of the officer who puts its question. */
  putBy?: string
  /** What the next terms of its question's item depend on. */
  putNote?: ActOnItem
  /** As in its question's draft. */
  isWorded?: true
  /** Whether its sender has confirmed what it does to votes in advance. */
  advanceKnown?: boolean
  /** The idempotency keys of the commands in this write. */
  done?: IdempotencyKey[]
}

/** Whether a write can change what was asked in advance, or whether that is voted on. */
export const mayTouchAdvance = ({ parts, assembly, state }: Write): boolean =>
  (parts?.agenda ?? assembly?.rules ?? assembly?.planned ?? assembly?.annul ?? assembly?.roll ?? state) !==
  undefined
