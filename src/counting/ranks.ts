// Makes a way of counting ranks into a method for meetings.
import {
  addUp,
  asDecision,
  type Elected,
  isForEachName,
  type Method,
  type Piles,
  type Sums,
  type Terms,
} from './method.ts'
import { resultOf } from './in-steps.ts'
import { hasEqualRanks, type RankedMethod, type RankedPaper, type Ranks } from './ranked.ts'

/** The one form in which a ranking is cast: 1, 3, 3, 7 becomes 1, 2, 2, 3. */
export function withoutGaps(ranks: Ranks): number[] {
  const given = [...new Set(ranks)].filter((rank) => rank > 0).sort((a, b) => a - b)
  return ranks.map((rank) => given.indexOf(rank) + 1)
}

/** Puts equal papers together, in an order that does not tell when they were cast. */
export function pile(papers: readonly RankedPaper[]): Piles {
  const piles = new Map<string, Piles[number]>()
  for (const { paper, weight } of papers) {
    const key = paper.join()
    piles.set(key, { ranks: [...paper], times: (piles.get(key)?.times ?? 0) + Number(weight) })
  }
  return [...piles].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, pile]) => pile)
}

export const papersIn = (piles: Piles): RankedPaper[] =>
  piles.map(({ ranks, times }) => ({ paper: ranks, weight: BigInt(times) }))

/** Counts piles as far as `lots` settle their ties. */
export function countPiles(
  method: RankedMethod,
  { answers: candidates, seats, unranked = 'last', lots = [] }: Omit<Terms, 'majority'>,
  piles: Piles,
): Omit<Elected, 'counts'> & { tied: boolean } {
  const ranked = resultOf(method.count({ candidates, seats, unranked, lots }, papersIn(piles)))
  const { elected, settled, tie } = ranked
  return {
    elected: [...elected],
    drawn: settled.flatMap((one) => (one.by === 'lot' && one.for === 'seat' ? [one.picked] : [])),
    runOff: [...(tie?.among ?? [])],
    tied: tie !== null,
    ranked,
    piles,
  }
}

/** Its sums are first preferences. They decide nothing, so the count keeps the papers. */
export const byRanks = (method: RankedMethod): Method<Ranks, Sums & { cast: readonly RankedPaper[] }> => ({
  read(layout, input) {
    if (!isForEachName(layout, input) || input.some((rank) => rank < 0)) return { fault: 'form' }
    if (!method.equalRanks && hasEqualRanks(input)) return { fault: 'equal' }
    return withoutGaps(input).every((rank, name) => rank === input[name])
      ? { paper: input }
      : { fault: 'gap' }
  },
  count: (layout, cast) => ({ ...addUp(layout, cast), cast }),
  decide(terms, { heads: count }) {
    const counts = count.yes.map((yes) => ({
      yes: Number(yes),
      no: 0,
      of: Number(count.papers - count.blank),
      needed: 0,
    }))
    return asDecision(terms, count, { ...countPiles(method, terms, pile(count.cast)), counts })
  },
})
