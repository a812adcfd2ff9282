import { setTimeout as wait } from 'node:timers/promises'
import { stackOf } from '../edge/log/log.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import { type Audience, Audiences } from './audience.ts'
import { Delivery } from './delivery.ts'
import type { Log } from './events.ts'
import { type Grant, grant, regrant, patternsOf, revoke } from './grants.ts'
import { matcherOf } from './index.ts'
import { Intake } from './intake.ts'
import { type BodyOptions, type Message, readBody } from './message.ts'
import { contains, narrow, type Pattern } from './pattern.ts'
import { closeCodes, sourceFrame, tickFrame } from './protocol.ts'
import type { Reader, SourceState, Subscribed, Topics, TopicStats, Wire } from './reader.ts'
import { Recoveries } from './recoveries.ts'
import { NotPublished, type Source } from './source.ts'
import { Timeline } from './timeline.ts'

export type TopicHubDeps = {
  source: Source
  bodies: BodyOptions
  /** Messages retained per topic, however busy other topics are. */
  keep: number
  /** The memory limit for all retained messages. */
  maxBytes: number
  /** This process's unique id, across nodes and restarts. */
  process: string
  /** The idle time after which a reader gets a tick, in milliseconds. */
  tickMs: Readonly<Record<Exclude<Wire, 'old'>, number>>
  clock: () => number
  log: Log
  metrics: Metrics
}

const sweepMs = 1000
const drainEveryMs = 20
/** The budget for unsent bytes across all readers. */
const maxUnsent = 256 * 1024 * 1024
/** Limit of one reader's unsent bytes, and of one write to it: above 1 MiB its connection would be cut. */
const maxUnsentOfOne = 512 * 1024
const minUnsentOfOne = 32 * 1024
/** Above this many queued bytes, reading from the bus is paused. */
const maxWaiting = 16 * 1024 * 1024
/** Limit of commands queued while a reader catches up. */
const maxCommands = 1000

/** The recovery of a reader that simply fell behind: no new patterns, and no announced gap. */
const allThatComes = { until: 0, fresh: [], old: [], lost: 0 }

/** Delivers a bus's messages to subscribers. */
export class TopicHub implements Topics {
  readonly #deps: TopicHubDeps
  readonly #readers = new Set<Reader>()
  readonly #audiences = new Audiences<Reader>()
  readonly #timeline: Timeline
  readonly #delivery: Delivery
  readonly #recoveries: Recoveries
  readonly #intake: Intake
  readonly #deliveries = { old: 0, v1: 0, sse: 0 }
  readonly #replays = { exact: 0, overlap: 0, gap: 0 }
  readonly #published = { done: 0, failed: 0 }
  readonly #timer: NodeJS.Timeout
  #isPaused = false
  #isTelling = false

