import type { Millis } from '../telling.ts'
import type { Owner } from './owner.ts'

/**
 * As far as we know, another node has owned the room from the time `since`. `seq` is the last batch applied to the
 * view; it is null while we wait for the snapshot requested at `askedAt`.
 */
export type Following = {
  type: 'following'
  owner: number
  term: number
  since: Millis
  seq: number | null
  askedAt: Millis
  /**
   * Increases when the view is read from the database. A snapshot requested with a lower mark may be older than that.
   */
  mark: number
}

/** A node's role in a shared room. */
export type Role<View, Job extends object, Fact, Answer> =
  | { type: 'finding' }
  | { type: 'owning'; owner: Owner<View, Job, Fact, Answer> }
  | Following
