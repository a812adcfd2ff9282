// Finds out whether it matters if similar names in a file are one person, or if it is read in another way.
import { atOnce, type RankedCount, type RankedMethod, type RankedPaper, type RankedTerms } from './ranked.ts'
import { WrongLot } from './ties.ts'

/** Two candidates who may be one person. */
export type Similar = readonly [number, number]

/** Each trial is a whole count. */
const maxTrials = 200

/** Joins each pair, unless a paper has both. `same` gives the candidate who then has each one's votes. */
function joined(
  pairs: readonly Similar[],
  candidates: number,
  papers: readonly RankedPaper[],
): { same: number[]; papers: readonly RankedPaper[] } {
  let same = Array.from({ length: candidates }, (_, one) => one)
  for (const pair of pairs) {
    const [a, b] = [same[pair[0]]!, same[pair[1]]!]
    if (papers.some(({ paper }) => paper[a] && paper[b])) continue
    same = same.map((one) => (one === b ? a : one))
    papers = papers.map((one) => (one.paper[b] ? { ...one, paper: one.paper.with(a, one.paper[b]) } : one))
  }
  return { same, papers }
}

/** Whether another count elects or ties other people than `first`. `same` is that of `joined`. */
export function endsOtherwise(first: RankedCount, other: () => RankedCount, same: number[] = []): boolean {
  const people = (some: readonly number[] = []): string =>
    String(some.map((one) => same[one] ?? one).sort((x, y) => x - y))
  try {
    const { elected, tie } = other()
    return people(elected) !== people(first.elected) || people(tie?.among) !== people(first.tie?.among)
  } catch (error) {
    if (error instanceof WrongLot) return true
    throw error
  }
}

/** Pairs whose joining changes who is elected or tied. It tries each pair, those of each name, and all together. */
export function decisivePairs(
  similar: readonly Similar[],
  method: RankedMethod,
  terms: RankedTerms,
  cast: readonly RankedPaper[],
): readonly Similar[] | undefined {
  if (similar.length === 0) return undefined
  const apart = atOnce(method.count(terms, cast))
  const ofNames = Array.from(new Set(similar.flat()), (name) => similar.filter((pair) => pair.includes(name)))
  const trials = [...similar.map((pair) => [pair]), ...ofNames.filter((pairs) => pairs.length > 1), similar]
  return trials.slice(-maxTrials).find((pairs) => {
    const { same, papers } = joined(pairs, terms.candidates, cast)
    const withdrawn = same.flatMap((other, one) => (other === one ? [] : [one]))
    const lots = (terms.lots ?? []).map((one) => same[one]!)
    return endsOtherwise(apart, () => atOnce(method.count({ ...terms, withdrawn, lots }, papers)), same)
  })
}
