/** The public types of `/chat/client.js`. This file is served as `/chat/client.d.ts`, so it has no code. */

export interface Options {
  /** The websocket's URL, `wss://…/ws/chat`. It defaults to the server that served this module. */
  url?: string
  /** The session's key, which says who speaks in which room. */
  key: string
  /** How many lines of history come first; 500 by default. */
  limit?: number
  /** In place of `limit`: all lines after this id come first. */
  after?: number
}

export interface Line {
  id: number
  /** In ISO 8601, UTC. */
  time: string
  user: string
  message: string
}

/**
 * The reason for a final disconnect. `left`: `leave()` was called; `key`: it is unknown, or its session has ended;
 * `origin`: this page is not in the server's `-origin`; `options`: one is invalid; `database`: it refuses the room.
 */
export type Ending = 'left' | 'key' | 'origin' | 'options' | 'database'

export type State =
  | { phase: 'connecting' }
  /** The connection is lost; a reconnect follows soon. */
  | { phase: 'waiting' }
  /** `isLive` turns true once the history has come. */
  | { phase: 'online'; user: string; room: number; isLive: boolean }
  | { phase: 'ended'; ending: Ending }

/**
 * A line that was not posted. `code` is `refused` if the server does not take it, `stale` if it has waited for a connection
 * for an hour, `ended`, or `unknown` if it may have been posted.
 */
export declare class Refusal extends Error {
  readonly code: string
}

/** A seat in a room until `leave()`. It reconnects by itself, and misses or repeats no line. */
export interface Chat {
  readonly state: State
  onstate: ((state: State) => void) | null
  /** Called once for each line, also for one's own. */
  onmessage: ((line: Line) => void) | null
  /** Posts a line once, after those before it. Resolves when it is stored. */
  say(message: string): Promise<void>
  /** Skips the current reconnect delay. */
  retryNow(): void
  leave(): void
}

export declare function connect(options: Options): Chat
