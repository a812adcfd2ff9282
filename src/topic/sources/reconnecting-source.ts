import { setTimeout as wait } from 'node:timers/promises'
import { describePlace } from '../../edge/network/place.ts'
import { describeError } from '../../db/pool.ts'
import { backoffMs } from '../../edge/network/backoff.ts'
import { inTime } from '../../edge/process/in-time.ts'
import {
  NotConfirmed,
  NotPublished,
  type Source,
  type SourceFault,
  type SourceHandlers,
  type SourceMessage,
  type SourceOptions,
  type SourceStream,
} from '../source.ts'
import type { Endpoint, SourceUrl } from '../../edge/network/bus-url.ts'

/** A connection's callbacks. They may be called before dialing has finished. */
export type LinkHandlers = Readonly<{
  message(message: SourceMessage): void
  /** A message was unusable and has been dropped. */
  dropped(fault: SourceFault): void
  /** From here on, messages may be permanently missing. */
  gap(): void
  /** Nothing that the stream held at startup is left to read. It may be called again. */
  caughtUp(): void
  /** The connection has ended or become unusable. */
  lost(reason: string): void
  /**
   * Aborted when the connection is lost or dialing fails. Later messages are ignored and must be read again.
   */
  over: AbortSignal
}>

/** An established connection that is consuming messages. */
export type Link = Readonly<{
  /** Set if the broker retains messages. */
  stream: SourceStream | null
  /** Whether it resumes without a gap where the previous connection stopped. */
  continues: boolean
  /** Called once the messages so far have been passed to the hub, so that they can be acknowledged. */
  taken?: () => void
  /** A few messages may still arrive. */
  pause?: () => void
  resume?: () => void
  /** Rejects with `NotPublished`, or with another error if the outcome is unknown. */
  publish(topic: string, body: Buffer): Promise<void>
  close(): Promise<void>
}>

/** Connects to a broker, authenticates, and starts reading. */
export type Dial = (endpoint: Endpoint, handlers: LinkHandlers) => Promise<Link>

const dialMs = 10_000
const maxUnconfirmed = 1000
const closeMs = 1000
/** A connection that is dropped sooner than this counts as a failed attempt. */
const provenMs = 5000

/**
 * A source with one connection, which reconnects forever and rotates through the endpoints. Each bus supplies
 * a `Dial`.
 */
export class ReconnectingSource implements Source {
  readonly #url: SourceUrl
  readonly #maxBodyBytes: number
  readonly #confirmMs: number
  readonly #dial: Dial
  readonly #end = new AbortController()
  #handlers: SourceHandlers | null = null
  #link: Link | null = null
  /** Received messages not yet passed to the hub. Each boundary between batches marks a gap. */
  #inbox: SourceMessage[][] = [[]]
  /** `due` from when a link reports that it has caught up until the hub is notified, after the earlier messages. */
  #caughtUp: 'no' | 'due' | 'told' = 'no'
  #isFlushing = false
  #isDialling = false
  #wasUp = false
  #unconfirmed = 0
  /** Called by `resume`; null while nothing is paused. */
  #resumed: (() => void) | null = null
  #pause: Promise<void> | null = null
  #kept: Promise<void> = Promise.resolve()

  constructor(
    url: SourceUrl,
    { maxBodyBytes, confirmMs }: Pick<SourceOptions, 'maxBodyBytes' | 'confirmMs'>,
    dial: Dial,
  ) {
    this.#url = url
    this.#maxBodyBytes = maxBodyBytes
    this.#confirmMs = confirmMs
    this.#dial = dial
  }

  start(handlers: SourceHandlers): void {
    this.#handlers = handlers
    this.#kept = this.#keep(handlers)
  }

