import { draw } from '../../counting/marks.ts'
import type { Election, Outcome, QuestionTerms, Tiebreak } from '../assembly/data.ts'
import { electByRanks } from './ranked-count.ts'
import { isRanked, lotsIn } from './ranks.ts'
import type { SystemLine } from '../model/lines.ts'
import { tieLine } from './lines.ts'
import { breakTie } from './outcome.ts'
import { rankedLines } from './ranked-lines.ts'
import { blocLines } from './result-lines.ts'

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

/** Whether this candidate's withdrawal would narrow or end a tie. A tie in a ranked count needs a lot. */
export const canStandDown = ({ tied, election }: Outcome, name: number): boolean =>
  tied && election !== undefined && !election.ranked && election.runOff.includes(name)

/** The outcome after a tied candidate has withdrawn. The others are elected once there is a seat for each. */
export function standDown(outcome: Outcome, { seats }: Election, name: number): Outcome {
  if (!outcome.election) return outcome
  const { elected, runOff, stoodDown = [] } = outcome.election
  const left = runOff.filter((one) => one !== name)
  const tied = elected.length + left.length > seats
  const seated = tied ? { runOff: left } : { elected: [...elected, ...left], runOff: [] }
  return {
    ...outcome,
    tied,
    carried: !tied,
    election: { ...outcome.election, ...seated, stoodDown: [...stoodDown, name] },
  }
}

type Tied = Partial<Pick<QuestionTerms, 'number' | 'roles' | 'election' | 'bloc'>> & {
  answers: readonly string[]
}

/** The outcome after a casting vote or a lot, and the lines that record it. */
export function afterTiebreak(
  question: Tied,
  tied: Outcome,
  tiebreak: Tiebreak,
): { outcome: Outcome; lines: SystemLine[] } {
  const { answers, election, roles = null } = question
  const outcome = election ? drawFor(tied, election, tiebreak.answer) : breakTie(tied, { roles }, tiebreak)
  const ranked = outcome.election?.ranked
  const further =
    election && ranked
      ? rankedLines(election, answers, ranked, tied.election?.ranked)
      : blocLines(question, outcome)
  return { outcome, lines: [tieLine(tiebreak, answers), ...further] }
}
