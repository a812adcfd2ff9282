// Elections in which names are marked: 1 is a mark, 0 is none, and -1 is a no.
import { type Basis, decideMotion, isOnThreshold } from './majority.ts'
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
  decide: (terms, sums, basis) => asDecision(terms, sums, elect(way, terms, sums, basis)),
})

type Standing = { name: number; yes: number }

const byVotes = (one: Standing, other: Standing): number => other.yes - one.yes || one.name - other.name

/**
 * Fills the seats with candidates who have enough votes, the most votes first. In a tie for the last seat none of the
 * tied is elected: a new vote or a lot decides. `majority`: the minimum share of the marked papers, or in the method
 * `each` of the votes on that name; null if a plurality is enough.
 */
function elect(
  { hasNo, hasRunOff }: Way,
  { seats, majority, ties = 'deciding' }: Terms,
  { yes, no, papers, blank }: Sums,
  basis: Basis,
): Elected & { tied: boolean } {
  const decided = yes.map((votes, name) => {
    const marked = papers - blank
    if (!majority) return { name, yes: votes, carried: votes > 0, of: marked, needed: 1, minimum: null }
    const against = hasNo ? (no[name] ?? 0) : marked - votes
    const counted = { yes: votes, no: against, abstain: 0, blank: papers - votes - against }
    return { name, yes: votes, ...decideMotion({ ...majority, tie: 'fails' }, counted, basis) }
  })
  const enough = decided.filter(({ carried }) => carried).sort(byVotes)
  const [last, next] = [enough[seats - 1], enough[seats]]
  const isTied = last !== undefined && last.yes === next?.yes
  const namesOf = (some: readonly Standing[]): number[] => some.map(({ name }) => name)
  const elected = isTied ? enough.filter((one) => one.yes > last.yes) : enough.slice(0, seats)
  const equal = isTied ? enough.filter((one) => one.yes === last.yes) : []
  const best = hasRunOff && enough.length === 0 ? bestTwo(decided) : []
  // The leaders share all votes equally, so a run-off between them might end the same way.
  const isDivided = best.length > 1 && best.every((one) => one.yes * best.length === papers - blank)
  // A lot stands in for one vote, so it cannot make up for a majority that is further away.
  const lacksOneVote = best.every(
    ({ yes, of, minimum }) => majority !== null && isOnThreshold(majority, yes, of) && (minimum?.met ?? true),
  )
  return {
    elected: namesOf(elected),
    drawn: [],
    runOff: namesOf(isTied ? equal : best),
    tied: isTied || (isDivided && (lacksOneVote || ties === 'level')),
    counts: decided.map(({ yes, of, needed }, name) => ({ yes, no: no[name] ?? 0, of, needed })),
  }
}

/** Returns the top two candidates, plus any who are tied with the second. */
function bestTwo<One extends Standing>(standings: readonly One[]): One[] {
  const sorted = standings.filter(({ yes }) => yes > 0).sort(byVotes)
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
