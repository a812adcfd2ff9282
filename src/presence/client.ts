import { atExpiry } from '../edge/tokens/jwt.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Ending, Socket } from '../edge/sockets/socket.ts'
import { EarlyQueue } from '../hub/early-queue.ts'
import { RateLimit, burst } from '../hub/rate.ts'
import { isRejection, reject, type Rejection } from '../hub/rejection.ts'
import type { ByeReason, Command, Hello, PresenceClient, Request, Telling, Visit, Wire } from './commands.ts'
import type { Endpoint } from './endpoint.ts'
import type { Why } from './store/store.ts'
import type { Watcher } from './watchers.ts'

/** A command from a client that has joined. */
export type ClientCommand = Exclude<Command, Hello | { type: 'leave' } | { type: 'got' }>

/** What a connection needs of the hub. */
export type ClientHub = Readonly<{
  /** Joins the client with a `welcome`, or ends it. None of these throws. */
  join: (client: Client, hello: Hello) => void
  command: (client: Client, endpoint: Endpoint, id: string | null, command: ClientCommand) => void
  left: (client: Client, endpoint: Endpoint | null, why: Why) => void
}>

export type ClientDeps = Readonly<{
  hub: ClientHub
  metrics: Metrics
  ratePerSecond: () => number
  clock: () => number
}>

const helloWithinMs = 10_000
/** Limit of the commands queued during authentication, in characters. */
const maxEarlyLength = 256 * 1024
/** A separate, higher rate limit for WebRTC signals, which come in bursts, and for event acknowledgements. */
const signals = { burst: 200, perSecond: 50 }
const changesEveryMs = 100
const tooFast = reject('You are sending too fast', { again: true })

/** One websocket at the presence door. */
export class Client implements PresenceClient, Watcher {
  readonly socket: Socket
  readonly wire: Wire
  readonly visit: Visit
  #watched: Set<string> | null = null
  readonly #deps: ClientDeps
  readonly #rate: RateLimit
  #signalRate: RateLimit | null = null
  #endpoint: Endpoint | null = null
  /** Requests received before joining; null afterwards. */
  #early: EarlyQueue<Request> | null = new EarlyQueue(maxEarlyLength)
  #greeted = false
  #timer: NodeJS.Timeout | null
  #open = true
  /** Changes of online state that have not been sent yet, by user. */
  #changes: Map<string, boolean> | null = null
  #changedAt = 0

  constructor(socket: Socket, wire: Wire, visit: Visit, deps: ClientDeps) {
    this.socket = socket
    this.wire = wire
    this.visit = visit
    this.#deps = deps
    this.#rate = new RateLimit(burst, deps.ratePerSecond)
    // A client that has said hello is only waiting for a slow database, and should reconnect.
    this.#timer = setTimeout(() => (this.#greeted ? this.cut() : this.end('unreadable')), helloWithinMs)
  }

  /** False once the connection has ended or is closing. */
  get open(): boolean {
    return this.#open
  }

  /** The users that this client watches. The set is made on first use. */
  get watched(): Set<string> {
    return (this.#watched ??= new Set())
  }

  get isWatching(): boolean {
    return Boolean(this.#watched?.size)
  }

  receive(request: Request): void {
    if (!this.#open) return
    const { id, command } = request
    if (!this.#greeted) {
      if (isRejection(command) || command.type !== 'hello') return this.end('unreadable')
      this.#greeted = true
      return this.#deps.hub.join(this, command)
    }
    if (this.#early) {
      this.#early.push(request, JSON.stringify(command).length)
      if (this.#early.overflowed) this.end('unreadable')
      return
    }
    if (!this.#isInTime(command)) this.refuse(id, tooFast)
    else if (isRejection(command)) this.refuse(id, command)
    else this.#do(id, command)
  }

  ended(how: Ending): void {
    this.#close(how)
  }

  /** Completes the join: sends `first`, then runs the queued commands. */
  welcome(endpoint: Endpoint, first: readonly Telling[]): void {
    this.#endpoint = endpoint
    endpoint.client = this
    this.expireAt(endpoint.identity.expiresAt)
    for (const telling of first) this.tell(telling)
    const early = this.#early?.items ?? []
    this.#early = null
    for (const request of early) this.receive(request)
  }

  /** Ends the connection when its credential expires, at `time` in Unix milliseconds. */
  expireAt(time: number): void {
    if (!this.#open) return
    if (this.#timer) clearTimeout(this.#timer)
    this.#timer = atExpiry(Math.max(0, time - Date.now()), () => this.end('expired'))
  }

  tell(telling: Telling): void {
    if (this.#open) this.socket.write(this.wire.encode(telling))
  }

  /** The command is done. */
  acknowledge(id: string | null, more: Readonly<Record<string, unknown>> = {}): void {
    if (id !== null) this.tell({ type: 'ack', id, more })
  }

  refuse(id: string | null, rejection: Rejection, more: Readonly<Record<string, unknown>> = {}): void {
    this.#deps.metrics.rejected(rejection.reason)
    this.tell({ type: 'error', id, rejection, more })
  }

  changed(seq: number, user: string, online: boolean): void {
    if (!this.#changes)
      setTimeout(() => {
        const changes = Array.from(this.#changes ?? [])
        this.#changes = null
        this.tell({ type: 'presence', seq: this.#changedAt, changes })
      }, changesEveryMs).unref()
    this.#changes ??= new Map()
    this.#changes.set(user, online)
    this.#changedAt = seq
  }

  /** Sends the reason and ends the connection. */
  end(reason: ByeReason): void {
    if (!this.#open) return
    this.wire.end(this.socket, reason)
    this.#close(reason === 'kicked' || reason === 'logout' ? 'kick' : 'lost')
  }

  /** Closes the connection without a reason, so the client reconnects. */
  cut(): void {
    if (!this.#open) return
    this.socket.end(null)
    this.#close('lost')
  }

  #close(why: Why): void {
    if (!this.#open) return
    this.#open = false
    this.#early = null
    if (this.#timer) clearTimeout(this.#timer)
    this.#deps.hub.left(this, this.#endpoint, why)
  }

  #isInTime(command: Command | Rejection): boolean {
    const now = this.#deps.clock()
    if (isRejection(command) || (command.type !== 'peer' && command.type !== 'got'))
      return this.#rate.pass(now)
    this.#signalRate ??= new RateLimit(signals.burst, () => signals.perSecond)
    return this.#signalRate.pass(now)
  }

  #do(id: string | null, command: Command): void {
    const endpoint = this.#endpoint
    if (!endpoint) return
    switch (command.type) {
      case 'hello':
        return this.refuse(id, reject('Already welcome'))
      case 'got':
        return endpoint.got(command.n)
      case 'leave':
        this.socket.end(1000)
        return this.#close('left')
      case 'watch':
      case 'unwatch':
      case 'link':
      case 'unlink':
      case 'peer':
      case 'action':
      case 'token':
        return this.#deps.hub.command(this, endpoint, id, command)
    }
  }
}
