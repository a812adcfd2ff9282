import { textOf } from '../edge/sockets/frame.ts'
import { atExpiry } from '../edge/tokens/jwt.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Socket, SocketHandlers } from '../edge/sockets/socket.ts'
import { RateLimit } from '../hub/rate.ts'
import { isRejection, reject, type Rejection } from '../hub/rejection.ts'
import type { Access, Rights } from './access.ts'
import { maxPatterns } from './grants.ts'
import {
  ackFrame,
  closeCodes,
  type Command,
  errorFrame,
  inForce,
  parseOldRequest,
  parseRequest,
  type Publication,
  subprotocol,
  welcomeFrame,
} from './protocol.ts'
import { Reader, type Subscribed, type Topics } from './reader.ts'
import { NotConfirmed, NotPublished } from './source.ts'

export type TopicClientDeps = {
  topics: Topics
  access: Access
  /** Whether Moksha clients' patterns match whole topics instead of prefixes. */
  strict: boolean
  /** The scheme of the bus's URL. */
  scheme: string
  version: string
  node: string
  pingMs: number
  ratePerSecond: () => number
  clock: () => number
  metrics: Metrics
}

/** The burst is large because a page sends all its subscriptions at once. */
const burst = 200
/** Rate limit of replays, which are costly. The burst is for a reconnecting client, which asks for all at once. */
const resuming = { burst: 20, perSecond: 1 }
/** Limit of a client's publications that the bus has not confirmed yet. */
const maxPublishing = 20
/** Refuses a command that was surely not done, and may succeed later. */
const busy = (text: string): Rejection => reject(text, { again: true, code: 'busy' })
const tooFast = busy('You are sending too fast')
const notText = reject('Only text frames of UTF-8 are understood')
/** A fixed metric label, because the rejection texts quote client input. */
const refusedCommand = 'Topic command refused'

function rejectionOfPublication(error: unknown): Rejection {
  if (!(error instanceof NotPublished))
    return reject('The message may not have been published', { again: true })
  if (error instanceof NotConfirmed) return reject(error.message, { again: true })
  return error.again ? busy(error.message) : reject(error.message)
}

/** One websocket subscriber, speaking Moksha's protocol or `plenum.v1`. */
export class TopicClient implements SocketHandlers {
  readonly #socket: Socket
  readonly #deps: TopicClientDeps
  readonly #reader: Reader
  #rights: Rights
  #expiry: NodeJS.Timeout | null = null
  /** Created with the first command: some clients never send one. */
  #rate: RateLimit | null = null
  #resumes: RateLimit | null = null
  #publishing = 0
  /** Commands queued while a token is being verified; null at other times. */
  #waiting: (() => void)[] | null = null

  /** `rights` come from the upgrade request's token, or are the anonymous ones. */
  constructor(socket: Socket, rights: Rights, deps: TopicClientDeps) {
    this.#socket = socket
    this.#deps = deps
    this.#rights = rights
    const isV1 = socket.protocol === subprotocol
    this.#reader = new Reader(isV1 ? 'v1' : 'old', socket, rights.read)
    this.#watchExpiry()
    deps.topics.join(this.#reader)
    if (isV1) this.#welcome()
  }

  frame(data: Buffer, isBinary: boolean): void {
    const { ratePerSecond, clock, strict, scheme } = this.#deps
    this.#rate ??= new RateLimit(burst, ratePerSecond)
    const isInTime = this.#rate.pass(clock())
    const text = textOf(data, isBinary)
    if (this.#reader.wire === 'old') {
      const command = isInTime && text !== null ? parseOldRequest(text, strict) : null
      if (command) this.#do(command, null)
      return
    }
    const { id, command } = text === null ? { id: null, command: notText } : parseRequest(text, scheme)
    if (!isInTime) this.#refuse(tooFast, id)
    else if (isRejection(command)) this.#refuse(command, id)
    else this.#do(command, id)
  }

  ended(): void {
    if (this.#expiry) clearTimeout(this.#expiry)
    this.#waiting = null
    this.#deps.topics.leave(this.#reader)
  }

  #welcome(): void {
    const { topics, access, version, node, pingMs, ratePerSecond } = this.#deps
    const welcome = {
      version,
      now: Date.now(),
      node,
      cursor: topics.cursor,
      ping: pingMs,
      limits: { patterns: maxPatterns, burst, perSecond: ratePerSecond() },
      source: topics.source.state,
      token: access.wantsToken,
    }
    this.#socket.write([welcomeFrame(welcome)])
  }

  #do(command: Command, id: string | null): void {
    if (this.#waiting) {
      this.#waiting.push(() => this.#do(command, id))
      return
    }
    const { topics } = this.#deps
    switch (command.type) {
      case 'subscribe':
        if (command.after !== null && !this.#mayResume()) return this.#refuse(tooFast, id)
        return topics.subscribe(this.#reader, command.patterns, command.after, (subscribed) =>
          this.#subscribed(command, subscribed, id),
        )
      case 'unsubscribe':
        return topics.unsubscribe(this.#reader, command.patterns, (left) =>
          this.#answer(command.refused, command.patterns.length === 0, id, inForce(left)),
        )
      case 'publish':
        return void this.#publish(command, id)
      case 'token':
        return void this.#show(command.token, id)
    }
  }

  #mayResume(): boolean {
    this.#resumes ??= new RateLimit(resuming.burst, () => resuming.perSecond)
    return this.#resumes.pass(this.#deps.clock())
  }

