import type { Audience } from './audience.ts'
import { joinFrames, type Message } from './message.ts'
import type { Reader, Wire } from './reader.ts'
import { Slices } from './slices.ts'

export type DeliveryDeps = {
  /** The cursor of a reader that has read up to this message. */
  cursorAt: (message: Message) => string
  /** Writes so many messages to a reader, in one go. */
  write: (reader: Reader, frames: Buffer, count: number) => void
  /** Whether a reader has so much unread, or is to get so many bytes at once, that it has to read them from the ring. */
  isBehind: (reader: Reader, bytes: number) => boolean
  /** Such a reader has been taken out of its audience, and lacks what came after `upTo`. */
  fallBehind: (reader: Reader) => void
  /** All that was there has been handed over, in so many milliseconds. */
  flushed: (milliseconds: number, deliveries: number) => void
  onError: (error: unknown) => void
}

/** What an audience gets together: messages in their order, and their bytes by the form of wire. */
type Share = {
  messages: readonly Message[]
  first: number
  last: number
  bytes: number
  frames: { [wire in Wire]?: Buffer }
}

const sliceMs = 8
/** A write takes some 9 µs: the clock is looked at only now and then. */
const writesAtOnce = 16

/**
 * Brings messages to audiences. What has come since the last flush leaves in one write a reader, of bytes that are made once an
 * audience; while a flush goes on, over several turns of the event loop perhaps, the next one gathers.
 */
export class Delivery {
  readonly #deps: DeliveryDeps
  readonly #slices: Slices
  /** Those for whom something waits. */
  #waiting: Audience<Reader>[] = []
  #current: { audience: Audience<Reader>; share: Share } | null = null
  #flushing = false
  #bytes = 0

  constructor(deps: DeliveryDeps) {
    this.#deps = deps
    this.#slices = new Slices(sliceMs, deps.onError)
  }

  /** What waits to be handed over, in bytes of memory. */
  get waitingBytes(): number {
    return this.#bytes
  }

  push(audience: Audience<Reader>, message: Message): void {
    if (audience.waiting.push(message) === 1) this.#waiting.push(audience)
    if (message.uses++ === 0) this.#bytes += message.bytes
    if (this.#flushing) return
    this.#flushing = true
    this.#slices.add(this.#flush())
  }

  /** Writes what waits for a reader at once: it is about to get something else, or to go elsewhere. */
  settle(reader: Reader): void {
    const { audience } = reader
    if (!audience?.members.has(reader)) return
    if (this.#current?.audience === audience) this.#give(reader, this.#current.share)
    if (audience.waiting.length > 0) this.#give(reader, shareOf(audience.waiting))
  }

  close(): void {
    this.#slices.close()
  }

  *#flush(): Generator<undefined> {
    const begun = performance.now()
    let deliveries = 0
    while (this.#waiting.length > 0) {
      const audiences = this.#waiting
      this.#waiting = []
      for (const audience of audiences) {
        deliveries += yield* this.#tell(audience)
        yield
      }
    }
    this.#flushing = false
    this.#deps.flushed(performance.now() - begun, deliveries)
  }

  /** Gives an audience what waits for it. Returns how many messages its readers got, all together. */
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

  /** Returns how many messages it got. It has some of them already if it has come while they waited. */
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
