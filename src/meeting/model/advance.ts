import type { Asked } from '../voting/asked.ts'
import type { Choice } from '../assembly/data.ts'
import type { MemberId } from './member.ts'

/** The answers to one version of an item's question. `papers` are those that the item has now. */
export type Given = {
  item: number
  asked: Asked
  votes: [MemberId, Choice][]
  papers?: string[]
  isLapsed?: boolean
  /** The item's words with its clauses at the opening; null if an earlier release opened the meeting. */
  whole?: string | null
}

/** Who has a vote in advance that has not lapsed. How they voted is read when the roll is fixed, after which nobody can. */
export type StoredAdvance = { voters: MemberId[]; given: Given[] }

/** The votes in advance of a running question, in the terms of its answers. Null is one that has lapsed. */
export type HeldVotes = [MemberId, Choice | null][]

/** What has become of them at its end. `replaced` gave way to the member or their holder. */
export type Settled = {
  votes: { member: MemberId; answer: Choice }[]
  lapsed: MemberId[]
  replaced: MemberId[]
}
