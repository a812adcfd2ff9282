// What `plenum.v1` clients are told about shares (docs/clients/shares-protocol.md).

import type { Bound, Decimal } from '../../counting/shares.ts'
import type { Fraction, Majority } from '../assembly/rules.ts'

export type { Bound, Decimal }

/** The shares of those whom a census counts. */
export type CensusShares = {
  entitled: Decimal
  present: Decimal
  represented: Decimal
  /** Set if the quorum counts shares. */
  quorum?: Bound
  /** Set in a question's census if members with shares may not vote on it. */
  barred?: Decimal
}

/** A vote in shares. The answers, `blank` and `notVoted` add up to `electors`. */
export type SharesCast = {
  tally: Decimal[]
  /** The two parts of `tally`, if votes were counted in the hall. */
  parts?: { online: Decimal[]; paper: Decimal[] }
  blank: Decimal
  /** It includes the shares of void ballots. */
  notVoted: Decimal
  electors: Decimal
  /** All on the roll who may vote on the question. */
  entitled: Decimal
}

/** How a question has fared at one threshold. `yes`, `of` and `limit` are heads or shares, as `by` says. */
export type ThresholdResult = Bound & {
  by: 'heads' | 'shares'
  base: Majority['base']
  need: Fraction
  atLeast: boolean
  yes: Decimal
  of: Decimal
  met: boolean
}
