import type { MemberId } from './member.ts'
import type { Choice, Outcome } from '../assembly/data.ts'
import type { AssemblyFact, AssemblyWrite } from '../assembly/facts.ts'
import type { PackedQuestion } from '../assembly/question.ts'
import type { Put } from '../assembly/questions.ts'
import type { PartFact } from '../assembly/part.ts'
import type { PartWrites } from '../assembly/parts.ts'
import type { BallotWrite } from '../ballot/writes.ts'
import type { DisconnectWord } from '../disconnects.ts'
import type { PollDraft, PollEnding } from './poll.ts'
import type { MeetingState, Person } from './view.ts'

/** A line of the record as members read it; the fact and the frame have the same form. */
export type MessageData = {
  id: number
  time: string
  date: string
  from: number
  fromname: string
  color: string
  message: string
}

/** 'joined' and 'rejoined' were not in the list; 'returned' was away, 'tookOver' was connected elsewhere. */
export type Arrival = 'joined' | 'rejoined' | 'returned' | 'tookOver'

/** Somebody who joins by the connection `subscriber`; `previous` is the one that it takes the place of. */
export type Joined = Person & {
  admin: boolean
  proxyName: string | null
  /** A hash of it, if it is known. */
  key: string | null
  remote: string
  subscriber: number
  previous: number | null
  arrival: Arrival
}

/** A command that a member has given an `id`, to send it again without its being done again. */
export type IdempotencyKey = { member: MemberId; id: string }

/** Somebody whose connection `subscriber` is in the meeting no more; null where they had none. */
type Gone = { member: MemberId; subscriber: number | null; told: DisconnectWord | null }

/** An attendee as the site has them now. */
type Changed = {
  member: MemberId
  name: string
  admin: boolean
  proxyName: string | null
  isRenamed: boolean
}

/** `assembly`: where rules decide it. */
type OpenedPoll = {
  id: number
  question: string
  answers: string[]
  endsInMs: number
  assembly?: PackedQuestion
}

/** `by`: the holder who cast the vote, if the member did not. */
export type CastVote = { member: MemberId; answer: Choice; by?: MemberId }

/**
 * What has become of a meeting: plain data, true once its write is durable. Durations are milliseconds from the moment
 * that the fact is applied.
 */
export type Fact =
  | { type: 'joined'; people: Joined[] }
  | { type: 'away'; people: Gone[]; forMs: number }
  /** `lost`: they were given up, and had not left by themselves or been sent away. */
  | { type: 'departed'; people: (Gone & { lost: boolean })[] }
  | { type: 'banned'; members: MemberId[] }
  | { type: 'unbanned'; members: MemberId[] }
  | { type: 'stateChanged'; state: MeetingState }
  | { type: 'renamed'; name: string }
  | { type: 'attendeesChanged'; people: Changed[] }
  | { type: 'pollOpened'; poll: OpenedPoll }
  | { type: 'voted'; votes: CastVote[] }
  /** `outcome`: where rules have decided it. */
  | { type: 'pollEnded'; ending: PollEnding; outcome?: Outcome }
  | { type: 'assembly'; fact: AssemblyFact }
  | PartFact
  | { type: 'commandsDone'; commands: IdempotencyKey[] }
  /** The site has been followed up to here. */
  | { type: 'followed'; fingerprint: string }
  | { type: 'vanished' }
  /** `time`: that of the newest line as the database writes it. */
  | { type: 'said'; lines: MessageData[]; time: string }

/** A line for the record; `sender` is null for what the system says. */
export type LineDraft = { sender: MemberId | null; text: string }

export const systemLine = (text: string): LineDraft => ({ sender: null, text })

/** What is to become durable, all of it or nothing. */
export type Write = {
  lines: LineDraft[]
  state?: { from: MeetingState; to: MeetingState }
  attend?: MemberId[]
  depart?: MemberId[]
  ban?: { member: MemberId; by: MemberId }
  openPoll?: Omit<PollDraft, 'assembly'> & { by: MemberId; assembly?: Put }
  /** `isSecret`: it has an urn. */
  endPoll?: { id: number; ending: PollEnding; outcome?: Outcome; isSecret?: boolean }
  votes?: { poll: number; cast: CastVote[] }
  assembly?: AssemblyWrite
  ballot?: BallotWrite
  parts?: PartWrites
  /** The commands with an id that this does. */
  done?: IdempotencyKey[]
}

/** What is to be written, and what is true then: part of a decision. */
export type Change = { write: Write; facts: Fact[] }

export const change = (write: Write, ...facts: Fact[]): Change => ({ write, facts })

/** Both in one commit, of which only the lines may be of the same kind. */
export const both = (one: Change, other: Change): Change => ({
  write: { ...one.write, ...other.write, lines: [...one.write.lines, ...other.write.lines] },
  facts: [...one.facts, ...other.facts],
})
