/** The public types of `/document/client.js`. This file is served as `/document/client.d.ts`, so it has no code. */

export interface Options {
  /** The websocket's URL, `wss://…/socket`. It defaults to the server that served this module. */
  url?: string
  /** The document's id, or a token or JWT for it. A missing document is created, unless you resume it. */
  id: string
  /** To resume: how many of its bytes you have already. */
  offset?: number
  /** To resume: the `generation` that those bytes came from. */
  generation?: number
  /** To resume: the last of those bytes, as in `tail`. */
  tail?: Uint8Array
}

/**
 * The reason for a final disconnect. `left`: `leave()` was called; `gone`: the document was deleted, replaced or restored;
 * `denied`: the token does not allow it; `origin`: this page is not in the server's `-document-origin`;
 * `refused`: see `message`.
 */
export type Ending = 'left' | 'gone' | 'denied' | 'origin' | 'refused'

export type State =
  | { phase: 'connecting' }
  /** The connection is lost; a reconnect follows soon. */
  | { phase: 'waiting' }
  /** It has all of the document, and its keys. */
  | { phase: 'online' }
  | { phase: 'ended'; ending: Ending; message: string }

/**
 * A change that has failed. `code` is `conflict` if somebody else was first, `readOnly`, `tooLarge`, `refused`, `ended`,
 * or `unknown` if it may have been stored. After `conflict` and `unknown`, `ondata` has had the bytes that stand there.
 */
export declare class Refusal extends Error {
  readonly code: string
}

/** A growing string of bytes, until `leave()`. It reconnects by itself, and misses or repeats no byte. */
export interface SharedDocument {
  readonly state: State
  /** How many bytes have come. */
  readonly length: number
  /** Tells this document from others that have had its id. It is 0 until the document is open. */
  readonly generation: number
  /** The last 1,024 bytes that have come. A reconnect checks that the document still has them. */
  readonly tail: Uint8Array
  /** The keys that have a value. It is empty while there is no connection. */
  readonly keys: ReadonlyMap<string, string>
  onstate: ((state: State) => void) | null
  /** Called with the next bytes, also with one's own. They may end anywhere, such as inside a letter. */
  ondata: ((data: Uint8Array<ArrayBuffer>) => void) | null
  /** Called when others change keys, or the connection is lost. */
  onkeys: ((keys: ReadonlyMap<string, string>) => void) | null
  onbroadcast: ((data: Uint8Array<ArrayBuffer>) => void) | null
  /** Called with an error of the server that fails no change. */
  onerror: ((message: string) => void) | null
  /** Appends right after the bytes that have come and one's own earlier appends, or not at all. Text goes as UTF-8. */
  append(data: Uint8Array | string): Promise<void>
  /**
   * Sets a key, unless somebody has changed it since this client saw it. Before the first `online`, it replaces any
   * value. Without `isStored` it ends with this connection, so set it again when `onstate` says `online`.
   */
  setKey(name: string, value: string, options?: { isStored?: boolean }): Promise<void>
  /** Sends up to 64 KiB to the others who are there now. Returns false if there is no connection. */
  broadcast(data: Uint8Array | string): boolean
  /** Skips the current reconnect delay. */
  retryNow(): void
  leave(): void
}

export declare function connect(options: Options): SharedDocument
