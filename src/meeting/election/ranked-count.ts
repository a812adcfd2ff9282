import { atOnce, type RankedPaper } from '../../counting/ranked.ts'
import { type RankedMethodName, rankedMethods } from '../../counting/ranked-methods.ts'
import type { Choice, Elected, Election, Piles } from '../assembly/data.ts'

/** Puts equal papers together, in an order that does not tell when they were cast. */
export function pilesOf(choices: readonly (Choice | null)[]): Piles {
  const piles = new Map<string, Piles[number]>()
  for (const ranks of choices) {
    if (ranks === null || typeof ranks === 'number') continue
    const key = ranks.join()
    piles.set(key, { ranks, times: (piles.get(key)?.times ?? 0) + 1 })
  }
  return [...piles].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, pile]) => pile)
}

export const papersIn = (piles: Piles): RankedPaper[] =>
  piles.map(({ ranks, times }) => ({ paper: ranks, weight: BigInt(times) }))

/** Counts ranked papers as far as `lots` settle their ties. */
export function electByRanks(
  { method, seats, unranked = 'last' }: Election & { method: RankedMethodName },
  candidates: number,
  piles: Piles,
  lots: readonly number[] = [],
): Omit<Elected, 'counts'> & { tied: boolean } {
  const ranked = atOnce(rankedMethods[method].count({ candidates, seats, unranked, lots }, papersIn(piles)))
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
