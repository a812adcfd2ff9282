import type { Piles } from '../../counting/method.ts'
import { type RankedMethodName, rankedMethods } from '../../counting/ranked-methods.ts'
import { countPiles, pile } from '../../counting/ranks.ts'
import type { Choice, Election } from '../assembly/data.ts'
import { papersOf } from './method.ts'

export const pilesOf = (choices: readonly (Choice | null)[]): Piles =>
  pile(papersOf(choices.filter((one) => Array.isArray(one))))

/** Counts a ranked election from its papers alone, as far as `lots` settle its ties. */
export const electByRanks = (
  election: Election & { method: RankedMethodName; seated?: readonly number[] },
  names: number,
  piles: Piles,
  lots: readonly number[] = [],
): ReturnType<typeof countPiles> =>
  countPiles(rankedMethods[election.method], { ...election, answers: names, lots }, piles)
