import type { LogEntry } from './log.ts'

/** The latest of a group of log entries that differ only in address and request id. */
export type RecentEntry = { first: string; last: string; count: number; entry: LogEntry }

const kept = 50

/** The latest warnings and errors. Duplicates are merged, so that a flood does not evict other entries. */
export class RecentEntries {
  readonly #now: () => Date
  /** Keyed by content, most recently updated last. */
  readonly #entries = new Map<string, RecentEntry>()

  constructor(now: () => Date) {
    this.#now = now
  }

  /** Records the entry if it is a warning or an error. */
  add(entry: LogEntry): void {
    if (entry.level !== 'warn' && entry.level !== 'error') return
    const alike = JSON.stringify({ ...entry, address: undefined, request: undefined })
    const last = this.#now().toISOString()
    const before = this.#entries.get(alike)
    this.#entries.delete(alike)
    this.#entries.set(alike, { first: before?.first ?? last, last, count: (before?.count ?? 0) + 1, entry })
    const [oldest] = this.#entries.keys()
    if (this.#entries.size > kept && oldest !== undefined) this.#entries.delete(oldest)
  }

  /** The newest first. */
  list(): RecentEntry[] {
    return [...this.#entries.values()].reverse()
  }
}
