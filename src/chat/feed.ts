import type { Retry } from '../db/contention.ts'
import { Outage } from '../db/outage.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Log } from './events.ts'
import type { Fact, Line } from './rules.ts'
import { readNews, readTop, type Store } from './store.ts'

/** An open room, which receives new lines from the feed. */
export type FeedRoom = {
  onFacts: (facts: readonly Fact[]) => void
}

type FeedDeps = {
  store: Store
  retry: Retry
  clock: () => number
  log: Log
  metrics: Metrics
  rooms: () => ReadonlyMap<number, FeedRoom>
}

/**
 * How long to wait for a missing id. Ids are allocated before commit, so one may appear after a higher one,
 * or never.
 */
const missingForMs = 60_000
/** How many of the latest ids are scanned for gaps, at the start and on later reads. */
const windows = { first: 1000, later: 10_000 } as const
const retryMs = 1000

/**
 * Tails the log for all rooms, and delivers each new line to its room once. Requests that arrive during a
 * read are coalesced, so a thousand notifications cost a few queries.
 */
export class Feed {
  readonly #deps: FeedDeps
  readonly #outage: Outage
  #seen = 0
  /** Ids up to `seen` that are not visible yet, each with the time when the gap was found. */
  readonly #missing = new Map<number, number>()
  #running: Promise<void> = Promise.resolve()
  #next: Promise<void> | null = null
  #asked = false
  #heard: number[] = []
  #retry: NodeJS.Timeout | null = null
  #closed = false

  constructor(deps: FeedDeps) {
    this.#deps = deps
    this.#outage = new Outage({ ...deps, door: 'chat' })
  }

  /** All lines up to this id, except the missing ones, have been delivered to the open rooms. */
  get seen(): number {
    return this.#seen
  }

  /** Whether the last read failed. The log is not read while no room is open. */
  get failing(): boolean {
    return this.#outage.failures > 0 && this.#deps.rooms().size > 0
  }

  /** The missing ids above `after` and up to `upTo`. They are delivered if they appear. */
  missing(after: number, upTo: number): number[] {
    return Array.from(this.#missing.keys()).filter((id) => id > after && id <= upTo)
  }

  /** Call this before joining a client that has all lines up to the id `after`. */
  async prepare(after: number): Promise<void> {
    if (this.#deps.rooms().size === 0) {
      // Wait for any read in progress, which would overwrite the new position.
      const begun = this.#running.then(() => this.#begin())
      this.#running = begun.catch(() => undefined)
      await begun
    }
    // The client may have received lines from another process that this one has not read yet.
    if (after > this.#seen || this.missing(0, after).length > 0) await this.look()
  }

  /** Resolves when everything now in the log has been delivered. Rejects if the read fails. */
  look(): Promise<void> {
    this.#asked = true
    return this.#schedule()
  }

  /** Handles the notification of a line, which may already be delivered. `id` is null if unknown. */
  heard(id: number | null): void {
    if (this.#deps.rooms().size === 0) return
    if (id === null) return this.lookSoon(true)
    if (!this.#isNews(id)) return
    this.#heard.push(id)
    this.lookSoon()
  }

  /** Schedules a read without waiting for it. `isAsked` forces it even if no new line was notified. */
  lookSoon(isAsked = false): void {
    this.#asked ||= isAsked
    // Each failure has been logged, and is followed by another try.
    this.#schedule().catch(() => undefined)
  }

  close(): void {
    this.#closed = true
    if (this.#retry) clearTimeout(this.#retry)
  }

  #isNews(id: number): boolean {
    return id > this.#seen || this.#missing.has(id)
  }

  #schedule(): Promise<void> {
    const run = async (): Promise<void> => {
      this.#next = null
      // Skip the read if the previous one already covered the notified ids.
      const isNeeded = this.#asked || this.#heard.some((id) => this.#isNews(id))
      this.#asked = false
      this.#heard = []
      if (isNeeded) await this.#look()
    }
    this.#next ??= this.#running.then(() => {
      const running = run()
      this.#running = running.catch(() => undefined)
      return running
    })
    return this.#next
  }

  async #begin(): Promise<void> {
    const { top, gaps } = await this.#deps.retry(() => readTop(this.#deps.store, 0, windows.first))
    this.#missing.clear()
    this.#seen = top
    this.#miss(gaps)
  }

  async #look(): Promise<void> {
    const { store, retry, rooms } = this.#deps
    if (this.#closed || rooms().size === 0) return
    const now = this.#deps.clock()
    for (const [id, since] of this.#missing) if (now - since > missingForMs) this.#missing.delete(id)
    const asked = new Set(rooms().keys())
    const seen = this.#seen
    try {
      const missing = Array.from(this.#missing.keys())
      const wanted = { seen, missing, rooms: Array.from(asked), window: windows.later }
      const news = await retry(() => readNews(store, wanted))
      if (this.#closed) return
      this.#seen = news.top
      this.#miss(news.gaps)
      for (const { id } of news.lines) this.#missing.delete(id)
      const told = new Map<number, Line[]>()
      for (const line of news.lines) {
        const others = told.get(line.room)
        if (others) others.push(line)
        else told.set(line.room, [line])
      }
      for (const [id, room] of rooms()) {
        const facts: Fact[] = []
        const lines = told.get(id)
        if (lines) facts.push({ type: 'said', lines, seen: news.top })
        // Rooms opened in the meantime were not part of the query.
        const isMissed = news.top !== seen && (news.full || !asked.has(id))
        if (isMissed) facts.push({ type: 'missed', after: seen, seen: news.top })
        if (facts.length > 0) room.onFacts(facts)
      }
      this.#outage.answered()
    } catch (error) {
      this.#outage.failed(error)
      if (this.#retry) clearTimeout(this.#retry)
      if (!this.#closed) this.#retry = setTimeout(() => this.lookSoon(true), retryMs)
      throw error
    }
  }

  #miss(ids: readonly number[]): void {
    const now = this.#deps.clock()
    for (const id of ids) this.#missing.set(id, now)
  }
}