  constructor(deps: TopicHubDeps) {
    this.#deps = deps
    const { bodies, clock, log, metrics } = deps
    const onError = (error: unknown): void =>
      log({ level: 'error', event: 'unexpected', where: 'topics', error: stackOf(error) })
    this.#timeline = new Timeline({ ...deps, ...bodies, now: Date.now })
    const { ring, cursorAt } = this.#timeline
    const write = (reader: Reader, frames: Buffer, count: number): void =>
      this.#write(reader, [frames], count)
    this.#recoveries = new Recoveries({
      ring,
      bodies,
      cursorAt,
      write,
      clock,
      caughtUp: (reader) => this.#caughtUp(reader),
      tooSlow: (reader) => this.#cut(reader),
      onError,
    })
    this.#delivery = new Delivery({
      clock,
      cursorAt,
      write,
      isBehind: ({ outlet }, bytes) => bytes > maxUnsentOfOne || outlet.unsentBytes > this.#maxUnsent,
      fallBehind: (reader) => this.#recoveries.begin(reader, allThatComes),
      flushed: (ms, deliveries) => {
        metrics.fannedOut(ms, deliveries)
        this.#regulate()
      },
      onError,
    })
    this.#intake = new Intake({
      timeline: this.#timeline,
      clock,
      log,
      received: (message) => this.#received(message),
      skipped: (position) => {
        for (const reader of this.#readers) reader.upTo = position
      },
    })
    this.#timer = setInterval(() => this.#sweep(), sweepMs)
    deps.source.start(this.#intake)
  }

  /** The backlog in bytes above which a reader is removed from live delivery. */
  get #maxUnsent(): number {
    return Math.min(maxUnsentOfOne, Math.max(minUnsentOfOne, maxUnsent / this.#readers.size))
  }

  get cursor(): string {
    return this.#timeline.cursor
  }

  get source(): SourceState {
    return this.#intake.stateSince(this.#intake.change)
  }

  get downMs(): number {
    return this.#intake.downMs
  }

  get wasUp(): boolean {
    return this.#intake.wasUp
  }

  /** Why the source is down; null while it is up, or has not failed yet. */
  get downReason(): string | null {
    return this.#intake.downReason
  }

  get awaitsBackfill(): boolean {
    return this.#intake.awaitsBackfill
  }

  join(reader: Reader): void {
    reader.sourceChange = this.#intake.change
    reader.upTo = this.#intake.liveAfter
    reader.writtenAt = this.#deps.clock()
    this.#readers.add(reader)
  }

  leave(reader: Reader): void {
    reader.open = false
    this.#readers.delete(reader)
    this.#become(reader, [])
  }

  subscribe(
    reader: Reader,
    requests: readonly Pattern[],
    after: string | null,
    answer: (subscribed: Subscribed) => void,
  ): void {
    if (!this.#isCaughtUp(reader, () => this.subscribe(reader, requests, after, answer))) return
    if (after !== null) return this.#resume(reader, requests, after, answer)
    const { grants, refused } = this.#grant(reader, requests, reader.upTo)
    answer({ patterns: patternsOf(grants), refused, replay: 'live' })
    this.#become(reader, grants)
  }

  unsubscribe(
    reader: Reader,
    requests: readonly Pattern[],
    answer: (left: readonly Pattern[]) => void,
  ): void {
    if (!this.#isCaughtUp(reader, () => this.unsubscribe(reader, requests, answer))) return
    this.#become(reader, revoke(reader.grants, requests))
    answer(patternsOf(reader.grants))
  }

  settle(reader: Reader): void {
    this.#delivery.settle(reader)
  }

  permit(reader: Reader, allowed: readonly Pattern[] | null): readonly Pattern[] {
    this.#delivery.settle(reader)
    reader.allowed = allowed
    const { recovery } = reader
    const now = recovery ? this.#timeline.position : reader.upTo
    this.#become(reader, regrant(reader.grants, allowed, now))
    const patterns = patternsOf(reader.grants)
    if (recovery && allowed) recovery.fresh = recovery.fresh.flatMap((pattern) => narrow(pattern, patterns))
    return patterns
  }

  async publish(topic: string, body: string): Promise<void> {
    const { source, bodies } = this.#deps
    // A text from the bus is delivered as a string, so a string goes to the bus as its text.
    const isText = bodies.body === 'text' && body.startsWith('"')
    try {
      if (!source.publish) throw new NotPublished('Nothing can be published to this bus', false)
      await source.publish(topic, Buffer.from(isText ? (JSON.parse(body) as string) : body))
      this.#published.done++
    } catch (error) {
      this.#published.failed++
      throw error
    }
  }

  stats(): TopicStats {
    const { ring } = this.#timeline
    const readers = { old: 0, v1: 0, sse: 0 }
    for (const { wire } of this.#readers) readers[wire]++
    return {
      ...this.#intake.counts,
      deliveries: { ...this.#deliveries },
      readers,
      replays: { ...this.#replays },
      published: { ...this.#published },
      source: this.#deps.source.connections(),
      patterns: this.#audiences.patterns,
      audiences: this.#audiences.size,
      ring: { messages: ring.size, bytes: ring.bytes },
    }
  }

  /** Flushes and closes all connections, spread over `spreadMs`. */
  async drain(spreadMs: number): Promise<void> {
    const readers = Array.from(this.#readers)
    const batchSize = Math.ceil((readers.length * drainEveryMs) / Math.max(drainEveryMs, spreadMs))
    for (let at = 0; at < readers.length; at += batchSize) {
      for (const reader of readers.slice(at, at + batchSize)) {
        this.#delivery.settle(reader)
        reader.outlet.end(reader.wire === 'v1' ? closeCodes.stopping : null)
      }
      if (at + batchSize < readers.length) await wait(drainEveryMs)
    }
  }

  async close(): Promise<void> {
    clearInterval(this.#timer)
    this.#delivery.close()
    this.#recoveries.close()
    for (const { outlet } of this.#readers) outlet.end(null)
    await this.#deps.source.stop()
  }

  /** Queues a message. Returns null if nobody subscribes to it, otherwise whether its body is valid. */
  #received(message: Message): boolean | null {
    const audiences: Audience<Reader>[] = []
    this.#audiences.match(message.topic, (audience) => audiences.push(audience))
    if (audiences.length === 0) return null
    if (!readBody(message, this.#deps.bodies)) return false
    for (const audience of audiences) this.#delivery.push(audience, message)
    this.#regulate()
    return true
  }

  /** Applies backpressure: pauses the bus while too much is queued. */
  #regulate(): void {
    const { waitingBytes } = this.#delivery
    const isPaused = waitingBytes > (this.#isPaused ? maxWaiting / 2 : maxWaiting)
    if (isPaused === this.#isPaused) return
    this.#isPaused = isPaused
    this.#timeline.isPaused = isPaused
    if (isPaused) this.#deps.source.pause()
    else this.#deps.source.resume()
  }

  /**
   * Whether the reader is live, so that its subscriptions can change. If not, `command` is queued until it
   * is.
   */
  #isCaughtUp(reader: Reader, command: () => void): boolean {
    if (!reader.open) return false
    this.#delivery.settle(reader)
    const { recovery } = reader
    if (!recovery) {
      // After the flush, the reader has every matching message so far.
      reader.upTo = Math.max(reader.upTo, this.#timeline.position)
      return true
    }
    if (recovery.waiting.push(command) > maxCommands) this.#cut(reader)
    return false
  }

  #caughtUp(reader: Reader): void {
    const { waiting = [] } = reader.recovery ?? {}
    reader.recovery = null
    reader.audience?.members.add(reader)
    for (const command of waiting) command()
  }

  #grant(reader: Reader, requests: readonly Pattern[], since: number): ReturnType<typeof grant> {
    const hasRoomFor = (pattern: Pattern): boolean => this.#audiences.hasRoomFor(pattern)
    return grant(reader.grants, requests, { allowed: reader.allowed, since, hasRoomFor })
  }

  /** Replaces the reader's grants and moves it to the matching audience. */
  #become(reader: Reader, grants: readonly Grant[]): void {
    const { audience: old } = reader
    const patterns = patternsOf(grants)
    reader.grants = grants
    reader.audience = patterns.length > 0 ? this.#audiences.join(patterns) : null
    old?.members.delete(reader)
    if (old) this.#audiences.leave(old)
    if (!reader.recovery) reader.audience?.members.add(reader)
  }

  /** Schedules a resume from a cursor. It is time-sliced, because searching the ring is slow. */
  #resume(
    reader: Reader,
    requests: readonly Pattern[],
    after: string,
    answer: (subscribed: Subscribed) => void,
  ): void {
    reader.recovery = { ...allThatComes, movedAt: this.#deps.clock(), waiting: [] }
    reader.audience?.members.delete(reader)
    this.#recoveries.add(this.#begin(reader, requests, after, answer))
  }

  *#begin(
    reader: Reader,
    requests: readonly Pattern[],
    after: string,
    answer: (subscribed: Subscribed) => void,
  ): Generator<undefined, void> {
    if (!reader.open) return
    const asked = new Set(requests)
    const freshOf = (grants: readonly Grant[]): readonly Pattern[] =>
      patternsOf(grants.filter(({ requested }) => asked.has(requested)))
    const wanted = matcherOf(freshOf(this.#grant(reader, requests, reader.upTo).grants))
    const placed = yield* this.#timeline.place(after, wanted)
    // The reader may have left or changed its token meanwhile.
    if (!reader.open) return
    const { upTo, grants: old } = reader
    const { from } = placed
    // A reader with other subscriptions is already positioned past the part of the backfill that has yet to arrive.
    const replay = old.length > 0 && this.#intake.isBackfilling ? 'gap' : placed.replay
    const { grants, refused } = this.#grant(reader, requests, from ?? upTo)
    const fresh = freshOf(grants)
    this.#replays[replay]++
    answer({ patterns: patternsOf(grants), refused, replay })
    this.#become(reader, grants)
    const lost = replay === 'gap' ? this.#timeline.position : 0
    if (from !== null && old.length === 0) reader.upTo = from
    const lacking = from === null || old.length === 0 ? [] : lackingOf(fresh, old, from)
    if (from === null || from >= upTo || lacking.length === 0)
      return this.#recoveries.begin(reader, { ...allThatComes, lost })
    reader.upTo = from
    this.#recoveries.begin(reader, { until: upTo, fresh: lacking, old, lost })
  }

  #write(reader: Reader, frames: readonly Buffer[], count: number): void {
    const { wire, outlet, sourceChange } = reader
    const { change } = this.#intake
    reader.writtenAt = this.#deps.clock()
    this.#deliveries[wire] += count
    if (wire === 'old' || sourceChange === change) return outlet.write(frames)
    // The source's state goes before later messages: a reader that gets only those must know of it.
    reader.sourceChange = change
    outlet.write([sourceFrame(wire, this.#intake.stateSince(sourceChange)), ...frames])
  }

  #cut(reader: Reader): void {
    if (!reader.open) return
    reader.open = false
    const { remote, request } = reader.outlet
    this.#deps.log({ level: 'warn', event: 'slowReader', address: remote, request })
    reader.outlet.destroy()
  }

  #sweep(): void {
    this.#recoveries.sweep(this.#readers)
    if (this.#isTelling) return
    this.#isTelling = true
    this.#recoveries.add(this.#tell())
  }

  /** Sends source state changes to readers, and a tick with the cursor to idle ones. */
  *#tell(): Generator<undefined> {
    const { clock, tickMs } = this.#deps
    for (const reader of this.#readers) {
      const { wire, recovery } = reader
      if (wire === 'old' || recovery) continue
      const isDue = clock() - reader.writtenAt >= tickMs[wire]
      if (!isDue && reader.sourceChange === this.#intake.change) continue
      this.#delivery.settle(reader)
      // The flush found the reader behind: a tick would move its cursor past messages that it lacks.
      if (reader.recovery) continue
      this.#write(reader, isDue ? [tickFrame(wire, this.#timeline.cursor)] : [], 0)
      yield
    }
    this.#isTelling = false
  }
}

/** The patterns for which a reader with the grants `old` lacks messages after a position. */
const lackingOf = (patterns: readonly Pattern[], old: readonly Grant[], after: number): Pattern[] =>
  patterns.filter((wanted) => !old.some(({ pattern, since }) => since <= after && contains(pattern, wanted)))
