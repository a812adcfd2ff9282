// Papers on which names are ranked. Pages import this file, so it must import nothing server-only.

import { hasEqualRanks, type RankedCount, type Ranks } from '../../counting/ranked.ts'
import { type RankedMethodName, rankedMethods } from '../../counting/ranked-methods.ts'

export const rankedMethodNames = Object.keys(rankedMethods) as RankedMethodName[]

export const isRanked = (method: string | undefined): method is RankedMethodName =>
  method !== undefined && Object.hasOwn(rankedMethods, method)

/** Whether the method compares names in pairs, so that the terms may say what an unranked name means. */
export const isByPairs = (method: string): boolean => isRanked(method) && rankedMethods[method].byPairs

/** The one form in which a ranking is cast: 1, 3, 3, 7 becomes 1, 2, 2, 3. */
export function withoutGaps(ranks: Ranks): number[] {
  const given = [...new Set(ranks)].filter((rank) => rank > 0).sort((a, b) => a - b)
  return ranks.map((rank) => given.indexOf(rank) + 1)
}

/** What is wrong with a ranking; null if it may be cast. */
export function faultIn(
  method: RankedMethodName,
  names: number,
  ranks: Ranks,
): 'form' | 'equal' | 'gap' | null {
  if (ranks.length !== names || !ranks.every((rank) => Number.isInteger(rank) && rank >= 0)) return 'form'
  if (!rankedMethods[method].equalRanks && hasEqualRanks(ranks)) return 'equal'
  return withoutGaps(ranks).every((rank, name) => rank === ranks[name]) ? null : 'gap'
}

/** The ranked names, best first, each after its rank. */
export const rankingText = (names: readonly string[], ranks: Ranks): string =>
  ranks
    .flatMap((rank, name) => (rank > 0 ? [{ rank, name }] : []))
    .sort((one, other) => one.rank - other.rank)
    .map(({ rank, name }) => `${rank}. ${names[name]}`)
    .join(', ')

/** Whom the lots of a count have picked, in their order. */
export const lotsIn = ({ settled }: RankedCount): number[] =>
  settled.flatMap(({ by, picked }) => (by === 'lot' ? [picked] : []))
