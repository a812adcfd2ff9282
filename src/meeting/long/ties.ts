// Nobody can decide a tie of a long vote after its end, so the count settles those that it can.

import { randomInt } from 'node:crypto'
import { inSteps } from '../../counting/in-steps.ts'
import type { Election, Outcome, Rules, Tiebreak } from '../assembly/data.ts'
import { inSlices } from '../parts/ballot/list.ts'
import type { SystemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import { tieLine } from '../voting/lines.ts'
import { drawFor } from '../voting/lots.ts'
import { breakTie } from '../voting/outcome.ts'
import { rankedLines } from '../voting/ranked-lines.ts'
import { isRanked } from '../voting/ranks.ts'
import { blocLines } from '../voting/result-lines.ts'

export type Chair = Readonly<{ id: MemberId; name: string }>

const byLot = (among: readonly number[]): Tiebreak => ({
  ...{ by: 'lot', name: 'Plenum' },
  answer: among[randomInt(among.length)] as number,
})

/** The yes or no of the only chair. One who has only a casting vote has had it in the count. */
function byChair(
  { ledger, roles }: Question,
  rules: Rules,
  [chair, second]: readonly Chair[],
): Tiebreak | null {
  const answer = chair && !second && !rules.castingVoteOnly ? ledger.entries.get(chair.id)?.choice : null
  return chair && typeof answer === 'number' && roles?.[answer] !== 'abstain'
    ? { by: 'chair', name: chair.name, answer }
    : null
}

/** A ranked count cannot go on without a lot. In other elections one is drawn only where the rules know it. */
const drawsLots = ({ majority }: Question, { method }: Election, { majorities }: Rules): boolean =>
  isRanked(method) ||
  [majority, majorities['persons'] ?? majorities['ordinary']].some((one) => one?.tie === 'lot')

/** Yields the outcome after each casting vote or lot, with its lines. `chairs` are those whose vote may be shown. */
export async function* settleTie(
  question: Question,
  counted: Outcome,
  rules: Rules,
  chairs: readonly Chair[],
): AsyncGenerator<{ outcome: Outcome; lines: SystemLine[] }> {
  const { answers, election, roles, majority } = question
  if (!counted.tied) return
  if (!election) {
    const sides = answers.flatMap((_, answer) => (roles?.[answer] === 'abstain' ? [] : [answer]))
    const tiebreak = majority?.tie === 'lot' ? byLot(sides) : byChair(question, rules, chairs)
    if (!tiebreak) return
    const outcome = breakTie(counted, question, tiebreak)
    yield { outcome, lines: [tieLine(tiebreak, answers), ...blocLines(question, outcome)] }
    return
  }
  let outcome = counted
  while (outcome.tied && outcome.election && drawsLots(question, election, rules)) {
    const [before, lot] = [outcome, byLot(outcome.election.runOff)]
    outcome = await inSteps(() => drawFor(before, election, lot.answer), inSlices())
    const { ranked } = outcome.election ?? {}
    const further = ranked ? rankedLines(election, answers, ranked, before.election?.ranked) : []
    yield { outcome, lines: [tieLine(lot, answers), ...further] }
  }
}
