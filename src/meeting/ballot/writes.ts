import type { MemberId } from '../rules/member.ts'
import type { Countersigned } from './countersign.ts'
import type { Checked } from './rules.ts'
import type { Paper, Teller } from './state.ts'

/** A ballot paper that is given out once it is signed. */
export type BlindedPaper = Omit<Paper, 'signed'>

/** The changes to store for a secret vote. */
export type BallotWrite = {
  poll: number
  /** Papers are never combined with other changes in one write. */
  papers?: readonly BlindedPaper[]
  /** The signatures of the teller at index `place`. */
  countersigned?: { place: number; papers: readonly Countersigned[] }
  /** Opens the urn for this many minutes. */
  urnMinutes?: number
  put?: readonly Checked[]
  teller?: Teller
  /** Closes the urn, which then waits this many minutes for a key. */
  keyMinutes?: number
  /** The private key of the teller who opened the urn. */
  opened?: { member: MemberId; opens: string }
}
