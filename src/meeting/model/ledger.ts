import type { MemberId } from './member.ts'
import type { Choice } from '../assembly/data.ts'

/** How a vote is cast: over the member's connection, anonymously into the box of a secret vote, in the hall, or before the meeting. */
export type Channel = 'online' | 'box' | 'hall' | 'advance'

/** One vote in a question. Its choice is here only if it is cast by name: secret choices stay in the box. */
export type Entry = {
  /** In millionths of a share. */
  readonly weight: bigint
  /** `drawn`: the paper of a secret vote is given out. Nobody knows when that is cast. */
  state: 'open' | 'drawn' | 'cast'
  /** Both are null until the vote is bound, and again if a mistaken check-in had bound it. If all vote in the hall, `by` stays null. */
  channel: Channel | null
  by: MemberId | null
  choice: Choice | null
  /** Whether the member has been there themselves during the question. */
  wasPresent: boolean
}

/** Every vote of a question. Only `voting/ledger.ts` changes it, and keeps the other fields in step with `entries`. */
export type Ledger = {
  /** By the member whose vote it is, in the order in which they got it. */
  entries: Map<MemberId, Entry>
  /** The members whose votes are cast by name, in that order. */
  cast: MemberId[]
  /** The members whose votes are bound to each person. A scan for each frame would grow with the square of the members. */
  bound: Map<MemberId, MemberId[]>
  inHall: number
  /** The votes in advance. They become entries only when the question is counted, so nothing can show them earlier. */
  held: ReadonlyMap<MemberId, Choice | null>
}