  pause(): void {
    if (this.#pause) return
    this.#pause = new Promise((resolve) => (this.#resumed = resolve))
    this.#link?.pause?.()
  }

  resume(): void {
    if (!this.#pause) return
    this.#pause = null
    this.#resumed?.()
    // The flush comes last, because it may pause the link again.
    this.#link?.resume?.()
    this.#flush()
  }

  async publish(topic: string, body: Buffer): Promise<void> {
    if (!this.#link) throw new NotPublished('the message bus cannot be reached', true)
    if (this.#unconfirmed >= maxUnconfirmed) throw new NotPublished('the message bus is busy', true)
    this.#unconfirmed++
    try {
      await inTime(this.#link.publish(topic, body), this.#confirmMs)
    } catch (error) {
      if (error instanceof NotPublished) throw error
      const reason = this.#reasonOf(error)
      throw new NotConfirmed(`the message bus has not confirmed the message: ${reason}`)
    } finally {
      this.#unconfirmed--
    }
  }

  connections(): { up: number; wanted: number } {
    return { up: this.#link ? 1 : 0, wanted: 1 }
  }

  async stop(): Promise<void> {
    this.#handlers = null
    this.#resumed?.()
    this.#end.abort()
    await inTime(Promise.all([this.#link?.close(), this.#kept]), closeMs).catch(() => undefined)
  }

  async #keep(handlers: SourceHandlers): Promise<void> {
    const { endpoints } = this.#url
    let failures = 0
    let told: string | null = null
    for (let turn = 0; this.#handlers; turn++) {
      const endpoint = endpoints[turn % endpoints.length]
      if (!endpoint) return
      const { reason, stoodMs } = await this.#use(endpoint, handlers)
      if (!this.#handlers) return
      if (told === null || stoodMs !== null) handlers.down(reason)
      else if (reason !== told) handlers.trouble(describePlace(endpoint), reason)
      told = reason
      failures = stoodMs !== null && stoodMs > provenMs ? 1 : failures + 1
      await wait(backoffMs(failures), undefined, { signal: this.#end.signal }).catch(() => undefined)
      // Do not reconnect while paused.
      await this.#pause
    }
  }

  /** Connects, and resolves when that has failed, or when the connection has ended. */
  async #use(
    endpoint: Endpoint,
    handlers: SourceHandlers,
  ): Promise<{ reason: string; stoodMs: number | null }> {
    const over = new AbortController()
    const { signal } = over
    const { promise: ended, resolve: end } = Promise.withResolvers<string>()
    const dialled = this.#dial(endpoint, {
      message: (message) => {
        if (!signal.aborted) this.#receive(message, handlers)
      },
      dropped: (fault) => {
        if (!signal.aborted) handlers.dropped(fault, 1)
      },
      gap: () => {
        if (signal.aborted) return
        this.#inbox.push([])
        this.#flushSoon()
      },
      caughtUp: () => {
        if (signal.aborted || this.#caughtUp !== 'no') return
        this.#caughtUp = 'due'
        this.#flushSoon()
      },
      lost: (reason) => {
        over.abort(new Error(reason))
        end(reason)
      },
      over: signal,
    })
    this.#isDialling = true
    let link: Link
    try {
      link = await inTime(dialled, dialMs)
      // A link that was lost while dialing was never up.
      signal.throwIfAborted()
    } catch (error) {
      over.abort()
      this.#isDialling = false
      this.#flush()
      void dialled.then(discard, () => undefined)
      return { reason: this.#reasonOf(error), stoodMs: null }
    }
    this.#isDialling = false
    if (!this.#handlers) {
      await discard(link)
      return { reason: '', stoodMs: null }
    }
    const begun = performance.now()
    this.#stand(link, handlers)
    const reason = await ended
    this.#flush()
    this.#link = null
    // An unusable connection may still be open.
    void discard(link)
    return { reason: this.#worded(reason), stoodMs: performance.now() - begun }
  }

  #stand(link: Link, handlers: SourceHandlers): void {
    this.#link = link
    if (this.#wasUp && !link.continues) handlers.gap()
    this.#wasUp = true
    handlers.up(link.stream)
    if (this.#pause) link.pause?.()
    this.#flush()
  }

  #receive(message: SourceMessage, handlers: SourceHandlers): void {
    if (message.body.length > this.#maxBodyBytes) handlers.dropped('large', 1)
    else this.#inbox.at(-1)?.push(message)
    this.#flushSoon()
  }

  /** Defers the flush, so that one read's messages form one batch. */
  #flushSoon(): void {
    if (!this.#isFlushing) setImmediate(() => this.#flush())
    this.#isFlushing = true
  }

  #flush(): void {
    this.#isFlushing = false
    if (this.#pause || this.#isDialling) return
    const inbox = this.#inbox
    this.#inbox = [[]]
    for (const [n, batch] of inbox.entries()) {
      if (n > 0) this.#handlers?.gap()
      if (batch.length > 0) this.#handlers?.messages(batch)
    }
    if (this.#caughtUp === 'due' && this.#link) {
      this.#caughtUp = 'told'
      this.#handlers?.caughtUp()
    }
    this.#link?.taken?.()
  }

  #reasonOf(error: unknown): string {
    return this.#worded(describeError(error))
  }

  /** No library is trusted to keep a password out of its errors. */
  #worded(reason: string): string {
    // A name without a password is a token for NATS, and the password for Redis.
    const { scheme, user } = this.#url
    const password = this.#url.password || (/^(?:nats|tls|redis)/.test(scheme) ? user : null)
    if (!password) return reason
    // Our own wording quotes only names. Hiding a short password in it would garble it, and reveal the password.
    if (reason.startsWith('the message bus ') && !reason.includes(':')) return reason
    const isSafe = ![password, encodeURIComponent(password)].some((secret) => reason.includes(secret))
    return isSafe ? reason : 'the connection failed'
  }
}

async function discard(link: Link): Promise<void> {
  try {
    await link.close()
  } catch {
    // It was already closed.
  }
}
