import type { Socket } from '../edge/sockets/socket.ts'
import type { Rejection } from '../hub/rejection.ts'

/**
 * Client commands and server messages (tellings), independent of the wire format. Each wire (`plenum.v1`, or
 * the legacy Socket.IO) parses and encodes them; everything in between is shared. What pages and applications
 * say to each other stays JSON text (`queryJson`, `bodyJson`, `contentJson`), so that its numbers are never rounded.
 */

/** The credentials in the upgrade request. */
export type Visit = Readonly<{
  /** The session cookie; null unless the page's origin is explicitly allowed. */
  session: string | null
  /** A JWT in `Authorization`, which browsers do not send. */
  token: string | null
}>

/** The first command of each connection. A wire without such a command synthesizes it. */
export type Hello = Readonly<{
  type: 'hello'
  /** A JWT; null to use the upgrade request's credentials. */
  token: string | null
  /** The device, if the credential does not name it. */
  client: string | null
  /** Proves that the page can read the cookie `domestic` of its own origin. */
  domestic: string | null
  resume: Readonly<{ key: string; n: number }> | null
  watch: readonly string[]
}>

/**
 * A WebRTC signaling message. `ice` is the candidate as JSON text; `plenum.v1` clients get it as an object,
 * and legacy clients as text.
 */
export type Signal =
  | Readonly<{ sdp: Readonly<{ type: 'offer' | 'answer'; sdp: string }> }>
  | Readonly<{ ice: string }>
  | Readonly<{ bye: true }>

export type Command =
  | Hello
  | Readonly<{ type: 'watch' | 'unwatch'; users: readonly string[] }>
  /** `mend`: whether a request for an existing link asks for new introductions. */
  | Readonly<{ type: 'link'; queryJson: string; mend: boolean }>
  | Readonly<{ type: 'unlink'; token: string }>
  | Readonly<{ type: 'peer'; token: string; to: string; signal: Signal }>
  | Readonly<{
      type: 'action'
      method: string
      url: string
      query: Readonly<Record<string, string>>
      bodyJson: string | null
    }>
  | Readonly<{ type: 'got'; n: number }>
  | Readonly<{ type: 'token'; token: string }>
  | Readonly<{ type: 'leave' }>

/** A parsed frame: a command or a rejection. `id` is the client's command id, echoed in the answer. */
export type Request = Readonly<{ id: string | null; command: Command | Rejection }>

/** Why a link request failed. */
export type LinkError = 'DENIED' | 'OFFLINE' | 'LIMIT' | 'UNAVAILABLE'
/** Why a signal was not delivered. */
export type PeerError = 'FORBIDDEN' | 'OFFLINE'

export type Welcome = Readonly<{
  type: 'welcome'
  version: string
  /** Wall-clock time in Unix milliseconds. */
  now: number
  sid: string
  domain: string
  user: string
  client: string
  domestic: boolean
  /** The key with which the next connection can resume this one. */
  resume: string
  /** Whether nothing was missed since the connection that it resumes. */
  resumed: boolean
  graceSeconds: number
  limits: Readonly<Record<string, number>>
  /** `crowd` means that the other side has too many connections, so only its newest are introduced. */
  links: readonly Readonly<{ token: string; queryJson: string; crowd?: true }>[]
  iceServers: readonly unknown[]
}>

/** An event about the other side of a link. `queryJson` is how this client identifies that side. */
export type PeerNews = Readonly<{ type: 'peer'; token: string; queryJson: string }> &
  (
    | Readonly<{ from: string; init: true }>
    | Readonly<{ from: string; signal: Signal }>
    /** That connection has ended. */
    | Readonly<{ from: string; gone: true }>
    /** That connection continues under a new sid. */
    | Readonly<{ from: string; renamed: string }>
    /** The link has ended. */
    | Readonly<{ closed: true }>
  )

export type Telling =
  | Welcome
  /** `event`: JSON text of `[name, ...arguments]`; `n` counts the events of a connection from 1 on. */
  | Readonly<{ type: 'event'; n: number; event: string }>
  | Readonly<{
      type: 'presence'
      seq: number
      changes: readonly (readonly [user: string, online: boolean])[]
    }>
  | PeerNews
  | Readonly<{ type: 'peerError'; token: string; to: string; error: PeerError }>
  /** Acknowledges a command; `more` holds its result. */
  | Readonly<{ type: 'ack'; id: string; more: Readonly<Record<string, unknown>> }>
  /** The command was not done. */
  | Readonly<{
      type: 'error'
      id: string | null
      rejection: Rejection
      more?: Readonly<Record<string, unknown>>
    }>
  /** The outcomes of a `link` command. */
  | Readonly<{ type: 'linked'; id: string | null; queryJson: string; token: string }>
  | Readonly<{ type: 'notLinked'; id: string | null; queryJson: string; error: LinkError; detail?: string }>
  /** The application's response to an action. */
  | Readonly<{ type: 'reply'; id: string | null; status: number; contentJson: string }>

/** Why a connection is ended by the server, and the close code of `plenum.v1` for it. */
export const byes = {
  /** The client should reconnect after these. */
  stopping: { code: 1012, again: true },
  expired: { code: 4003, again: true },
  elsewhere: { code: 4011, again: true },
  /** The client should not reconnect automatically after these. */
  logout: { code: 4510, again: false },
  kicked: { code: 4511, again: false },
  refused: { code: 4520, again: false },
  unreadable: { code: 4521, again: false },
  crowded: { code: 4522, again: false },
} as const

export type ByeReason = keyof typeof byes

/** A wire format's output side. None of its functions throws. */
export type Wire = Readonly<{
  /** The label for metrics. */
  name: 'v1' | 'old'
  /** Encodes a message as websocket frames; none if the format cannot express it. */
  encode: (telling: Telling) => readonly Buffer[]
  /**
   * Sends the reason if the format can express it, and closes so that the client reconnects only if it
   * should.
   */
  end: (socket: Socket, reason: ByeReason) => void
}>

/** A client, as seen by the wire that parses its frames. None of its functions throws. */
export type PresenceClient = {
  /**
   * Handles the next command; answers go through the wire. Any command before `hello` ends the connection.
   */
  receive: (request: Request) => void
  /** The connection has ended, either deliberately (`left`) or not. */
  ended: (how: 'left' | 'lost') => void
}

/** Accepts a new connection. It gets no messages and is not online until its `hello`. */
export type Accept = (socket: Socket, wire: Wire, visit: Visit) => PresenceClient
