/** The public types of `/meeting/client.js`. This file is served as `/meeting/client.d.ts`, so it has no code. */

export interface Options {
  /** The start of the websocket's URL, `wss://…/ws/meeting`. It defaults to the server that served this module. */
  url?: string
  meeting: number
  /** The member's key, from their link. The handle in a browser's address bar is no key. */
  key: string
  /** Only the lines after this id come first; by default all do. */
  after?: number
}

/** A line of the record. A system line is `from` -1: go by its `code` and `values`, and not by its text. */
export interface Line {
  id: number
  date: string
  time: string
  from: number
  fromname: string
  message: string
  code?: string
  values?: object
}

export interface Person {
  id: number
  name: string
  /** The name of whoever attends for this member. */
  proxy?: string
}

/** `admins` has the ids of those who are present. */
export interface Details {
  id: number
  name: string
  state: 'pending' | 'open' | 'finished' | 'closed'
  admins: readonly number[]
}

export interface Poll {
  id: number
  question: string
  answers: readonly string[]
  /** Null while the votes are hidden. */
  tally: readonly number[] | null
  /** The ids of those who have voted, for admins. */
  voted: readonly number[] | null
  /** In milliseconds since 1970 by the server's clock, which stood at `now` when it sent this. */
  closesAt: number
  now: number
  /** In a meeting with rules. This module casts no ballot where it is `secret`. */
  mode?: string
}

export interface Result {
  id: number
  question: string
  answers: readonly string[]
  /** Null for an aborted poll. */
  tally: readonly (number | null)[] | null
  ending: 'voted' | 'time' | 'finished' | 'aborted' | 'ended'
}

/** Any frame or command of the protocol. */
export interface Frame {
  type: string
  [field: string]: unknown
}

export type State =
  | { phase: 'connecting' }
  /** The connection is lost; a reconnect follows soon. */
  | { phase: 'waiting' }
  | { phase: 'online'; self: Person }
  /**
   * `ending` is `left` after `leave()`, `origin` if this page is not in the server's `-origin`, `longVote` for a vote
   * without a meeting, or the code of the server's `disconnect`, whose text is `message`.
   */
  | { phase: 'ended'; ending: string; message: string }

/**
 * A command that has failed. `code` is the server's, or `secret` for a secret ballot, `stale` if it has waited too long
 * for a connection, `ended`, or `unknown` if it may have been done.
 */
export declare class Refusal extends Error {
  readonly code: string
}

/**
 * A member's seat until `leave()`. It reconnects by itself, and misses or repeats no line. Commands are done once and in
 * order, and resolve when they are stored.
 */
export interface Meeting {
  readonly state: State
  /** Null until it is online for the first time. */
  readonly details: Details | null
  /** Who is present, by id. In a crowd, a member gets only admins and recent speakers. */
  readonly people: ReadonlyMap<number, Person>
  /** The poll that is running. */
  readonly poll: Poll | null
  /** How the last poll has ended. */
  readonly result: Result | null
  onstate: ((state: State) => void) | null
  /** Called once for each line of the record, in order. */
  onmessage: ((line: Line) => void) | null
  ondetails: ((details: Details) => void) | null
  onpeople: ((people: ReadonlyMap<number, Person>) => void) | null
  /** Called when a poll begins, changes or ends. */
  onpoll: ((poll: Poll | null) => void) | null
  /** Called once for a poll's end. Of several that end while it is away, the lines have all, and this gets the last. */
  onresult: ((result: Result) => void) | null
  /** Called with every frame of the server. */
  onframe: ((frame: Frame) => void) | null
  say(message: string): Promise<void>
  /** Votes for the answer at this index. It counts for that poll, or for none. */
  vote(poll: Poll, answer: number): Promise<void>
  /** This and the next five are for admins. */
  open(): Promise<void>
  finish(): Promise<void>
  newPoll(poll: { question: string; answers: readonly string[]; minutes: number }): Promise<void>
  /** Ends a poll with its result. */
  endPoll(poll: Poll): Promise<void>
  abortPoll(poll: Poll): Promise<void>
  kick(user: number, options: { canRejoin: boolean }): Promise<void>
  /** Sends any other command. One that concerns the running poll gets its id, unless it has a `poll`. */
  send(command: Frame): Promise<void>
  /** Skips the current reconnect delay. */
  retryNow(): void
  /** Leaves the meeting at once, without a grace period. */
  leave(): void
}

/** Joins a meeting. That displaces this member's other connection, also their own page. */
export declare function connect(options: Options): Meeting
