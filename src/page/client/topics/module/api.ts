/** The public types of `/topics/client.js`. This file is served as `/topics/client.d.ts`, so it has no code. */

export interface Options {
  /** The websocket's URL, `wss://…/ws/topics`. It defaults to the server that served this module. */
  url?: string
  /** Patterns such as `org.example.#`. Text after `prefix:` is a prefix. */
  topics?: readonly string[]
  /** A cursor: the messages after it come first. */
  after?: string
  /** A JWT, or a function that returns one before each connection, also when the last has expired. */
  token?: string | (() => string | Promise<string>)
}

export interface Message {
  topic: string
  body: unknown
  /** The body as JSON, with every digit of its numbers. */
  readonly json: string
  /** From here a later client can go on. */
  cursor: string
}

/**
 * The reason for a final disconnect. `left`: `leave()` was called; `token`: it needs one, or a better one; `expired`:
 * its token has; `origin`: this page is not allowed; `patterns`: they are invalid.
 */
export type Ending = 'left' | 'token' | 'expired' | 'origin' | 'patterns'

export type State =
  | { phase: 'connecting' }
  /** The connection is lost; a reconnect follows soon. */
  | { phase: 'waiting' }
  /** `topics` are those in force, which a token may have narrowed. `isSourceUp`: the server has its bus. */
  | { phase: 'online'; topics: readonly string[]; isSourceUp: boolean }
  | { phase: 'ended'; ending: Ending }

/**
 * A message that was not published. `code` is `refused`, `busy` if it can be sent again later, `blocked` if the network
 * lets no websocket through, `ended`, or `unknown` if the bus may have it.
 */
export declare class Refusal extends Error {
  readonly code: string
}

/**
 * A reader until `leave()`. It reconnects by itself, by server-sent events where websockets are blocked, and repeats no
 * message.
 */
export interface Topics {
  readonly state: State
  /** From here it goes on after a reconnect. */
  readonly cursor: string | null
  onstate: ((state: State) => void) | null
  onmessage: ((message: Message) => void) | null
  /** Called where messages may be lost for good, so that you can fetch your state anew. */
  ongap: (() => void) | null
  /** Called with the server's words for a pattern that it refuses. */
  onerror: ((message: string) => void) | null
  /** Replaces the patterns, from the cursor `after` on. `onstate` tells when they are in force. */
  follow(topics: readonly string[], after?: string | null): void
  /** Sends a message at most once. Resolves when the bus has taken it. */
  publish(topic: string, body: unknown): Promise<void>
  /** Skips the current reconnect delay. */
  retryNow(): void
  leave(): void
}

export declare function connect(options?: Options): Topics
