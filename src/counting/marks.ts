// Elections in which names are marked: 1 is a mark, 0 is none, and -1 is a no.
import { type Basis, judge, lacksOneVote, type Measure, type Votes } from './majority.ts'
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
  decide: (terms, counts) => asDecision(terms, counts.heads, elect(way, terms, counts)),
})

/** `yes` is in the measure of the first threshold. */
type Standing = { name: number; yes: bigint }

const byVotes = (one: Standing, other: Standing): number =>
  Number(other.yes - one.yes) || one.name - other.name

/**
 * Fills the seats with candidates who have enough votes, the most votes first. In a tie for the last seat none of the
 * tied is elected: a new vote or a lot decides. `majority`: the minimum share of the marked papers, or in the method
 * `each` of the votes on that name; null if a plurality is enough.
 */
function elect(
  { hasNo, hasRunOff }: Way,
  { seats, majority, ties = 'deciding' }: Terms,
  counts: Readonly<Record<Measure, Sums & Basis>>,
): Elected & { tied: boolean } {
  const { yes: tally, papers, blank } = counts[majority?.by ?? 'heads']
  const decided = tally.map((yes, name) => {
    const votesIn = (measure: Measure): Votes => {
      const { papers, blank, ...count } = counts[measure]
      const yes = count.yes[name] ?? 0n
      const no = hasNo && majority ? (count.no[name] ?? 0n) : papers - blank - yes
      return { ...count, yes, no, silent: papers - yes - no }
    }
    return { name, yes, ...judge(majority && { ...majority, tie: 'fails' }, votesIn) }
  })
  const enough = decided.filter(({ carried }) => carried).sort(byVotes)
  const [last, next] = [enough[seats - 1], enough[seats]]
  const isTied = last !== undefined && last.yes === next?.yes
  const namesOf = (some: readonly Standing[]): number[] => some.map(({ name }) => name)
  const elected = isTied ? enough.filter((one) => one.yes > last.yes) : enough.slice(0, seats)
  const equal = isTied ? enough.filter((one) => one.yes === last.yes) : []
  const best = hasRunOff && enough.length === 0 ? bestTwo(decided) : []
  // The leaders share all votes equally, so a run-off between them might end the same way.
  const isDivided = best.length > 1 && best.every((one) => one.yes * BigInt(best.length) === papers - blank)
  return {
    elected: namesOf(elected),
    drawn: [],
    runOff: namesOf(isTied ? equal : best),
    // A lot stands in for one vote, so it cannot make up for a majority that is further away.
    tied: isTied || (isDivided && (best.every(lacksOneVote) || ties === 'level')),
    counts: decided.map(({ of, needed }, name) => {
      const { yes, no } = counts.heads
      return { yes: Number(yes[name]), no: Number(no[name]), of, needed }
    }),
  }
}

/** Returns the top two candidates, plus any who are tied with the second. */
function bestTwo<One extends Standing>(standings: readonly One[]): One[] {
  const sorted = standings.filter(({ yes }) => yes > 0n).sort(byVotes)
  const second = sorted[1]
  return second ? sorted.filter(({ yes }) => yes >= second.yes) : []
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
