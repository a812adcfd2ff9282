import type { Election, Outcome } from '../assembly/data.ts'
import type { DecidingTerms, Ties } from '../assembly/outcome.ts'
import { draw, elect } from './elect.ts'
import type { Counted } from './marks.ts'

/** Returns an election's outcome in the form common to all questions. `yes` counts the papers with a mark. */
export function electionOutcome(
  question: DecidingTerms,
  election: Election,
  counted: Counted,
  ties: Ties = 'deciding',
): Outcome {
  const { majority, census, barred, electors } = question
  const basis = { electors: electors.size, entitled: census.entitled - barred.length }
  const { tied, ...elected } = elect(election, majority, counted, basis, ties)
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
  const { tied, ...elected } = draw(election, outcome.election, name)
  return { ...outcome, tied, carried: !tied, election: elected }
}