  #subscribed(
    { patterns, refused }: Extract<Command, { type: 'subscribe' }>,
    subscribed: Subscribed,
    id: string | null,
  ): void {
    const { replay } = subscribed
    const isNothing = subscribed.refused.length === patterns.length
    this.#answer([...refused, ...subscribed.refused], isNothing, id, {
      ...inForce(subscribed.patterns),
      replay,
    })
    // An old client cannot be sent the reason for a disconnect, and would reconnect immediately.
    if (this.#reader.wire === 'old') return
    const hasToken = !this.#deps.access.wantsToken || this.#rights.leftMs !== null
    if (subscribed.refused.length > 0 && subscribed.patterns.length === 0 && !hasToken)
      this.#end(closeCodes.token)
  }

  /** Sends an error for each refused pattern. The command itself fails only if no pattern was accepted. */
  #answer(refused: readonly Rejection[], isNothing: boolean, id: string | null, more: object): void {
    const [first, ...others] = refused
    if (first) this.#refuse(first, isNothing ? id : null)
    for (const rejection of others) this.#refuse(rejection, null)
    if (!first || !isNothing) this.#acknowledge(id, more)
  }

  async #publish({ topic, body }: Publication, id: string | null): Promise<void> {
    const { topics, access } = this.#deps
    if (!access.mayPublish(this.#rights, topic))
      return this.#refuse(reject(`You may not publish to ${JSON.stringify(topic)}`), id)
    if (this.#publishing >= maxPublishing) return this.#refuse(tooFast, id)
    this.#publishing++
    try {
      await topics.publish(topic, body)
      this.#acknowledge(id)
    } catch (error) {
      this.#refuse(rejectionOfPublication(error), id)
    } finally {
      this.#publishing--
    }
  }

  /** Verifies a new token and switches to its rights. */
  async #show(token: string, id: string | null): Promise<void> {
    this.#waiting = []
    // Pause reading. Frames already received are queued.
    this.#socket.pause()
    const rights = await this.#deps.access.rightsOf(token).catch(() => null)
    const waiting = this.#waiting
    // The connection ended meanwhile.
    if (!waiting) return
    this.#waiting = null
    if (!rights) return this.#end(closeCodes.token)
    this.#socket.resume()
    this.#rights = rights
    this.#watchExpiry()
    this.#acknowledge(id, inForce(this.#deps.topics.permit(this.#reader, rights.read)))
    for (const command of waiting) command()
  }

  #watchExpiry(): void {
    if (this.#expiry) clearTimeout(this.#expiry)
    this.#expiry = atExpiry(this.#rights.leftMs, () => this.#end(closeCodes.expired))
  }

  #end(code: number): void {
    this.#deps.topics.settle(this.#reader)
    this.#socket.end(this.#reader.wire === 'old' ? null : code)
  }

  #acknowledge(id: string | null, more?: object): void {
    if (id !== null) this.#send(ackFrame(id, Date.now(), more))
  }

  #refuse(rejection: Rejection, id: string | null): void {
    if (this.#reader.wire === 'old') return
    this.#deps.metrics.rejected(refusedCommand)
    this.#send(errorFrame(rejection, id))
  }

  #send(frame: Buffer): void {
    this.#deps.topics.settle(this.#reader)
    this.#socket.write([frame])
  }
}
