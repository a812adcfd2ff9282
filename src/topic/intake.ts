import { LogThrottle } from '../edge/log/log-throttle.ts'
import type { Log } from './events.ts'
import { type Chunk, type Message, readTopic } from './message.ts'
import type { SourceState } from './reader.ts'
import type { SourceFault, SourceHandlers, SourceMessage, SourceStream } from './source.ts'
import type { Timeline } from './timeline.ts'

export type IntakeDeps = {
  timeline: Timeline
  clock: () => number
  log: Log
  /** Called for each new message. Returns whether its body is valid, or null if nobody subscribes to it. */
  received: (message: Message) => boolean | null
  /** Called before a backfill: the messages up to this position do not count as new for the current readers. */
  skipped: (position: number) => void
}

/** Why a bus message is dropped. */
type Fault = SourceFault | 'topic' | 'body' | 'signature'

const logEveryMs = 60_000
/** Readers stop waiting for a backfill that has delivered nothing for this long. */
const backfillIdleMs = 30_000

/** Validates and counts incoming bus messages, and appends them to the timeline. */
export class Intake implements SourceHandlers {
  readonly #deps: IntakeDeps
  readonly #dropped: ReadonlyMap<Fault, LogThrottle>
  readonly #messages = { matched: 0, unwanted: 0, bad: 0, large: 0 }
  #gaps = 0
  #lastGap = 0
  #change = 1
  #downSince: number | null
  #wasUp = false
  #downReason: string | null = null
  /** Null until the source is up for the first time. */
  #backfill: { end: number; movedAt: number; isRead: boolean } | null = null

  constructor(deps: IntakeDeps) {
    this.#deps = deps
    this.#downSince = deps.clock()
    const faults: readonly Fault[] = ['large', 'parts', 'topic', 'body', 'signature']
    this.#dropped = new Map(faults.map((fault) => [fault, new LogThrottle(logEveryMs, deps.clock)]))
  }

  get counts(): Readonly<{
    messages: Readonly<Record<'matched' | 'unwanted' | 'bad' | 'large', number>>
    gaps: number
  }> {
    return { messages: { ...this.#messages }, gaps: this.#gaps }
  }

  /** A counter of the source state changes that readers must be sent. */
  get change(): number {
    return this.#change
  }

  /** The source state to send to a reader that last saw change number `change`. */
  stateSince(change: number): SourceState {
    const state = this.#downSince === null ? 'up' : 'down'
    return change < this.#lastGap ? { state, gap: true } : { state }
  }

  /** How long the source has been down, in milliseconds; 0 while it is up. */
  get downMs(): number {
    return this.#downSince === null ? 0 : this.#deps.clock() - this.#downSince
  }

  /** Whether the bus has answered at any time since the start. */
  get wasUp(): boolean {
    return this.#wasUp
  }

  get downReason(): string | null {
    return this.#downReason
  }

  /** The position after which messages count as new. It is ahead of the timeline during a backfill. */
  get liveAfter(): number {
    return Math.max(this.#deps.timeline.position, this.#backfill?.end ?? 0)
  }

  /** Whether the source is still reading what its stream retained at startup. */
  get isBackfilling(): boolean {
    const backfill = this.#backfill
    return backfill !== null && !backfill.isRead && this.#deps.timeline.position < backfill.end
  }

  /** Whether a backfill is in progress and still worth waiting for. */
  get awaitsBackfill(): boolean {
    return this.isBackfilling && this.#deps.clock() - (this.#backfill?.movedAt ?? 0) < backfillIdleMs
  }

  messages(batch: readonly SourceMessage[]): void {
    if (this.#backfill) this.#backfill.movedAt = this.#deps.clock()
    const { copy, chunk } = keepTogether(batch)
    let at = 0
    for (const message of batch) {
      const { length } = message.body
      const body = copy?.subarray(at, at + length) ?? message.body
      at += length
      const topic = readTopic(message.topic)
      if (topic === null) this.dropped('topic', 1)
      else this.#take(this.#deps.timeline.append(topic, body, chunk, message))
    }
  }

  dropped(fault: Fault, count: number): void {
    this.#messages[fault === 'large' ? 'large' : 'bad'] += count
    const total = this.#dropped.get(fault)?.record(count) ?? null
    if (total !== null) this.#deps.log({ level: 'warn', event: 'topicDropped', reason: fault, count: total })
  }

  up(stream: SourceStream | null): void {
    this.#downSince = this.#downReason = null
    this.#wasUp = true
    this.#change++
    if (this.#deps.timeline.begin(stream, this.liveAfter)) this.#missing()
    if (!this.#backfill) this.#beginBackfill(stream?.end ?? 0)
    this.#deps.log({ level: 'info', event: 'topicSourceUp' })
  }

  down(reason: string): void {
    this.#downSince ??= this.#deps.clock()
    this.#downReason = reason
    this.#deps.timeline.end()
    this.#change++
    this.#deps.log({ level: 'warn', event: 'topicSourceDown', reason })
  }

  gap(): void {
    this.#deps.timeline.gap()
    // A backfill may have thousands of holes. This node did not lose them, so they should not raise an alert.
    if (this.awaitsBackfill) this.#lastGap = ++this.#change
    else this.#missing()
  }

  caughtUp(): void {
    if (this.#backfill) this.#backfill.isRead = true
  }

  trouble(endpoint: string, reason: string): void {
    if (this.#downSince !== null) this.#downReason = reason
    this.#deps.log({ level: 'warn', event: 'topicSourceTrouble', endpoint, reason })
  }

  #beginBackfill(sequence: number): void {
    const { timeline, clock, skipped } = this.#deps
    // The timeline's position is the base for the stream's sequence numbers.
    this.#backfill = { end: timeline.position + sequence, movedAt: clock(), isRead: false }
    if (sequence === 0) return
    // Readers that connected before the source was up do not get what was published while they waited.
    this.#lastGap = this.#change
    skipped(this.#backfill.end)
  }

  #missing(): void {
    this.#gaps++
    this.#lastGap = ++this.#change
    this.#deps.log({ level: 'warn', event: 'topicGap' })
  }

  /** Null is a duplicate, which was already counted. */
  #take(message: Message | null): void {
    if (!message) return
    const isGood = this.#deps.received(message)
    if (isGood === false) this.dropped(message.state === 'forged' ? 'signature' : 'body', 1)
    else this.#messages[isGood ? 'matched' : 'unwanted']++
  }
}

/**
 * Copies a batch's bodies into one buffer if they are small slices of a larger one, which they would keep
 * alive.
 */
function keepTogether(batch: readonly SourceMessage[]): { copy: Buffer | null; chunk: Chunk } {
  let bytes = 0
  let largest = 0
  for (const { body } of batch) {
    bytes += body.length
    largest = Math.max(largest, body.buffer.byteLength)
  }
  const chunk = { bytes, kept: bytes }
  if (largest <= bytes * 2) return { copy: null, chunk }
  const copy = Buffer.allocUnsafeSlow(bytes)
  let at = 0
  for (const { body } of batch) {
    copy.set(body, at)
    at += body.length
  }
  return { copy, chunk }
}
