import type { Millis } from '../../hub/telling.ts'
import type { Assembly } from './assembly.ts'
import type { MemberId } from './member.ts'
import type { Poll, PollResult } from './poll.ts'

/**
 * The state for large meetings. In a crowd, only admins are sent each member's arrival, departure and vote;
 * otherwise the work would be quadratic in its size (docs/clients/protocol.md, Crowds).
 */
export type Crowd = {
  /** Above this many attendees a meeting becomes a crowd, and stays one until it is empty. */
  readonly limit: number
  isOne: boolean
  /** The speakers. `count`: `said` at their last line; `shownAt`: the id of the line with which they were shown to all. */
  speakers: Map<MemberId, { count: number; shownAt: number }>
  /** The number of lines that members have sent. */
  said: number
  /** All lines after this id are about one member each, and go only to admins while the meeting is a crowd. */
  lastCommon: number
}

/**
 * The members that a meeting is waiting for. It is derived from the attendees and the poll and kept up to date, because
 * a scan after each commit would cost time in proportion to the attendees.
 */
export type Awaited = {
  /** Attendees who are away, ordered by the end of their grace period. */
  away: Set<MemberId>
  /** An upper bound of their grace deadlines. */
  until: Millis
  /**
   * Attendees who have not voted in the running poll. For an assembly's question, all eligible voters who
   * have not.
   */
  voters: Set<MemberId>
}

/** Consecutive commands of one node that were done at the time `at`. */
type Range = { first: number; last: number; at: Millis }

/** The forwarded commands that were done, by node, oldest first. */
export type Forwarded = Map<number, { highest: number; ranges: Range[] }>

export type MeetingState = 'pending' | 'open' | 'finished' | 'closed'

/** A member as the others see them. `color` is the last digit of their key row's id. */
export type Person = { id: MemberId; name: string; color: string }

/** Where an attendee is: connected by a subscriber, or away for less than the grace time. */
export type Presence = { type: 'here'; subscriber: number } | { type: 'away'; until: Millis }

/**
 * Marks somebody who has not arrived since an adjournment. A page that was left open says nothing of where its member is, so
 * it makes nobody present. Votes wait for them, until a chair marks them as `gone`.
 */
export type NotBack = 'awaited' | 'gone'

/** Somebody who is in the meeting. */
export type Attendee = Person & {
  admin: boolean
  isOrganiser?: true
  /** For a clerk who is also invited: their id as a member. It gives them none of that member's rights. */
  ownMember?: MemberId
  proxyName: string | null
  /** A hash of the key with which they joined; null after a restart, until they are back. */
  key: string | null
  remote: string
  presence: Presence
  /** Set if their client can ask whether they are back. It is unknown after a restart, until they reconnect. */
  isPage?: true
  /** When a person opened their client, in Unix milliseconds. It too is unknown after a restart. */
  openedAt?: number
  notBack?: NotBack
  /** The meeting's revision at which they joined. */
  revision: number
}

/**
 * A former attendee. `lostAt`: when they were given up as lost; null if they left deliberately. `wasKicked` is for their
 * connection at a node that has missed the kick.
 */
export type Departed = Person & {
  admin: boolean
  remote: string
  lostAt: Millis | null
  wasKicked?: true
  /** Set while questions wait for them. Unlike `lostAt`, this is stored, and a chair can end it. */
  asleepSince?: Millis
  notBack?: NotBack
}

/** This process's view of one meeting. Only `apply` changes it. */
export type Meeting = {
  readonly id: number
  name: string
  state: MeetingState
  /** Keyed by member, in order of arrival. */
  attendees: Map<MemberId, Attendee>
  departed: Map<MemberId, Departed>
  banned: Set<MemberId>
  crowd: Crowd
  poll: Poll | null
  awaited: Awaited
  /**
   * When polls ended, keyed by question. It covers the last `sameQuestionMs`, and may include older polls.
   */
  endedPolls: Map<string, Millis>
  /** After a secret vote that hid connections: when those who are away depart, all together. */
  hiddenUntil?: Millis
  /** How the last poll ended. */
  result: PollResult | null
  /** When each command with an id was done, by `doneKey`, oldest first; kept for `rememberedMs`. */
  done: Map<string, Millis>
  /** The commands forwarded by other nodes that were done, so that none is done twice. */
  forwarded: Forwarded
  /** The newest line of the record: its id (0 for none) and its time as the database writes it (null for none). */
  lastLine: { id: number; time: string | null }
  /** Set until the log has the line with which the record begins. */
  lacksOpening?: boolean
  /** Incremented by each change to something that the site can change too. */
  revision: number
  /** The revisions at the last change to the state, and to the bans. */
  stateRevision: number
  banRevision: number
  /** The fingerprint of the site state that was last applied, and the revision at that time. */
  followed: { fingerprint: string; revision: number }
  /** Set if the meeting decides by rules. */
  assembly?: Assembly
}

/** An attendee's connection; null if they are away. */
export const subscriberOf = ({ presence }: Attendee): number | null =>
  presence.type === 'here' ? presence.subscriber : null

/** The attendee connected through this subscriber; undefined if another connection has replaced it. */
export function attendeeBy(meeting: Meeting, member: MemberId, subscriber: number): Attendee | undefined {
  const attendee = meeting.attendees.get(member)
  return attendee && subscriberOf(attendee) === subscriber ? attendee : undefined
}

/** A meeting that decides by rules. */
export type InAssembly = Meeting & { assembly: Assembly }

export const isInAssembly = (meeting: Meeting): meeting is InAssembly => meeting.assembly !== undefined

/** Whether an assembly is between two sittings. */
export const isAdjourned = ({ assembly }: Pick<Meeting, 'assembly'>): boolean =>
  assembly !== undefined && assembly.parts.sittings.adjournedAt !== null

/** How long idempotency keys are kept. */
export const rememberedMs = 3_600_000

/** Whether six hours have passed without business, and no chair has said yet what happened. */
export const mayHaveAdjourned = ({ assembly }: Pick<Meeting, 'assembly'>): boolean =>
  (assembly?.parts.sittings.silentSince ?? null) !== null
