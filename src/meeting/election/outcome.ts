import type { Choice, Elected, Election, Outcome } from '../assembly/data.ts'
import type { DecidingTerms, Ties } from '../assembly/outcome.ts'
import { draw, elect } from './elect.ts'
import { type Counted, countMarks } from './marks.ts'
import { electByRanks, pilesOf } from './ranked-count.ts'
import { isRanked, lotsIn } from './ranks.ts'

/** Counts an election's papers, marked or ranked, and decides it. */
export function countElection(
  question: DecidingTerms,
  election: Election,
  names: number,
  choices: readonly (Choice | null)[],
  ties: Ties = 'deciding',
): Outcome {
  const { method } = election
  const counted = countMarks(names, choices)
  if (!isRanked(method)) return electionOutcome(question, election, counted, ties)
  const counts = counted.yes.map((yes) => ({ yes, no: 0, of: counted.papers - counted.blank, needed: 0 }))
  const elected = electByRanks({ ...election, method }, names, pilesOf(choices))
  return outcomeWith(question, election, counted, { ...elected, counts })
}

/** Decides an election in which names are marked. */
export function electionOutcome(
  question: DecidingTerms,
  election: Election,
  counted: Counted,
  ties: Ties = 'deciding',
): Outcome {
  const { majority, census, barred, electors } = question
  const basis = { electors: electors.size, entitled: census.entitled - barred.length }
  return outcomeWith(question, election, counted, elect(election, majority, counted, basis, ties))
}

/** Returns an election's outcome in the form common to all questions. `yes` counts the papers with a mark. */
function outcomeWith(
  { majority, electors }: DecidingTerms,
  election: Election,
  counted: Counted,
  { tied, ...elected }: Elected & { tied: boolean },
): Outcome {
  const { papers, blank } = counted
  return {
    carried: elected.elected.length === election.seats,
    tied,
    tally: counted.yes,
    ...{ yes: papers - blank, no: 0, abstain: 0, blank },
    notVoted: electors.size - papers,
    electors: electors.size,
    base: majority?.base ?? null,
    of: papers,
    need: majority?.need ?? null,
    atLeast: majority?.atLeast ?? false,
    // The required number can differ per candidate.
    needed: 0,
    ...{ minimum: null, winner: null, tiebreak: null },
    election: elected,
  }
}

/** The outcome after a lot has picked `name`, one of the tied candidates. */
export function drawFor(outcome: Outcome, election: Election, name: number): Outcome {
  if (!outcome.election) return outcome
  const { method, seats } = election
  const { piles, ...before } = outcome.election
  const { ranked, counts } = before
  const { tied, ...elected } =
    isRanked(method) && ranked && piles
      ? {
          ...before,
          ...electByRanks({ ...election, method }, counts.length, piles, [...lotsIn(ranked), name]),
        }
      : draw(election, before, name)
  return { ...outcome, tied, carried: elected.elected.length === seats, election: elected }
}
