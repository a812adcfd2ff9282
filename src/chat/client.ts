import { textOf } from '../edge/sockets/frame.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Ending, Socket, SocketHandlers } from '../edge/sockets/socket.ts'
import { burst, RateLimit } from '../hub/rate.ts'
import { isRejection, type Rejection } from '../hub/rejection.ts'
import type { Format } from '../hub/subscriber.ts'
import type { Listening } from '../hub/telling.ts'
import { LateLines } from './late-lines.ts'
import {
  ackFrame,
  authenticatedFrame,
  type CloseCode,
  errorFrame,
  lineFrames,
  liveFrame,
  parseRequest,
  pongFrame,
  refusals,
} from './protocol.ts'
import type { ChatQuery } from './query.ts'
import type { Audience, Identity } from './rules.ts'

export type ChatClientDeps = { ratePerSecond: () => number; clock: () => number; metrics: Metrics }

/** What a client needs of the room that it is in. */
export type ChatClientRoom = {
  /** `id` is the client's command id, if it wants an acknowledgement. */
  say: (client: ChatClient, message: string, id: string | null) => void
  /** Sends the client frames, in order with the room's broadcasts. */
  send: (client: ChatClient, frames: Buffer) => void
  ended: (client: ChatClient, how: Ending) => void
  /** Called when the connection is ordered to close. */
  dismissed: (client: ChatClient, code: CloseCode) => void
}

/** One connection at the chat door. Its user and room are fixed when it joins. */
export class ChatClient implements SocketHandlers, Listening<Audience, CloseCode> {
  readonly socket: Socket
  readonly query: ChatQuery
  behind: number | null = null
  audiences: readonly Audience[] = []
  readonly late = new LateLines()
  /** The id after which history starts; null until the query is resolved. */
  start: number | null
  /** Lines up to this time are skipped while the client reads history. */
  since: string | null
  readonly #deps: ChatClientDeps
  readonly #rate: RateLimit
  #joined: { identity: Identity; room: ChatClientRoom } | null = null
  #open = true
  /** Whether the client has received its history. */
  #live = false

  constructor(socket: Socket, query: ChatQuery, deps: ChatClientDeps) {
    this.socket = socket
    this.query = query
    // With `limit` or `since`, the starting id must be looked up.
    this.start = query.limit === null && query.since === null ? 0 : null
    this.since = query.since
    this.#deps = deps
    this.#rate = new RateLimit(burst, deps.ratePerSecond)
  }

  /** False once the connection has ended or is closing. */
  get open(): boolean {
    return this.#open
  }

  get format(): Format {
    return this.query.ids ? 'v1' : 'stock'
  }

  /** Null before it has joined. */
  get identity(): Identity | null {
    return this.#joined?.identity ?? null
  }

  /** Frames sent before the join are ignored: clients must wait for it. */
  frame(data: Buffer, isBinary: boolean): void {
    if (!this.#open || !this.#joined) return
    const { ids } = this.query
    const isInTime = this.#rate.pass(this.#deps.clock())
    if (!isInTime && !ids) return this.reply(refusals.tooFast)
    const text = textOf(data, isBinary)
    const { id, command } = text === null ? { id: null, command: refusals.notText } : parseRequest(text, ids)
    if (isRejection(command)) this.reply(isInTime ? command : refusals.tooFast, id)
    // Pings are answered even over the rate limit: a pong costs no more than a rejection.
    else if (command.type === 'ping') this.#send(pongFrame(Date.now()))
    else if (!isInTime) this.reply(refusals.tooFast, id)
    else this.#joined.room.say(this, command.message, id)
  }

  ended(how: Ending): void {
    this.#open = false
    this.#joined?.room.ended(this, how)
  }

  /** Joins the room with this identity, and confirms that to the client. */
  join(identity: Identity, room: ChatClientRoom): void {
    this.#joined = { identity, room }
    this.socket.write([authenticatedFrame({ ...identity, now: Date.now() }, this.query.ids)])
  }

  /** Unused: in the chat, joins are not facts. */
  joined(): void {}

  /** The client has read its history and is live. Later recoveries are not filtered by `since`. */
  caughtUp(): void {
    this.since = null
    if (this.query.ids && !this.#live) this.#send(liveFrame)
    this.#live = true
  }

  /** Reports that the line with this id was not stored, or may not have been. */
  reply(refusal: Rejection, id: string | null = null): void {
    this.#deps.metrics.rejected(refusal.reason)
    this.#send(errorFrame(refusal, id))
  }

  /** Acknowledges that the line with this id is stored. */
  acknowledge(id: string): void {
    this.#send(ackFrame(id))
  }

  /** Sends lines of the log, one frame each. */
  tell(lines: readonly string[]): void {
    if (lines.length > 0) this.#send(lineFrames(lines, this.query.ids))
  }

  /** Ends the connection; the code is null if it has already ended. */
  end(code: CloseCode | null): void {
    if (!this.#open || code === null) return
    this.#open = false
    this.#joined?.room.dismissed(this, code)
    this.socket.end(code)
  }

  /** Nothing is sent before the join. */
  #send(frames: Buffer): void {
    this.#joined?.room.send(this, frames)
  }
}
