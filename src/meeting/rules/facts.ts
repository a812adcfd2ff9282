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

/** A member joining on the connection `subscriber`, which replaces `previous`. */
export type Joined = Person & {
  admin: boolean
  proxyName: string | null
  /** The key's hash, if known. */
  key: string | null
  remote: string
  subscriber: number
  previous: number | null
  arrival: Arrival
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

/** `assembly` is set if the assembly's rules decide the poll. */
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
 * A change to a meeting: plain data, true once its write is durable. Durations are milliseconds from when the
 * fact is applied.
 */
export type Fact =
  | { type: 'joined'; people: Joined[] }
  | { type: 'away'; people: Gone[]; forMs: number }
  /** `lost` means that their connection was lost, rather than that they left or were removed. */
  | { type: 'departed'; people: (Gone & { lost: boolean })[] }
  | { type: 'banned'; members: MemberId[] }
  | { type: 'unbanned'; members: MemberId[] }
  | { type: 'stateChanged'; state: MeetingState }
  | { type: 'renamed'; name: string }
  | { type: 'attendeesChanged'; people: Changed[] }
  | { type: 'pollOpened'; poll: OpenedPoll }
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

/** A line for the record; `sender` is null for system lines. */
export type LineDraft = { sender: MemberId | null; text: string }

/** The line from which pages take a teller's key. */
export const tellerKeyLine = (number: number, hash: string, name: string): LineDraft => ({
  sender: null,
  text: `Question ${number} is sealed with key ${hash} of ${name}`,
})

/**
 * Creates any other system line. Many begin with a name, which members choose themselves. A line that looked
 * like a teller's key would make all pages refuse the vote, and pages cannot tell the two apart, because both
 * end in arbitrary text.
 */
export const systemLine = (text: string): LineDraft => ({
  sender: null,
  text: /^Question \d+ is sealed with key /.test(text) ? `Member ${text}` : text,
})

/** The contents of one atomic commit. */
export type Write = {
  lines: LineDraft[]
  state?: { from: MeetingState; to: MeetingState }
  attend?: MemberId[]
  depart?: MemberId[]
  ban?: { member: MemberId; by: MemberId }
  openPoll?: Omit<PollDraft, 'assembly'> & { by: MemberId; assembly?: Put }
  /** `isSecret` is set for a secret vote, which has an urn. */
  endPoll?: { id: number; ending: PollEnding; outcome?: Outcome; isSecret?: boolean }
  votes?: { poll: number; cast: CastVote[] }
  assembly?: AssemblyWrite
  ballot?: BallotWrite
  parts?: PartWrites
  /** The idempotency keys of the commands in this write. */
  done?: IdempotencyKey[]
}

/** Part of a decision: a write, and the facts that hold once it is committed. */
export type Change = { write: Write; facts: Fact[] }

export const change = (write: Write, ...facts: Fact[]): Change => ({ write, facts })

/** Merges two changes into one commit. Their writes must not overlap, except in `lines`. */
export const both = (one: Change, other: Change): Change => ({
  write: {
    ...one.write,
    ...other.write,
    lines: [...one.write.lines, ...other.write.lines],
    ...(one.write.parts && { parts: { ...one.write.parts, ...other.write.parts } }),
  },
  facts: [...one.facts, ...other.facts],
})
