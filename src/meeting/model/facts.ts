import type { Rules } from '../assembly/rules.ts'
import type { StoredAdvance } from './advance.ts'
import type { MessageData } from './lines.ts'
import type { MemberId } from './member.ts'
import type { Annulment, Census, Choice, Mandate, Outcome } from '../assembly/data.ts'
import type { DisconnectWord } from './disconnects.ts'
import type { PartFact } from './parts.ts'
import type { PollEnding, PackedPoll } from './poll.ts'
import type { Finding } from './question.ts'
import type { Countersigned, InUrn, Paper, Teller } from './secret.ts'
import type { MeetingState, NotBack, Person } from './view.ts'

/** 'joined' and 'rejoined' were not in the list; 'returned' was away, 'tookOver' was connected elsewhere. */
export type Arrival = 'joined' | 'rejoined' | 'returned' | 'tookOver'

/** What a page says of its connection: whether a person has opened it, or it has reconnected by itself. */
export type PageEntry = 'opened' | 'reconnected'

/** A member joining on the connection `subscriber`, which replaces `previous`. */
export type Joined = Person & {
  admin: boolean
  isOrganiser?: true
  ownMember?: MemberId
  proxyName: string | null
  /** The key's hash, if known. */
  key: string | null
  remote: string
  subscriber: number
  previous: number | null
  arrival: Arrival
  entry?: PageEntry
  openedAt?: number
  notBack?: NotBack
}

/** Identifies a member's command, so that resending it does not run it twice. */
export type IdempotencyKey = { member: MemberId; id: string }

/** A member whose connection has left the meeting. `subscriber` is null if they had none. */
type Gone = { member: MemberId; subscriber: number | null; told: DisconnectWord | null }

/** An attendee's current data from the site. */
type Changed = {
  member: MemberId
  name: string
  admin: boolean
  proxyName: string | null
  isRenamed: boolean
}

/** `by`: the holder who cast the vote, if the member did not. */
export type CastVote = { member: MemberId; answer: Choice; by?: MemberId }

/**
 * A change to a meeting: plain data, true once its write is durable. Durations are milliseconds from when the
 * fact is applied.
 */
export type Fact =
  | { type: 'joined'; people: Joined[] }
  | { type: 'away'; people: Gone[]; forMs: number }
  /** `lost` means that their connection was lost, rather than that they left or were removed. */
  | { type: 'departed'; people: (Gone & { lost: boolean })[] }
  /** No question waits for these sleepers any more. */
  | { type: 'gone'; members: MemberId[] }
  | { type: 'banned'; members: MemberId[] }
  | { type: 'unbanned'; members: MemberId[] }
  | { type: 'stateChanged'; state: MeetingState }
  | { type: 'renamed'; name: string }
  | { type: 'attendeesChanged'; people: Changed[] }
  | { type: 'pollOpened'; poll: Omit<PackedPoll, 'votes'> }
  | { type: 'voted'; votes: CastVote[] }
  /** `outcome` is set if the assembly's rules decided the poll. */
  | { type: 'pollEnded'; ending: PollEnding; outcome?: Outcome }
  | { type: 'assembly'; fact: AssemblyFact }
  | PartFact
  | { type: 'commandsDone'; commands: IdempotencyKey[] }
  /** The site's state with this fingerprint has been applied. */
  | { type: 'followed'; fingerprint: string }
  | { type: 'vanished' }
  /** `time` is the newest line's timestamp, as database text. */
  | { type: 'said'; lines: MessageData[]; time: string }

/** A change to an assembly. Like all facts, it is plain data. */
export type AssemblyFact =
  | { type: 'rulesSet'; rules: Rules }
  /** If `people` is null, the roll must be read again. */
  | { type: 'unopened' }
  | {
      type: 'rollRead'
      people: [MemberId, string, boolean, string?, boolean?, MemberId?][] | null
      isFixed: boolean
    }
  | { type: 'advanceRead'; advance: StoredAdvance }
  | { type: 'adminsRead'; admins: readonly MemberId[] }
  | {
      type: 'rollChanged'
      member: MemberId
      name: string
      entitled: boolean
      weight?: string
      place?: MemberId
    }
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
  | { type: 'timeUp' }
  | { type: 'attendanceFound'; finding: Finding }
  | { type: 'tieBroken'; outcome: Outcome }
  | { type: 'annulled'; poll: number; annulled: Annulment }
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
