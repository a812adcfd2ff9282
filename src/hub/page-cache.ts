import { LRUCache } from 'lru-cache'
import { servedMs } from './tail.ts'

/** A part of a room's record, as one frame: all lines from its start up to the one with id `last`. */
export type Page = {
  frame: Buffer
  last: number
  /** Whether the page is complete, so that later lines do not change it. */
  full: boolean
}

const maxCachedBytes = 32 * 1024 * 1024

/**
 * Caches pages of all rooms' records for concurrent readers, bounded in bytes. `clock`: monotonic milliseconds; null if
 * pages never change and need not expire.
 */
export class PageCache {
  readonly #pages: LRUCache<string, Page, () => Promise<Page>>

  constructor(clock: (() => number) | null) {
    this.#pages = new LRUCache({
      maxSize: maxCachedBytes,
      // A page that can still grow is reported as oversized, so that it is not cached.
      sizeCalculation: ({ frame, full }) => (full ? frame.length : maxCachedBytes + 1),
      // A caller still gets a page that is evicted while it loads.
      ignoreFetchAbort: true,
      async fetchMethod(_key, _old, { options, context: read }) {
        if (!clock) return await read()
        const begun = clock()
        const page = await read()
        options.ttl = Math.max(1, Math.round(servedMs - (clock() - begun)))
        return page
      },
      ...(clock && { ttl: servedMs, ttlAutopurge: true, ttlResolution: 0, perf: { now: clock } }),
    })
  }

  /** Total size of the cached pages. */
  get bytes(): number {
    return this.#pages.calculatedSize
  }

  /**
   * Returns the page for `key`, from memory or from `read`. Concurrent callers share one read. If it rejects they all
   * do, and the next caller reads again.
   */
  get(key: string, read: () => Promise<Page>): Promise<Page> {
    return this.#pages.forceFetch(key, { context: read })
  }
}
