// Who takes a seat that a winner does not take (docs/reference/counting.md). Long votes, meetings and the verifier call this.

import { neededOf } from '../../counting/majority.ts'
import type { RankedCount } from '../../counting/ranked.ts'
import { isRanked } from './ranks.ts'
import { millionths } from '../../counting/shares.ts'
import type { LaterFacts, Succession } from '../incidents/kinds.ts'
import { holdersOf, type Passed, passable, type Passing } from './seats.ts'
import type { Outcome } from '../assembly/data.ts'
import { entitledIn } from './needed.ts'
import type { Deciding } from './outcome.ts'
import { electByRanks } from './ranked-count.ts'

/** A counted election. Its outcome is the stored one, with the ranked ballots and any numbers that are withheld. */
export type Counted = Pick<Deciding, 'election' | 'majority' | 'census' | 'barred'> & {
  answers: readonly string[]
  outcome: Outcome
}

export type Lot = (among: string[], n: number) => string | undefined

/** Those with the same `level` are tied. */
type InLine = { name: number; level: unknown }

/** A name's votes, in the measure of the first threshold. */
const votesFor = ({ election, shares }: Outcome, name: number): bigint =>
  millionths(
    election?.thresholds?.[name]?.[0]?.yes ?? shares?.tally[name] ?? String(election?.counts[name]?.yes ?? 0),
  )

/** The names that have the needed majority, by their votes. The answer that keeps a seat vacant needs no majority. */
function byVotes(counted: Counted, vacant: number): InLine[] {
  const { majority, outcome } = counted
  const { counts = [], thresholds } = outcome.election ?? {}
  const least = majority?.minimum ? neededOf(entitledIn(counted), majority.minimum) : 0
  return counts
    .flatMap((count, name) => {
      const [{ yes = 0, needed = 0 }, fared] = [count ?? {}, thresholds?.[name]]
      const level = votesFor(outcome, name)
      const isEnough = level > 0n && yes >= least && (fared?.every(({ met }) => met) ?? yes >= needed)
      return isEnough || name === vacant ? [{ name, level }] : []
    })
    .sort((one, other) => Number(other.level - one.level))
}

/**
 * Where a ballot has one mark, those who chose a name that is `out` had no say among the rest. So if the seat is neither
 * `taken` nor tied for, the best of the rest have a run-off, unless re-opening the nominations leads them.
 */
function runOffAmongRest(
  { answers, election, outcome }: Counted,
  taken: readonly string[],
  out: readonly string[],
): Pick<Succession, 'runOff'> {
  if (taken.length > 0 || election?.seats !== 1 || !['single', 'limited'].includes(election.method)) return {}
  const rest = answers
    .map((name, n) => ({ name, votes: votesFor(outcome, n) }))
    .filter(({ name }, n) => !out.includes(name) && !election.withdrawn?.includes(n))
  const levels = rest.map(({ votes }) => votes).sort((one, other) => Number(other - one))
  const [most, second = 0n] = levels
  if (most === undefined || (election.reopen && rest.at(-1)?.votes === most)) return {}
  const least = levels.at(-1) ?? 0n
  const best = rest.filter(({ votes }) => votes >= second || (election.dropsLast && votes > least))
  return { runOff: best.map(({ name }) => name) }
}

/** Takes out a candidate who neither holds a seat nor is tied for one. Returns null for any other name. */
export function withoutSeat(counted: Counted, earlier: readonly Passed[], name: string): Succession | null {
  const { answers, outcome } = counted
  const taken = passable(answers, outcome, earlier)
  const passed = earlier.map((one) => one.name)
  if (!answers.includes(name) || taken.includes(name) || passed.includes(name)) return null
  const tied = taken.slice(holdersOf(answers, outcome, earlier).length)
  const out = [...passed, name, ...earlier.flatMap(({ unavailable = [] }) => unavailable)]
  return { successors: [], tied, lots: [], hadNoSeat: true, ...runOffAmongRest(counted, taken, out) }
}

type Seating = Readonly<Record<'holders' | 'out', readonly string[]>>

const seatingWithout = (
  { answers, outcome }: Counted,
  earlier: readonly Passed[],
  name: string,
  { unavailable = [], byRunOff = [] }: LaterFacts,
): Seating => ({
  holders: [...holdersOf(answers, outcome, earlier).filter((one) => one !== name), ...byRunOff],
  out: [...earlier.map((one) => one.name), name, ...unavailable],
})

