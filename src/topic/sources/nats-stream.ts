import { createHash } from 'node:crypto'
import {
  jetstream,
  JetStreamApiCodes,
  JetStreamApiError,
  jetstreamManager,
  type JetStreamManager,
  type JetStreamOptions,
  type JsMsg,
  type StreamInfo,
} from '@nats-io/jetstream'
import type { NatsConnection } from '@nats-io/transport-node'
import { describeError } from '../../db/pool.ts'
import { maxSequence, type SourceStream } from '../source.ts'
import { JumpCheck } from './jump-check.ts'
import type { LinkHandlers } from './reconnecting-source.ts'
import { type Reading, toMessage } from './nats-subject.ts'

/** The prefetch count. While paused, these messages are buffered here, whatever their size. */
const ahead = 250
/** With more deleted messages than this, assume a gap instead of listing them. */
const maxDeleted = 10_000
/** After a silence this long, the reader has been waiting for messages and not lagging. */
const laggingMs = 5000

/** Reads a JetStream stream, resuming at the last sequence number after each reconnect. */
export class StreamReader {
  readonly #name: string
  readonly #subject: string | undefined
  readonly #retained: number
  readonly #options: JetStreamOptions
  #stream: SourceStream | null = null
  /** The last sequence number that was read or deliberately skipped. */
  #last = 0

  constructor(name: string, subject: string | undefined, retained: number, options: JetStreamOptions = {}) {
    this.#options = options
    this.#name = name
    this.#subject = subject
    this.#retained = retained
  }

  async read(connection: NatsConnection, handlers: LinkHandlers): Promise<Reading> {
    const manager = await jetstreamManager(connection, this.#options)
    const info = await manager.streams.info(this.#name).catch((error: unknown) => {
      if (!(error instanceof JetStreamApiError) || error.code !== JetStreamApiCodes.StreamNotFound)
        throw error
      throw new Error('the message bus has no such stream')
    })
    if (info.config.retention === 'workqueue')
      throw new Error(
        'the message bus keeps this stream as a work queue, which only its workers can read: use subject= without stream=',
      )
    // Whoever makes a stream may choose its first number, and the client library rounds those that pass 2^53.
    if (info.state.last_seq > maxSequence)
      throw new Error(
        `the message bus numbers this stream above ${maxSequence}, which cannot be read exactly: give it a lower first_seq`,
      )
    const tag = createHash('sha256').update(`${this.#name}\n${info.created}`).digest('hex').slice(0, 12)
    const known = tag === this.#stream?.tag ? this.#stream : null
    const continues = known !== null && !(await this.#isLacking(manager, info))
    // An abandoned attempt must not overwrite the state of its successor.
    handlers.over.throwIfAborted()
    this.#stream = known ?? this.#beginAt(tag, info)
    const client = jetstream(connection, this.#options)
    /** A generation counter, used to ignore late messages from a stopped consumer. */
    let turn = 0
    let stop = (): void => undefined
    const begin = async (isResuming: boolean): Promise<void> => {
      const own = (turn += 1)
      const isCurrent = (): boolean => own === turn && !handlers.over.aborted
      if (isResuming) await this.#checkPause(manager, handlers, isCurrent)
      const consumer = await client.consumers.get(this.#name, {
        opt_start_seq: this.#last + 1,
        ...(this.#subject !== undefined && { filter_subjects: this.#subject }),
      })
      if ((await consumer.info(true)).num_pending === 0 && isCurrent()) handlers.caughtUp()
      const messages = await consumer.consume({
        max_messages: ahead,
        abort_on_missing_resource: true,
        callback: this.#receiver(manager, handlers, isCurrent),
      })
      void messages.closed().then((error) => {
        if (own === turn) handlers.lost(error ? describeError(error) : 'the stream has ended')
      })
      const end = (): void => {
        messages.stop()
        consumer.delete().catch(() => undefined)
      }
      if (own === turn) stop = end
      else end()
    }
    await begin(false)
    return {
      stream: this.#stream,
      continues,
      pause: () => {
        turn += 1
        stop()
      },
      resume: () => void begin(true).catch((error: unknown) => handlers.lost(describeError(error))),
    }
  }

  /** Returns a consumer's callback. JetStream silently skips what it has removed meanwhile. */
  #receiver(
    { streams }: JetStreamManager,
    handlers: LinkHandlers,
    isCurrent: () => boolean,
  ): (message: JsMsg) => void {
    const jumps = new JumpCheck(handlers, async () => (await streams.info(this.#name)).state.first_seq)
    let next = this.#last + 1
    let heardAt = performance.now()
    return (message) => {
      if (!isCurrent()) return
      const { seq } = message
      const skipped = seq > next ? next : null
      const now = performance.now()
      // With a filter, numbers jump all the time, and a rare subject can stay quiet for longer than the stream retains
      // the others. Only a reader that is working through a backlog can have been overtaken.
      const isLagging = this.#subject !== undefined && message.info.pending > 0 && now - heardAt < laggingMs
      next = seq + 1
      heardAt = now
      if (skipped !== null && this.#subject === undefined) handlers.gap()
      jumps.take(isLagging ? skipped : null, () => {
        if (!isCurrent()) return
        this.#last = seq
        handlers.message(toMessage(message, seq))
        if (seq >= (this.#stream?.end ?? 0) || message.info.pending === 0) handlers.caughtUp()
      })
    }
  }

  /** Reports what the stream lost during a pause, because no later message may arrive to reveal it. */
  async #checkPause(
    manager: JetStreamManager,
    handlers: LinkHandlers,
    isCurrent: () => boolean,
  ): Promise<void> {
    const info = await manager.streams.info(this.#name)
    if (!(await this.#isLacking(manager, info)) || !isCurrent()) return
    handlers.gap()
    // The next message must not report the same loss again.
    this.#last = Math.max(this.#last, info.state.first_seq - 1)
  }

  /** Chooses where to start reading a stream that is new to this process. */
  #beginAt(tag: string, { state }: StreamInfo): SourceStream {
    this.#last = Math.max(0, state.first_seq - 1, state.last_seq - this.#retained)
    return { tag, end: this.#last < state.last_seq ? state.last_seq : 0 }
  }

  /** Whether the stream may have deleted messages that we have not read. */
  async #isLacking({ streams }: JetStreamManager, { state }: StreamInfo): Promise<boolean> {
    if (state.first_seq > this.#last + 1) return true
    if (!state.num_deleted) return false
    if (state.num_deleted > maxDeleted) return true
    const { state: detailed } = await streams.info(this.#name, { deleted_details: true })
    return (detailed.deleted ?? []).some((sequence) => sequence > this.#last)
  }
}
