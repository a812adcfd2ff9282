// What all voting methods share. Whether votes are named, hidden or secret is how papers get here: no method knows it.
import type { Basis, Decided, Fared, Majority, Measure, Ties } from './majority.ts'
import type { RankedCount, RankedTerms } from './ranked.ts'
import type { Decimal } from './shares.ts'

/** The index of an answer, null for a blank paper, or in an election a number for each name. */
export type Paper = number | null | readonly number[]

/** A paper, and the number of votes that it carries. */
export type Weighted<One = Paper> = Readonly<{ paper: One; weight: bigint }>

/** What is on a paper. `answers` is how many answers or names it has. */
export type Layout = Readonly<{ answers: number; seats: number }>

/** What decides a question. */
export type Terms = Layout &
  Pick<RankedTerms, 'unranked' | 'lots' | 'reopen' | 'withdrawn' | 'seated'> &
  Readonly<{
    /** Null if the most votes are enough. */
    majority: Majority | null
    /** What an election without a majority counts, by default heads. */
    by?: Measure | undefined
    /** Whether a run-off is between all but the last, and not between the best two. */
    dropsLast?: boolean
    /** What each answer of a motion means. */
    roles?: readonly ('yes' | 'no' | 'abstain')[] | null
    ties?: Ties
  }>

/** Why a paper cannot be cast: it has too `many` marks, `equal` ranks, a `gap` in them, too `few`, or another `form`. */
export type Fault = 'form' | 'many' | 'equal' | 'gap' | 'few'

/** The votes for and against each answer, and the votes of all papers and of the blank ones. */
export type Sums = { yes: bigint[]; no: bigint[]; papers: bigint; blank: bigint }

/** Ranked papers, equal ones together. `times` is their number, or as a text their shares. */
export type Piles = { ranks: number[]; times: number | Decimal }[]

/** The result of an election; candidates are given by their indexes. */
export type Elected = {
  /** The elected candidates, most votes first. */
  elected: number[]
  /** The candidates elected by lot. */
  drawn: number[]
  /** The run-off candidates: those tied for the last seat, or the leaders if none has enough votes. */
  runOff: number[]
  /** Each candidate's votes for and against, base and required number; null if they are withheld. */
  counts: ({ yes: number; no: number; of: number; needed: number } | null)[]
  /** Set if the votes for re-opening the nominations have kept a seat empty. */
  reopened?: true
  /** The candidates whose counts the rules withhold. It is omitted if there are none. */
  withheld?: number[]
  /** The count of a ranked method. `runOff` then has those of its tie, and `counts` the first preferences. */
  ranked?: RankedCount
  /** The papers of a ranked count, for its lots and its BLT file. They are stored, and left out of results. */
  piles?: Piles
}

export type Decision = Decided & {
  yes: number
  no: number
  abstain: number
  winner: number | null
  election?: Elected
  /** In an election by marks: how each name has fared at the thresholds. */
  byName?: Fared[][]
}

export type Method<One extends Paper = Paper, Count extends Sums = Sums> = Readonly<{
  /** Checks a paper as it came from the wire, the urn or a file. */
  read(layout: Layout, input: unknown): { paper: One } | { fault: Fault }
  count(layout: Layout, papers: readonly Weighted<One>[]): Count
  /** `counts` has the count of the same papers in each measure. The decision's own numbers are heads. */
  decide(terms: Terms, counts: Readonly<Record<Measure, Count & Basis>>): Decision
}>

/** Adds papers up. A mark of 1, like a first preference, is a vote for its name, and -1 is one against it. */
export function addUp({ answers }: Layout, papers: readonly Weighted[]): Sums {
  const zeros = (): bigint[] => Array.from({ length: answers }, () => 0n)
  const sums = { yes: zeros(), no: zeros(), papers: 0n, blank: 0n }
  for (const { paper, weight: votes } of papers) {
    sums.papers += votes
    if (typeof paper === 'number') {
      if (paper in sums.yes) sums.yes[paper]! += votes
    } else if (!paper?.some((mark) => mark !== 0)) sums.blank += votes
    else
      for (let name = 0; name < answers; name++) {
        if (paper[name] === 1) sums.yes[name]! += votes
        if (paper[name] === -1) sums.no[name]! += votes
      }
  }
  return sums
}

/** Whether the input has a whole number for each name. */
export const isForEachName = ({ answers }: Layout, input: unknown): input is number[] =>
  Array.isArray(input) && input.length === answers && input.every(Number.isInteger)

/** An election in the form common to all decisions. `yes` counts the papers with a name. */
export const asDecision = (
  { seats }: Layout,
  { papers, blank }: Sums,
  { tied, ...election }: Elected & { tied: boolean },
): Decision => ({
  carried: election.elected.length === seats,
  tied,
  yes: Number(papers - blank),
  no: 0,
  abstain: 0,
  of: Number(papers),
  // The required number can differ per candidate.
  needed: 0,
  minimum: null,
  thresholds: [],
  winner: null,
  election,
})