/** The ranked count by which a passing has filled its seats, for those who read the result. */
export function recountOf(
  counted: Counted,
  earlier: readonly Passed[],
  passing: Passing,
): RankedCount | null {
  const { answers, election, outcome } = counted
  const piles = outcome.election?.piles
  if (!election || !piles || !isRanked(election.method)) return null
  const { holders, out } = seatingWithout(counted, earlier, passing.name, passing)
  const placed = (some: readonly string[]): number[] =>
    some.map((one) => answers.indexOf(one)).filter((n) => n >= 0)
  const withdrawn = [...(election.withdrawn ?? []), ...placed(out)]
  const terms = { ...election, method: election.method, withdrawn, seated: placed(holders) }
  return electByRanks(terms, answers.length, piles, placed(passing.lots)).ranked ?? null
}

/**
 * Fills the seats that are free once `name` is passed over too. Returns null unless that name holds a seat or is tied
 * for one. `lot` picks one of a tie, or nobody if the tie stays open; `n` counts the lots.
 */
export function successionOf(
  counted: Counted,
  earlier: readonly Passed[],
  name: string,
  lot?: Lot,
  later: LaterFacts = {},
): Succession | null {
  const { answers, election, outcome } = counted
  if (!election || !passable(answers, outcome, earlier).includes(name)) return null
  const { holders, out } = seatingWithout(counted, earlier, name, later)
  const standing = answers.filter((one, n) => !out.includes(one) && !election.withdrawn?.includes(n))
  const arePossible =
    holders.length <= election.seats &&
    new Set(holders).size === holders.length &&
    holders.every((one) => standing.includes(one))
  const found = arePossible && fillSeats(counted, { holders, out }, lot)
  if (!found) return null
  const taken = [...holders, ...found.successors, ...found.tied]
  return {
    ...found,
    successors: [...(later.byRunOff ?? []), ...found.successors],
    ...runOffAmongRest(counted, taken, out),
  }
}

/** Fills the seats that `holders` leave free, with nobody who is `out`. */
export function fillSeats(counted: Counted, { holders, out }: Seating, lot?: Lot): Succession | null {
  const { answers, election, outcome } = counted
  if (!election || !outcome.election) return null
  const { method, seats, withdrawn = [] } = election
  const { piles = [], reopened, ranked: first } = outcome.election
  const named = (some: readonly number[]): string[] => some.map((n) => answers[n] ?? '')
  const placed = (some: readonly string[]): number[] => some.map((one) => answers.indexOf(one))
  const seated = placed(holders)
  const gone = [...withdrawn, ...placed(out.filter((one) => answers.includes(one)))]
  const [vacant, free] = [election.reopen ? answers.length - 1 : -1, seats - seated.length]
  const [successors, lots]: [number[], number[]] = [[], []]
  const isWaiting = (one: InLine): boolean => ![...seated, ...gone, ...successors].includes(one.name)
  const draw = (among: readonly number[]): number[] => {
    const drawn = !election.openTie && lot?.(named(among), lots.length)
    const picked = among.filter((n) => answers[n] === drawn)
    lots.push(...picked)
    return picked
  }
  const result = (tied: readonly number[] = []): Succession => ({
    successors: named(successors),
    tied: named(tied),
    lots: named(lots),
  })
  if (reopened) return result()

  let line = byVotes(counted, vacant)
  let open: readonly number[] = []
  // Counting points again without a name would change those of the others.
  if (first?.points) line = (first.order ?? []).map((one) => ({ name: one, level: first.points?.[one] }))
  else if (isRanked(method))
    do {
      const { ranked, runOff } = electByRanks(
        { ...election, method, withdrawn: gone, seated },
        answers.length,
        piles,
        lots,
      )
      line = (ranked?.elected ?? []).map((one) => {
        const stage = ranked?.stages.find((its) => its.elected.includes(one))
        return { name: one, level: stage ? `${stage.elected.join()} ${stage.votes[one]}` : one }
      })
      open = line.filter(isWaiting).length < free ? runOff : []
    } while (open.length > 0 && draw(open).length > 0)

  while (successors.length < free) {
    const waiting = line.filter(isWaiting)
    const next = waiting.flatMap((one) => (one.level === waiting[0]?.level ? [one.name] : []))
    if (next.length === 0) return result(open)
    if (next.includes(vacant)) break
    const taken = successors.length + next.length <= free ? next : draw(next)
    if (taken.length === 0) return result(next)
    successors.push(...taken)
  }
  return result()
}
