// What the methods for ranked papers share. Candidates are numbered from 0, in the order of the paper.

/** A rank for each candidate. 1 is best, 0 is unranked, and only the order of the ranks matters. */
export type Ranks = readonly number[]

/** A paper, or several equal ones. The weight is a whole multiple of 10^-`places` votes. */
export type RankedPaper = Readonly<{ paper: Ranks; weight: bigint }>

export type RankedTerms = Readonly<{
  candidates: number
  seats: number
  /** Papers pass over these candidates. */
  withdrawn?: readonly number[]
  /** In a recount: those who keep their seats. */
  seated?: readonly number[]
  /** For a count by pairs: whether an unranked candidate is below all ranked ones, or is not compared. */
  unranked?: 'last' | 'no-opinion'
  /** Whether the last on the paper is no person, but stands for re-opening the nominations. */
  reopen?: boolean
  /** The decimal places of the weights. */
  places?: number
  /** Whom the lot has picked at each tie so far. */
  lots?: readonly number[]
}>

/** Candidates who are level. The one whom the lot picks is excluded, has their surplus transferred, or is elected. */
export type Tie = Readonly<{ for: 'exclusion' | 'surplus' | 'seat'; among: readonly number[] }>

/** `order`: the first on the paper was picked, because every pick elects the same candidates. */
export type SettledTie = Tie & Readonly<{ by: 'earlier-stage' | 'lot' | 'order'; picked: number }>

export type Stage = Readonly<{
  /** `balance`: the elected pass on what they do not need, and nobody is excluded. */
  step: 'first' | 'surplus' | 'exclusion' | 'balance'
  /** Whose votes were transferred. */
  candidate: number | null
  /** Each candidate's votes after the stage. */
  votes: readonly string[]
  /** The votes that stand with nobody: papers without a further preference, and fractions lost by rounding. */
  exhausted: string
  quota: string
  /** Who is elected at this stage. */
  elected: readonly number[]
}>

export type RankedCount = Readonly<{
  /** In the order of their election. */
  elected: readonly number[]
  /** Empty for a count by pairs or points. */
  stages: readonly Stage[]
  /** For a count by pairs: the votes that prefer the row's candidate to the column's. */
  pairs?: readonly (readonly string[])[]
  /** For a count by points: those of each candidate. */
  points?: readonly string[]
  /** For a count by pairs or points: all candidates, best first. */
  order?: readonly number[]
  settled: readonly SettledTie[]
  /** The tie at which the count has stopped. Count again with the lot's pick added to `lots`. */
  tie: Tie | null
}>

/** Work that pauses often, so that a server can do something else in between. */
export type Steps<Result> = Generator<void, Result, void>

export type RankedMethod = Readonly<{
  /** Whether a paper may give several candidates one rank. */
  equalRanks: boolean
  /** Set if a paper that is not blank must rank every candidate. */
  ranksAll?: true
  count(terms: RankedTerms, papers: readonly RankedPaper[]): Steps<RankedCount>
}>

/** How many papers are handled between two pauses. */
export const papersAStep = 4096

export function atOnce<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const { done, value } = steps.next()
    if (done) return value
  }
}

export const standingIn = ({ candidates, withdrawn = [] }: RankedTerms): number[] =>
  Array.from({ length: candidates }, (_, candidate) => candidate).filter((one) => !withdrawn.includes(one))

/** The seats that a count fills. With a seat to spare, re-opening the nominations could keep nobody out. */
export const contestedSeats = (terms: RankedTerms): number =>
  terms.reopen ? Math.max(1, Math.min(terms.seats, standingIn(terms).length - 1)) : terms.seats

export function hasEqualRanks(ranks: Ranks): boolean {
  const given = ranks.filter((rank) => rank > 0)
  return new Set(given).size < given.length
}

/** Whether each of these candidates has a rank of their own. */
export const ranksEach = (ranks: Ranks, standing: readonly number[]): boolean =>
  new Set(standing.map((one) => ranks[one]).filter(Boolean)).size === standing.length

/** A paper without its first rank that several names share, and without all after it. */
export function upToOvervote(ranks: Ranks): Ranks {
  const shared = Math.min(...ranks.filter((rank, one) => rank > 0 && ranks.indexOf(rank) < one))
  return ranks.map((rank) => (rank < shared ? rank : 0))
}

/** A paper as a list of candidates, best first. */
export type Preferences = Readonly<{ order: readonly number[]; weight: bigint }>

/** Lists each paper's preferences among those who stand. Papers without any are left out. */
export function* preferencesOf(terms: RankedTerms, papers: readonly RankedPaper[]): Steps<Preferences[]> {
  const standing = standingIn(terms)
  const valid: Preferences[] = []
  for (const [index, { paper, weight }] of papers.entries()) {
    const order = standing.filter((one) => paper[one]! > 0).sort((a, b) => paper[a]! - paper[b]!)
    if (order.length > 0 && weight > 0n) valid.push({ order, weight })
    if (index % papersAStep === 0) yield
  }
  return valid
}
