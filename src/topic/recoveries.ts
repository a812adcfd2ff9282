import { LRUCache } from 'lru-cache'
import type { Grant } from './grants.ts'
import { matcherOf, PatternIndex } from './index.ts'
import { type BodyOptions, joinFrames, type Message, readBody } from './message.ts'
import type { Reader, Recovery } from './reader.ts'
import type { Ring, TopicFilter } from './ring.ts'
import { Scheduler } from './scheduler.ts'

export type RecoveryDeps = {
  ring: Ring
  bodies: BodyOptions
  cursorAt: (message: Message) => string
  write: (reader: Reader, frames: Buffer, count: number) => void
  clock: () => number
  /** The reader has caught up and returns to live delivery. */
  caughtUp: (reader: Reader) => void
  /** The reader has stalled, or its messages were evicted. It must reconnect. */
  tooSlow: (reader: Reader) => void
  onError: (error: unknown) => void
}

const sliceMs = 4
/** The limits of one step: bytes sent, and messages scanned. */
const step = { maxBytes: 256 * 1024, maxLooked: 500 }
/** About 16 MB. */
const maxPages = 64
/** How long a recovering reader may make no progress. */
const timeoutMs = 60_000

/** Replays messages from the ring to lagging readers, each at its own pace, within a shared time slice. */
export class Recoveries {
  readonly #deps: RecoveryDeps
  readonly #slices: Scheduler
  readonly #pages = new LRUCache<string, Page>({ max: maxPages })

  constructor(deps: RecoveryDeps) {
    this.#deps = deps
    this.#slices = new Scheduler(sliceMs, deps.onError)
  }

  /** Schedules other incremental work in the same time slice. */
  add(work: Iterator<unknown>): void {
    this.#slices.add(work)
  }

  /** Starts replaying the messages after the reader's `upTo`. */
  begin(reader: Reader, recovery: Omit<Recovery, 'movedAt' | 'waiting'>): void {
    const { waiting = [] } = reader.recovery ?? {}
    reader.recovery = { ...recovery, movedAt: this.#deps.clock(), waiting }
    this.#slices.add(this.#follow(reader))
  }

  /** Disconnects stalled readers. */
  sweep(readers: Iterable<Reader>): void {
    const oldest = this.#deps.clock() - timeoutMs
    for (const reader of readers)
      if (reader.recovery && reader.recovery.movedAt < oldest) this.#deps.tooSlow(reader)
  }

  close(): void {
    this.#slices.close()
  }

  *#follow(reader: Reader): Generator<undefined> {
    const { caughtUp, tooSlow, onError } = this.#deps
    let part = partOf(reader)
    while (reader.open && reader.recovery) {
      if (reader.outlet.unsentBytes >= step.maxBytes) {
        reader.outlet.drained().then(() => this.#slices.add(this.#follow(reader)), onError)
        return
      }
      if (part.audience !== reader.audience || reader.upTo >= part.end) part = partOf(reader)
      const isThere = yield* this.#isThere(reader, part)
      // The reader may have left or changed its subscriptions meanwhile.
      if (!reader.open || part.audience !== reader.audience) continue
      if (!isThere) return tooSlow(reader)
      if (this.#give(reader, part)) return caughtUp(reader)
      yield
    }
  }

  /** Whether the ring still has every message promised to the reader. */
  *#isThere({ upTo, recovery }: Reader, { wants }: Part): Generator<undefined, boolean> {
    return !(yield* this.#deps.ring.isLacking(Math.max(upTo, recovery?.lost ?? 0), wants))
  }

  /** Sends a reader its next page. Returns whether it has caught up. */
  #give(reader: Reader, part: Part): boolean {
    const { ring, write, clock } = this.#deps
    if (!reader.recovery) return false
    reader.recovery.movedAt = clock()
    const { frames, count, upTo } = this.#page(reader, part)
    reader.upTo = upTo
    if (count > 0) write(reader, frames, count)
    return part.end === Infinity && upTo >= (ring.newest?.position ?? 0)
  }

  /** Pages are cached, because readers that reconnect together need the same ones. */
  #page(reader: Reader, part: Part): Page {
    if (part.end < Infinity) return this.#read(reader, part)
    const key = `${reader.wire} ${part.audience?.key} ${reader.upTo}`
    const known = this.#pages.get(key)
    if (known) return known
    const page = this.#read(reader, part)
    // Do not cache a page without progress: more messages will arrive.
    if (page.upTo > reader.upTo) this.#pages.set(key, page)
    return page
  }

  #read({ upTo: from, wire }: Reader, { wants, hadAfter, end }: Part): Page {
    const { ring, bodies, cursorAt } = this.#deps
    const { messages, upTo, isAll } = ring.read(from, wants, { ...step, end })
    const told = messages.filter(
      (message) => message.position <= hadAfter(message.topic) && readBody(message, bodies),
    )
    const frames = joinFrames(told, wire, cursorAt)
    return { frames, count: told.length, upTo: isAll && end < Infinity ? end : upTo }
  }
}

/** A range of messages, encoded in one wire format. */
type Page = Readonly<{ frames: Buffer; count: number; upTo: number }>

/**
 * One phase of a recovery, up to position `end`. `hadAfter` gives the position after which the reader already
 * received a topic, or Infinity.
 */
type Part = {
  audience: Reader['audience']
  wants: TopicFilter
  hadAfter: (topic: string) => number
  end: number
}

function partOf({ audience, recovery, upTo }: Reader): Part {
  const { until = 0, fresh = [], old = [] } = recovery ?? {}
  if (upTo < until) return { audience, wants: matcherOf(fresh), hadAfter: beginningsOf(old), end: until }
  return {
    audience,
    wants: matcherOf(audience?.patterns ?? []),
    hadAfter: () => Infinity,
    end: Infinity,
  }
}

/** Builds `hadAfter` for these grants. It uses an index, because it is called for thousands of messages. */
function beginningsOf(grants: readonly Grant[]): (topic: string) => number {
  const index = new PatternIndex<number>()
  for (const { pattern, since } of grants) index.set(pattern, Math.min(since, index.get(pattern) ?? Infinity))
  return (topic) => {
    let first = Infinity
    index.match(topic, (since) => {
      first = Math.min(first, since)
    })
    return first
  }
}
