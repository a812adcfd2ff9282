// Elections in which names are marked: 1 is a mark, 0 is none, and -1 is a no.
import { type Basis, type Fared, judge, lacksOneVote, type Measure, type Votes } from './majority.ts'
import {
  addUp,
  asDecision,
  type Elected,
  isForEachName,
  type Layout,
  type Method,
  type Sums,
  type Terms,
} from './method.ts'
import { sum } from './decimal.ts'

type Way = Readonly<{
  maxMarks: (layout: Layout) => number
  /** Whether each name is voted on by itself, with yes or no. */
  hasNo?: true
  /** Whether the best two have a run-off if nobody has enough votes. */
  hasRunOff?: true
}>

export type Marking = 'single' | 'limited' | 'approval' | 'each'

export const markings: Readonly<Record<Marking, Way>> = {
  single: { maxMarks: () => 1, hasRunOff: true },
  limited: { maxMarks: ({ seats, answers }) => Math.min(seats, answers) },
  approval: { maxMarks: ({ answers }) => answers },
  each: { maxMarks: ({ answers }) => answers, hasNo: true },
}

/** How many names are marked. */
export const markedIn = (marks: readonly number[]): number => marks.filter((mark) => mark !== 0).length

export const byMarks = (way: Way): Method<readonly number[]> => ({
  read(layout, input) {
    const least = way.hasNo ? -1 : 0
    if (!isForEachName(layout, input) || input.some((mark) => mark < least || mark > 1))
      return { fault: 'form' }
    return markedIn(input) > way.maxMarks(layout) ? { fault: 'many' } : { paper: input }
  },
  count: addUp,
  decide(terms, counts) {
    const { byName, ...elected } = elect(way, terms, counts)
    return { ...asDecision(terms, counts.heads, elected), byName }
  },
})

/** `yes` is in the measure of the first threshold. */
type Standing = { name: number; yes: bigint }

const byVotes = (one: Standing, other: Standing): number =>
  Number(other.yes - one.yes) || one.name - other.name

/**
 * Fills the seats with candidates who have enough votes, the most votes first. In a tie for the last seat none of the
 * tied is elected: a new vote or a lot decides. `majority`: the minimum share of the marked papers, or in the method
 * `each` of the votes on that name; null if a plurality is enough. Where re-opening the nominations is on the paper, a
 * candidate also needs more votes than that. A withdrawn name gets no seat and no run-off. In the method `single`
 * its papers count as blank. In the others they stay in the base: totals do not tell which have no other mark.
 */
function elect(
  { hasNo, hasRunOff }: Way,
  { seats, majority, by, reopen, dropsLast, withdrawn = [], ties = 'deciding' }: Terms,
  counts: Readonly<Record<Measure, Sums & Basis>>,
): Elected & { tied: boolean; byName: Fared[][] } {
  const countIn = (measure: Measure): Sums & Basis => {
    const { yes, blank } = counts[measure]
    return {
      ...counts[measure],
      blank: blank + sum(yes.filter((_, name) => hasRunOff && withdrawn.includes(name))),
    }
  }
  const { yes: tally, papers, blank } = countIn((majority ? majority.by : by) ?? 'heads')
  const decided = tally.map((yes, name) => {
    const votesIn = (measure: Measure): Votes => {
      const { papers, blank, ...count } = countIn(measure)
      const yes = count.yes[name] ?? 0n
      const no = hasNo && majority ? (count.no[name] ?? 0n) : papers - blank - yes
      return { ...count, yes, no, silent: papers - yes - no }
    }
    return { name, yes, ...judge(majority && { ...majority, tie: 'fails' }, votesIn) }
  })
  const nobody = reopen ? decided.at(-1) : undefined
  const standing = decided.filter(({ name }) => !withdrawn.includes(name))
  const enough = standing.filter(({ carried, yes }) => carried && yes > (nobody?.yes ?? 0n)).sort(byVotes)
  const [last, next] = [enough[seats - 1], enough[seats]]
  const isTied = last !== undefined && last.yes === next?.yes
  const namesOf = (some: readonly Standing[]): number[] => some.map(({ name }) => name)
  const elected = isTied ? enough.filter((one) => one.yes > last.yes) : enough.slice(0, seats)
  const equal = isTied ? enough.filter((one) => one.yes === last.yes) : []
  const best = hasRunOff && enough.length === 0 && !nobody?.carried ? leadersOf(standing, dropsLast) : []
  // The leaders share all votes equally, so a run-off between them might end the same way.
  const isDivided = best.length > 1 && best.every((one) => one.yes * BigInt(best.length) === papers - blank)
  const runOff = isTied ? equal : isDivided && nobody && best.includes(nobody) ? [] : best
  const isReopened =
    nobody !== undefined &&
    nobody.yes > 0n &&
    elected.length < seats &&
    runOff.length === 0 &&
    standing.every((one) => one.yes <= nobody.yes || elected.includes(one))
  return {
    elected: namesOf(elected),
    drawn: [],
    runOff: namesOf(runOff),
    ...(isReopened && { reopened: true }),
    // A lot stands in for one vote, so it cannot make up for a majority that is further away.
    tied: isTied || (isDivided && !isReopened && (best.every(lacksOneVote) || ties === 'level')),
    byName: decided.map(({ thresholds }) => thresholds),
    counts: decided.map(({ of, needed }, name) => {
      const { yes, no } = counts.heads
      return { yes: Number(yes[name]), no: Number(no[name]), of, needed }
    }),
  }
}

/** Who is in a run-off: the best two and any who are level with the second, or also all who are ahead of the last. */
function leadersOf<One extends Standing>(standings: readonly One[], dropsLast = false): One[] {
  const sorted = standings.toSorted(byVotes)
  const [second = 0n, last = 0n] = [sorted[1]?.yes, sorted.at(-1)?.yes]
  return second > 0n ? sorted.filter(({ yes }) => yes >= second || (dropsLast && yes > last)) : []
}

/** The result after a lot has picked one of the tied candidates. */
export function draw(
  { seats }: Pick<Layout, 'seats'>,
  result: Elected,
  name: number,
): Elected & { tied: boolean } {
  const elected = [...result.elected, name]
  const tied = elected.length < seats
  return {
    ...result,
    elected,
    drawn: [...result.drawn, name],
    runOff: tied ? result.runOff.filter((one) => one !== name) : [],
    tied,
  }
}
