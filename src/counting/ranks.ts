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
import type { Measure } from './majority.ts'
import { weighed } from './ballot-file.ts'
import { inShares } from './shares.ts'
import { hasEqualRanks, type RankedMethod, type RankedPaper, type Ranks } from './ranked.ts'

/** The one form in which a ranking is cast: 1, 3, 3, 7 becomes 1, 2, 2, 3. */
export function withoutGaps(ranks: Ranks): number[] {
  const given = [...new Set(ranks)].filter((rank) => rank > 0).sort((a, b) => a - b)
  return ranks.map((rank) => given.indexOf(rank) + 1)
}

/** Puts equal papers together, in an order that does not tell when they were cast. */
export function pile(papers: readonly RankedPaper[], by: Measure = 'heads'): Piles {
  const piles = new Map<string, RankedPaper>()
  for (const { paper, weight } of papers) {
    const key = paper.join()
    piles.set(key, { paper, weight: (piles.get(key)?.weight ?? 0n) + weight })
  }
  return [...piles]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, { paper, weight }]) => ({
      ranks: [...paper],
      times: by === 'shares' ? inShares(weight) : Number(weight),
    }))
}

/** Shares are counted with no more decimals than the piles have, so whole ones count as that many papers would. */
export const papersIn = (piles: Piles): ReturnType<typeof weighed> =>
  weighed(
    piles.map(({ ranks, times }) => {
      const [units = '', fraction = ''] = String(times).split('.')
      return { paper: ranks, units, fraction, line: 0 }
    }),
  )

/** Counts piles as far as `lots` settle their ties. */
export function countPiles(
  method: RankedMethod,
  {
    answers: candidates,
    seats,
    unranked = 'last',
    lots = [],
    reopen = false,
    withdrawn = [],
    seated = [],
  }: Omit<Terms, 'majority'>,
  piles: Piles,
): Omit<Elected, 'counts'> & { tied: boolean } {
  const { places, papers } = papersIn(piles)
  const ranked = resultOf(
    method.count({ candidates, seats, unranked, lots, places, reopen, withdrawn, seated }, papers),
  )
  const { elected, settled, tie } = ranked
  const people = elected.filter((name) => !reopen || name < candidates - 1)
  return {
    elected: people,
    ...(people.length < elected.length && { reopened: true }),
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
    // Withdrawn names need a rank too, because they may stand again before the count.
    if (method.ranksAll && input.includes(0) && input.some(Boolean)) return { fault: 'few' }
    return withoutGaps(input).every((rank, name) => rank === input[name])
      ? { paper: input }
      : { fault: 'gap' }
  },
  count: (layout, cast) => ({ ...addUp(layout, cast), cast }),
  decide(terms, measured) {
    const { heads: count, [terms.by ?? 'heads']: deciding } = measured
    const counts = count.yes.map((yes) => ({
      yes: Number(yes),
      no: 0,
      of: Number(count.papers - count.blank),
      needed: 0,
    }))
    return asDecision(terms, count, { ...countPiles(method, terms, pile(deciding.cast, terms.by)), counts })
  },
})
