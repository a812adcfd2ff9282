import type { RankedCount, SettledTie, Steps, Tie } from './ranked.ts'

/** Thrown if a lot has picked somebody who is not in its tie, or if there is no tie for it. */
export class WrongLot extends Error {}

/** Every candidate's votes after each stage so far. */
export type History = readonly (readonly bigint[])[]

/** Those of `among` who have the most votes, or the fewest. */
export function atEnd(end: 'most' | 'fewest', among: readonly number[], votes: readonly bigint[]): number[] {
  const best = among
    .map((one) => votes[one]!)
    .reduce((best, next) => ((end === 'most' ? next > best : next < best) ? next : best))
  return among.filter((one) => votes[one] === best)
}

/** Settles the ties of one count, and notes how. */
export class Ties {
  readonly settled: SettledTie[] = []
  /** The tie for which no pick was left. */
  open: Tie | null = null
  readonly #lots: number[]
  readonly #supposed: number[]

  /** `supposed` are picks that are tried out after the real lots. */
  constructor(lots: readonly number[], supposed: readonly number[] = []) {
    this.#lots = [...lots]
    this.#supposed = [...supposed]
  }

  /** Picks one of those who are level: by the latest stage at which they differed, else by lot. */
  pick(tie: Tie, history: History): number | null {
    if (tie.among.length === 1) return tie.among[0]!
    const end = tie.for === 'exclusion' ? 'fewest' : 'most'
    const among = history.reduceRight((among, votes) => atEnd(end, among, votes), tie.among)
    if (among.length === 1) return this.#settle(tie, 'earlier-stage', among[0]!)
    const level = { for: tie.for, among }
    const drawn = this.#lots.shift()
    if (drawn !== undefined) {
      if (!among.includes(drawn)) throw new WrongLot('the lot has picked somebody who is not in the tie')
      return this.#settle(level, 'lot', drawn)
    }
    const supposed = this.#supposed.shift()
    if (supposed !== undefined) return this.#settle(level, 'order', supposed)
    this.open = level
    return null
  }

  /** Picks whom to exclude of those with the fewest votes. `spare`: how many can go before seats stay empty. */
  exclude(among: readonly number[], history: History, spare: number): number | null {
    const tie = { for: 'exclusion', among } as const
    // Candidates without votes pass nothing on. If all of them must go, their order changes nothing.
    const areEmpty = among.every((one) => history.at(-1)![one] === 0n)
    if (areEmpty && among.length > 1 && among.length <= spare) return this.#settle(tie, 'order', among[0]!)
    return this.pick(tie, history)
  }

  /** What a count that has ended or stopped says about its ties. */
  report(): Pick<RankedCount, 'settled' | 'tie'> {
    if (this.#lots.length > 0) throw new WrongLot('there are more lots than ties')
    return { settled: this.settled, tie: this.open }
  }

  #settle(tie: Tie, by: SettledTie['by'], picked: number): number {
    this.settled.push({ ...tie, by, picked })
    return picked
  }
}

/** Trying out picks means counting again. These bound the counts, and the papers in all of them together. */
const trials = { least: 8, most: 500, papers: 200_000 }

/**
 * Counts, and goes on past a tie if every way in which the lots could fall elects the same candidates. Otherwise, or if
 * there are too many ways to try, the count stops at the tie.
 */
export function* countPastIdleTies(
  count: (ties: Ties) => Steps<RankedCount>,
  lots: readonly number[],
  papers: number,
): Steps<RankedCount> {
  const stopped = yield* count(new Ties(lots))
  if (!stopped.tie) return stopped
  const further = (picks: readonly number[], { among }: Tie): number[][] =>
    among.map((one) => [...picks, one]).reverse()
  const untried = further([], stopped.tie)
  let trialsLeft = Math.min(trials.most, Math.max(trials.least, Math.floor(trials.papers / papers)))
  let first: RankedCount | null = null
  for (let picks = untried.pop(); picks; picks = untried.pop()) {
    if (trialsLeft-- === 0) return stopped
    const tried = yield* count(new Ties(lots, picks))
    if (tried.tie) untried.push(...further(picks, tried.tie))
    else if (!(first ??= tried).elected.every((one) => tried.elected.includes(one))) return stopped
  }
  return first ?? stopped
}
