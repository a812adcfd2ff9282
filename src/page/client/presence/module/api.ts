/** The public types of `/presence/client.js`. This file is served as `/presence/client.d.ts`, so it has no code. */

export interface Options {
  /** The websocket's URL, `wss://…/ws/presence`. It defaults to the server that served this module. */
  url: string
  /** Returns a JWT before each connection. Without it, the application's session cookies are used. */
  token?: () => string | Promise<string>
  /** The name of this device, if neither the token nor the session has one. */
  client?: string
}

/**
 * The reason for a final disconnect. `left`: `leave()` was called; `refused`: the token or session is invalid; `logout`
 * and `kicked`: the application ended it; `crowded`: the person has too many tabs; `unreadable`: module and server are
 * incompatible.
 */
export type Ending = 'left' | 'refused' | 'logout' | 'kicked' | 'crowded' | 'unreadable'

export type State =
  | { phase: 'connecting' }
  /** The connection is lost; a reconnect follows soon. */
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
  /** Whether the page has proved that it is from the session's own origin. */
  domestic: boolean
  /** Whether no event was missed since the previous connection. */
  resumed: boolean
}

/** The application's reply to an action. */
export interface Reply {
  status: number
  content: unknown
}

/** A refused command. `message` is the server's error or an `Ending`. */
export declare class Refusal extends Error {}

/** A tab that is online until `leave()`. It reconnects automatically, and queues requests meanwhile. */
export interface Presence {
  readonly state: State
  onstate: ((state: State) => void) | null
  /** Called when the application sends an event. */
  onevent: ((name: string, ...values: unknown[]) => void) | null
  /** Called when a watched user goes online or offline. */
  onpresence: ((user: string, isOnline: boolean) => void) | null
  /** Called when somebody creates a link to this person, or another of this person's tabs creates one. */
  onlink: ((link: Link) => void) | null
  /** Subscribes `onpresence` to these users. Returns those who are online now. */
  watch(users: readonly string[]): Promise<string[]>
  unwatch(users: readonly string[]): Promise<void>
  /**
   * Links to the target of `query`: a user name, `{ user, client }`, or a value that the application resolves. It can
   * be refused with `DENIED`, `OFFLINE`, `LIMIT` or `UNAVAILABLE`.
   */
  link(query: unknown): Promise<Link>
  /** Sends a request to the application. */
  action(
    method: string,
    url: string,
    more?: { query?: Readonly<Record<string, string>>; body?: unknown },
  ): Promise<Reply>
  /** Skips the current reconnect delay. */
  retryNow(): void
  /** Replaces the connection, after `waitMs` if that is given. Watchers notice nothing within the grace period. */
  reconnect(waitMs?: number): void
  /** Goes offline immediately and permanently. */
  leave(): void
}

/** Connects this tab to all tabs of another person, including later ones. It lasts while both have a tab open. */
export interface Link {
  readonly token: string
  /** The query by which this side identifies the other. */
  readonly query: unknown
  /** A channel to each of the other side's tabs, by `sid`. */
  readonly channels: ReadonlyMap<string, Channel>
  /** Called when one of these tabs sends a message. */
  onmessage: ((text: string, from: string) => void) | null
  /** Called when a channel is added, opens or ends. */
  onchange: (() => void) | null
  /** Called when the link has ended. */
  onclose: (() => void) | null
  /** Sends a message to each connected tab. Returns the number of tabs. */
  send(text: string): number
  /** Ends the link for all tabs on both sides. */
  close(): Promise<void>
}

/** A channel to one tab. */
export interface Channel {
  /** The underlying connection. Both sides may call `addTrack` at any time, and listen for `track`. */
  readonly connection: RTCPeerConnection
  readonly isOpen: boolean
  send(text: string): void
}

/** Goes online. */
export declare function connect(options?: Partial<Options>): Presence
