// What the single transferable votes have in common.
import { decimal, sum } from './decimal.ts'
import {
  contestedSeats,
  type Preferences,
  preferencesOf,
  type RankedCount,
  type RankedMethod,
  type RankedTerms,
  type Stage,
  standingIn,
  type Steps,
} from './ranked.ts'
import { countPastIdleTies, type Ties } from './ties.ts'

/** A count's progress. `valid` is the weight of all papers; votes and quotas have `places` more decimals than that. */
export class Progress {
  readonly hopeful: Set<number>
  readonly elected: number[] = []
  /** The votes at each stage, by which ties are settled. */
  readonly history: bigint[][] = []
  readonly stages: Stage[] = []
  readonly #terms: RankedTerms
  readonly #valid: bigint
  readonly #places: number

  constructor(terms: RankedTerms, valid: bigint, places: number) {
    this.hopeful = new Set(standingIn(terms))
    this.#terms = terms
    this.#valid = valid
    this.#places = places
  }

  /** How many of the hopeful cannot get a seat. */
  get spare(): number {
    return this.hopeful.size - (this.#terms.seats - this.elected.length)
  }

  /** A recount excludes nobody who keeps their seat, as long as any other is left. */
  get excludable(): number[] {
    const others = [...this.hopeful].filter((one) => !this.#terms.seated?.includes(one))
    return others.length > 0 ? others : [...this.hopeful]
  }

  get isOver(): boolean {
    return this.#valid === 0n || this.elected.length >= this.#terms.seats || this.hopeful.size === 0
  }

  /** Elects those who have the quota, or all if there is a seat for each, and writes the stage down. Returns them. */
  endStage(step: Pick<Stage, 'step' | 'candidate'>, votes: readonly bigint[], quota: bigint): number[] {
    const areLast = this.#valid > 0n && this.spare <= 0
    const reached = [...this.hopeful]
      .filter((one) => areLast || votes[one]! >= quota)
      .sort((a, b) => Number(votes[b]! - votes[a]!))
    for (const one of reached) this.hopeful.delete(one)
    this.elected.push(...reached)
    this.history.push([...votes])
    const written = (amount: bigint): string => decimal(amount, this.#places + (this.#terms.places ?? 0))
    this.stages.push({
      ...step,
      votes: votes.map(written),
      exhausted: written(this.#valid * 10n ** BigInt(this.#places) - sum(votes)),
      quota: written(quota),
      elected: reached,
    })
    return reached
  }
}

/** Makes a method of a count that takes valid papers, and asks `ties` about every tie. */
export const transferable = (
  count: (terms: RankedTerms, papers: readonly Preferences[], ties: Ties) => Steps<RankedCount>,
): RankedMethod => ({
  equalRanks: false,
  *count(asked, papers) {
    const terms = { ...asked, seats: contestedSeats(asked) }
    const valid = yield* preferencesOf(terms, papers)
    return yield* countPastIdleTies((ties) => count(terms, valid, ties), terms.lots ?? [], valid.length)
  },
})
