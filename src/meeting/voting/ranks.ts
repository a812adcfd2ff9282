// Papers on which names are ranked. Pages import this file, so it must import nothing server-only.

import type { RankedCount, Ranks } from '../../counting/ranked.ts'
import { countedBy, type RankedMethodName } from '../../counting/ranked-names.ts'

export { withoutGaps } from '../../counting/ranks.ts'

export const rankedMethodNames = Object.keys(countedBy) as RankedMethodName[]

export const isRanked = (method: string | undefined): method is RankedMethodName =>
  method !== undefined && Object.hasOwn(countedBy, method)

/** Whether the method compares names in pairs, so that the terms may say what an unranked name means. */
export const isByPairs = (method: string): boolean => isRanked(method) && countedBy[method] === 'pairs'

/** Whether the method adds points, so that a paper has to rank all names. */
export const isByPoints = (method: string | undefined): boolean =>
  isRanked(method) && countedBy[method] === 'points'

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
