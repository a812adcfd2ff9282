/** The public types of `/presence/client.js`. This file is served as `/presence/client.d.ts`, so it has no code. */

export interface Options {
  /** The server's websocket, `wss://…/ws/presence`. Without it that of the server from which the module comes. */
  url: string
  /** Gives a JWT before each connection. Without it the cookies of the application's session count. */
  token?: () => string | Promise<string>
  /** The name of this device, where neither the token nor the session has one. */
  client?: string
}

/**
 * Why there is no connection any more, and none is tried: `left` by `leave()`; `refused` without a good token or session; `logout`
 * and `kicked` by the application; `crowded` where one person has too many tabs; `unreadable` where module and server do not fit.
 */
export type Ending = 'left' | 'refused' | 'logout' | 'kicked' | 'crowded' | 'unreadable'

export type State =
  | { phase: 'connecting' }
  /** The connection is lost: another one is tried soon. */
  | { phase: 'waiting' }
  | { phase: 'online'; self: Self }
  | { phase: 'ended'; ending: Ending }

/** This tab's identity, as others see it. */
export interface Self {
  /** This tab's connection. */
  sid: string
  domain: string
  user: string
  client: string
  /** Whether the page has proved to be of the session's own origin. */
  domestic: boolean
  /** Whether no event was missed since the connection before this one. */
  resumed: boolean
}

/** The application's reply to an action. */
export interface Reply {
  status: number
  content: unknown
}

/** A command was not done, and `message` says why: in the words of the server, or of `Ending`. */
export declare class Refusal extends Error {}

/** A tab that is online until `leave()`. It reconnects automatically, and queues requests meanwhile. */
export interface Presence {
  readonly state: State
  onstate: ((state: State) => void) | null
  /** The application has sent an event. */
  onevent: ((name: string, ...values: unknown[]) => void) | null
  /** Somebody who is watched has come or gone. */
  onpresence: ((user: string, isOnline: boolean) => void) | null
  /** Somebody has made a link to this person, or another tab of theirs has made one. */
  onlink: ((link: Link) => void) | null
  /** Subscribes `onpresence` to these users. Returns those who are online now. */
  watch(users: readonly string[]): Promise<string[]>
  unwatch(users: readonly string[]): Promise<void>
  /**
   * Makes a link to whom `query` means: the name of a user, `{ user, client }`, or what the application makes of it. Refused with
   * `DENIED`, `OFFLINE`, `LIMIT` or `UNAVAILABLE`.
   */
  link(query: unknown): Promise<Link>
  /** Asks the application. */
  action(
    method: string,
    url: string,
    more?: { query?: Readonly<Record<string, string>>; body?: unknown },
  ): Promise<Reply>
  /** Tries now, where it waits. */
  retryNow(): void
  /** Leaves its connection for another one. Nobody hears of that. */
  reconnect(): void
  /** Goes offline at once, and for good. */
  leave(): void
}

/**
 * Leads from this tab to each tab of somebody else. It lasts while both have one open, and reaches those that come later by itself.
 */
export interface Link {
  readonly token: string
  /** The query by which this side identifies the other. */
  readonly query: unknown
  /** A channel to each of the other side's tabs, by `sid`. */
  readonly channels: ReadonlyMap<string, Channel>
  /** Called when one of these tabs sends a message. */
  onmessage: ((text: string, from: string) => void) | null
  /** A channel has come, has opened or has ended. */
  onchange: (() => void) | null
  /** It has ended. */
  onclose: (() => void) | null
  /** Says something to each tab that is there. Returns to how many. */
  send(text: string): number
  /** Ends it, for all tabs of both sides. */
  close(): Promise<void>
}

/** A channel to one tab. */
export interface Channel {
  /** The browser's own: both sides may add tracks to it at any time (`addTrack`), and hear of the other's (`track`). */
  readonly connection: RTCPeerConnection
  readonly isOpen: boolean
  send(text: string): void
}

/** Comes online. */
export declare function connect(options?: Partial<Options>): Presence
