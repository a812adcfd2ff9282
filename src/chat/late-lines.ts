/**
 * Tracks lines that commit late while a client pages through history. Ids that were invisible when a page was
 * read are excluded from it, and sent when they appear.
 */
export class LateLines {
  /** Ids excluded from earlier pages and from the page being read. */
  readonly #hidden = new Set<number>()
  /** Excluded lines that appeared while the current page was being read. */
  readonly #appeared = new Map<number, string>()

  /** Records the `missing` ids, and returns those that the page after the id `behind` must exclude. */
  hide(missing: readonly number[], behind: number): number[] {
    for (const id of missing) this.#hidden.add(id)
    return Array.from(this.#hidden).filter((id) => id > behind)
  }

  /**
   * Handles a new line while the client has read up to `behind`. Returns true if it must be sent now because
   * paging has passed it; otherwise it comes with a page, or was never excluded.
   */
  appeared(id: number, json: string, behind: number): boolean {
    if (!this.#hidden.has(id)) return false
    if (id <= behind) return this.#hidden.delete(id)
    this.#appeared.set(id, json)
    return false
  }

  /** Returns the lines that appeared too late for the page ending at the id `last`, to be sent after it. */
  completed(last: number): string[] {
    const late = Array.from(this.#appeared).flatMap(([id, json]) => (id <= last ? [json] : []))
    for (const id of this.#appeared.keys()) this.#hidden.delete(id)
    for (const id of this.#hidden) if (id > last) this.#hidden.delete(id)
    this.#appeared.clear()
    return late
  }
}
