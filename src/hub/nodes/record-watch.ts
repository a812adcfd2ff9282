import type { Millis } from '../telling.ts'
import type { Nodes } from './nodes.ts'

/** How a follower reads a room from the database, without disturbing its owner. */
export type StoredRoom<View> = {
  /** The position at which the record ends, according to a view. */
  newest: (view: View) => number
  /** Reads the view that follows `before`, without fencing anybody; null if the room does not exist. */
  read: (before: View) => Promise<View | null>
}

type RecordWatchDeps<View> = {
  name: string
  nodes: Pick<Nodes, 'claim'>
  clock: () => Millis
  replica: { readonly view: View | null }
  stored?: StoredRoom<View>
}

/** Facts are published after their commit, so the database may be ahead for this long without anything being lost. */
const inFlightMs = 500

/**
 * Compares a follower's view with where the record ends in the database. That finds what the bus has lost, at no
 * cost to a commit. A change that writes nothing to the record is found with the next one that does.
 */
export class RecordWatch<View> {
  readonly #deps: RecordWatchDeps<View>
  /** The end that the view has to reach, and when it was seen. */
  #awaited = { end: 0, at: -Infinity }
  /** Each end position is reported once: the owner does not know about a line that another program has written. */
  #reported = 0

  constructor(deps: RecordWatchDeps<View>) {
    this.#deps = deps
  }

  /**
   * Records the record's current end position, and returns whether the view still has not reached one recorded earlier.
   */
  staysBehind(end: number): boolean {
    const earlier = this.#awaited
    const at = this.#deps.clock()
    if (at - earlier.at < inFlightMs) return false
    this.#awaited = { end, at }
    if (earlier.end === this.#reported || !this.#isBehind(earlier.end)) return false
    this.#reported = earlier.end
    return true
  }

  /**
   * Reads the room if the view is behind `end`, and calls `onNewer` if the result is still newer than the view.
   * Rejects if the database fails.
   */
  async read(end: number, term: number, onNewer: (view: View) => void): Promise<void> {
    const { stored, replica, nodes, name } = this.#deps
    if (!stored || !replica.view || !this.#isBehind(end)) return
    const view = await stored.read(replica.view)
    // After a takeover the owner of `term` could answer with a snapshot that is older than what was read.
    const claim = await nodes.claim(name, false)
    if (view && claim.term === term && this.#isBehind(stored.newest(view))) onNewer(view)
  }

  #isBehind(end: number): boolean {
    const { stored, replica } = this.#deps
    return stored !== undefined && replica.view !== null && stored.newest(replica.view) < end
  }
}
