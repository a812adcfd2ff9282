// The Schulze method, with winning votes as the strength of a defeat. For several seats the first of its order are
// elected, which is not proportional.
import { decimal } from './decimal.ts'
import {
  contestedSeats,
  papersAStep,
  type RankedMethod,
  type RankedPaper,
  type RankedTerms,
  standingIn,
  type Steps,
} from './ranked.ts'
import { Ties } from './ties.ts'

type Table = bigint[][]

/** Counts the votes that prefer the row's candidate to the column's. */
function* countPairs(terms: RankedTerms, papers: readonly RankedPaper[]): Steps<Table> {
  const { candidates, unranked = 'last' } = terms
  const standing = standingIn(terms)
  const pairs = Array.from({ length: candidates }, () => Array.from({ length: candidates }, () => 0n))
  // Papers of one weight are counted in plain numbers, which is much faster.
  const byWeight = new Map<bigint, RankedPaper[]>()
  for (const one of papers)
    (byWeight.get(one.weight) ?? byWeight.set(one.weight, []).get(one.weight)!).push(one)
  let counted = 0
  for (const [weight, equal] of byWeight) {
    const times = new Uint32Array(candidates * candidates)
    for (const { paper } of equal) {
      for (const row of standing) {
        const rank = paper[row]!
        if (rank === 0) continue
        for (const column of standing) {
          const other = paper[column]!
          if (other === 0 ? unranked === 'last' : rank < other) times[row * candidates + column]!++
        }
      }
      if (counted++ % papersAStep === 0) yield
    }
    for (const row of standing)
      for (const column of standing)
        pairs[row]![column]! += BigInt(times[row * candidates + column]!) * weight
    yield
  }
  return pairs
}

/** The strength of the strongest path from each candidate to each other: that of its weakest defeat. */
function strongestPaths(pairs: Table): Table {
  const paths = pairs.map((row, a) => row.map((votes, b) => (votes > pairs[b]![a]! ? votes : 0n)))
  for (const [via, onward] of paths.entries())
    for (const row of paths)
      for (const [to, second] of onward.entries()) {
        const weakest = row[via]! < second ? row[via]! : second
        if (weakest > row[to]!) row[to] = weakest
      }
  return paths
}

export const schulze: RankedMethod = {
  equalRanks: true,
  *count(terms, papers) {
    const pairs = yield* countPairs(terms, papers)
    const paths = strongestPaths(pairs)
    const beats = (a: number, b: number): boolean => paths[a]![b]! > paths[b]![a]!
    const standing = standingIn(terms)
    const wins = (one: number): number => standing.filter((other) => beats(one, other)).length
    // The relation is transitive, so whoever beats another also has more wins.
    const order = standing.toSorted((a, b) => wins(b) - wins(a))

    const ties = new Ties(terms.lots ?? [])
    const elected = [...(terms.seated ?? [])]
    const isAnyValid = papers.some(
      ({ paper, weight }) => weight > 0n && standing.some((one) => paper[one]! > 0),
    )
    while (isAnyValid && elected.length < Math.min(contestedSeats(terms), order.length)) {
      const left = order.filter((one) => !elected.includes(one))
      const seatsLeft = contestedSeats(terms) - elected.length
      // A seat is safe if too few others could come first, however the ties fell.
      const safe = left.find((one) => left.filter((other) => !beats(one, other)).length <= seatsLeft)
      const unbeaten = left.filter((one) => !left.some((other) => beats(other, one)))
      const next = safe ?? ties.pick({ for: 'seat', among: unbeaten.toSorted((a, b) => a - b) }, [])
      if (next === null) break
      elected.push(next)
      // The voters prefer an empty seat to all who follow.
      if (terms.reopen && next === terms.candidates - 1) break
    }
    const written = pairs.map((row) => row.map((votes) => decimal(votes, terms.places ?? 0)))
    return { elected, stages: [], pairs: written, order, ...ties.report() }
  },
}
