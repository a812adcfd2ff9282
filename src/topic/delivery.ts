import { Rest } from '../hub/rest.ts'
import type { Audience } from './audience.ts'
import { joinFrames, type Message } from './message.ts'
import type { Reader, Wire } from './reader.ts'
import { Scheduler } from './scheduler.ts'

export type DeliveryDeps = {
  clock: () => number
  /** The cursor of a reader that has read up to this message. */
  cursorAt: (message: Message) => string
  /** Writes the frames of `count` messages to a reader in one write. */
  write: (reader: Reader, frames: Buffer, count: number) => void
  /** Whether the reader's backlog, or this batch, is so large that it must catch up from the ring instead. */
  isBehind: (reader: Reader, bytes: number) => boolean
  /** Called for a reader that was removed from live delivery, and lacks the messages after its `upTo`. */
  fallBehind: (reader: Reader) => void
  /** Called when a flush has finished, with its duration. */
  flushed: (milliseconds: number, deliveries: number) => void
  onError: (error: unknown) => void
}

/** One batch for an audience: its messages in order, and their frames per wire format. */
type Share = {
  messages: readonly Message[]
  first: number
  last: number
  bytes: number
  frames: { [wire in Wire]?: Buffer }
}

const sliceMs = 8
/** Writes between clock checks. A write takes about 9 microseconds. */
const writesAtOnce = 16

/**
 * Broadcasts messages to audiences. Each batch is encoded once per audience and sent in one write per reader.
 * A flush may span several turns of the event loop; new messages are batched meanwhile, and during the rest after it.
 */
export class Delivery {
  readonly #deps: DeliveryDeps
  readonly #slices: Scheduler
  readonly #rest: Rest
  /** The audiences with queued messages. */
  #waiting: Audience<Reader>[] = []
  #current: { audience: Audience<Reader>; share: Share } | null = null
  #flushing = false
  #bytes = 0

  constructor(deps: DeliveryDeps) {
    this.#deps = deps
    this.#slices = new Scheduler(sliceMs, deps.onError)
    this.#rest = new Rest(deps.clock)
  }

  /** The memory used by queued messages, in bytes. */
  get waitingBytes(): number {
    return this.#bytes
  }

  push(audience: Audience<Reader>, message: Message): void {
    if (audience.waiting.push(message) === 1) this.#waiting.push(audience)
    if (message.uses++ === 0) this.#bytes += message.bytes
    if (!this.#flushing) this.#schedule()
  }

  /** Flushes one reader's queued messages now, before it gets another frame or changes audience. */
  settle(reader: Reader): void {
    const { audience } = reader
    if (!audience?.members.has(reader)) return
    if (this.#current?.audience === audience) this.#give(reader, this.#current.share)
    if (audience.waiting.length > 0) this.#give(reader, shareOf(audience.waiting))
  }

  close(): void {
    this.#rest.cancel()
    this.#slices.close()
  }

  #schedule(): void {
    this.#flushing = true
    this.#rest.whenOver(() => this.#slices.add(this.#flush()))
  }

  *#flush(): Generator<undefined> {
    const begun = performance.now()
    const passed = this.#rest.beginPass()
    const audiences = this.#waiting
    this.#waiting = []
    let deliveries = 0
    // A rest saves nothing where each reader has messages of its own.
    let largest = 0
    for (const audience of audiences) {
      largest = Math.max(largest, audience.members.size)
      deliveries += yield* this.#tell(audience)
      yield
    }
    passed(largest)
    this.#flushing = false
    if (this.#waiting.length > 0) this.#schedule()
    this.#deps.flushed(performance.now() - begun, deliveries)
  }

  /** Sends an audience its queued messages. Returns the total number of deliveries. */
  *#tell(audience: Audience<Reader>): Generator<undefined, number> {
    const messages = audience.waiting
    audience.waiting = []
    const share = shareOf(messages)
    this.#current = { audience, share }
    let deliveries = 0
    let writes = 0
    for (const reader of audience.members) {
      deliveries += this.#give(reader, share)
      if (++writes % writesAtOnce === 0) yield
    }
    this.#current = null
    for (const message of messages) this.#release(message)
    return deliveries
  }

  /**
   * Sends a batch to a reader and returns the count, skipping messages that it has or that predate its
   * subscription.
   */
  #give(reader: Reader, share: Share): number {
    const { upTo, wire, audience } = reader
    if (upTo >= share.last) return 0
    if (this.#deps.isBehind(reader, share.bytes)) {
      audience?.members.delete(reader)
      this.#deps.fallBehind(reader)
      return 0
    }
    reader.upTo = share.last
    if (upTo >= share.first) {
      const rest = share.messages.filter(({ position }) => position > upTo)
      this.#deps.write(reader, joinFrames(rest, wire, this.#deps.cursorAt), rest.length)
      return rest.length
    }
    share.frames[wire] ??= joinFrames(share.messages, wire, this.#deps.cursorAt)
    this.#deps.write(reader, share.frames[wire], share.messages.length)
    return share.messages.length
  }

  #release(message: Message): void {
    if (--message.uses > 0) return
    this.#bytes -= message.bytes
    message.frames = null
  }
}

const shareOf = (messages: readonly Message[]): Share => ({
  messages,
  first: messages[0]?.position ?? 0,
  last: messages.at(-1)?.position ?? 0,
  bytes: messages.reduce((sum, { bytes }) => sum + bytes, 0),
  frames: {},
})
