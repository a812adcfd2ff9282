// What stands, as it is sent to clients and sealed with the minutes. Pages import these types.

import type { Purpose } from '../../../voting/words.ts'

export const relations = ['clause', 'rival', 'independent'] as const

/** What a sub-item is to the item above it. */
export type Relation = (typeof relations)[number]

/**
 * What has become of the motion that a clause is part of. `included`: the motion was carried, and its words are what was
 * resolved. In no case is the clause resolved by itself.
 */
export type WholeFate = 'included' | 'failed' | 'undecided'

/** What the minutes note of a vote that stands. Only `countStopped` arises for a question with a purpose. */
export type Departure = 'byMostVotes' | 'countStopped' | 'wordsUnknown'

/** What has become of a vote that was counted or declared, and not annulled. Votes are named by their polls' ids. */
export type VoteStanding = {
  poll: number
  purpose: Purpose | 'election'
  /** The items that it has decided on. A side question has none. */
  items: number[]
  /** The vote that stands in its place. That is an earlier one if this one had no quorum. */
  replacedBy?: number
  /** The same for each of its items, where one of the two votes took several. */
  replacedItems?: { item: number; by: number }[]
  /** Set for a clause. */
  whole?: WholeFate
  departures?: Departure[]
}

/** `undecided` are the items whose vote was stopped, or of which only clauses were put. */
export type Standings = { votes: VoteStanding[]; undecided: number[] }

/** The paragraphs `from` to `to`, by their numbers. For new ones `to` is the paragraph before them, and `from` the next. */
export type Place = Readonly<{ kind: 'one' | 'several' | 'after' | 'first'; from: string; to: string }>
