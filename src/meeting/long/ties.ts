// Nobody can decide a tie of a long vote after its end, so the count settles those that it can.

import { randomInt } from 'node:crypto'
import type { Election, Outcome, Rules, Tiebreak } from '../assembly/data.ts'
import type { SystemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import { afterTiebreak } from '../voting/lots.ts'
import { isRanked } from '../voting/ranks.ts'
import type { Answered } from './put.ts'

type Chair = Readonly<{ id: MemberId; name: string }>

const byLot = (among: readonly number[]): Tiebreak => ({
  ...{ by: 'lot', name: 'Plenum' },
  answer: among[randomInt(among.length)] as number,
})

/** The yes or no of the chair who has only a casting vote, or else the counted vote of the only chair. */
function byChair({ ledger, roles, casting }: Answered, chair: Chair | null): Tiebreak | null {
  const answer = casting ?? (chair && ledger.entries.get(chair.id)?.choice)
  return chair && typeof answer === 'number' && roles?.[answer] !== 'abstain'
    ? { by: 'chair', name: chair.name, answer }
    : null
}

/** A ranked count cannot go on without a lot. In other elections one is drawn only where the rules know it. */
export const drawsLots = (
  { majority }: Pick<Question, 'majority'>,
  { method }: Election,
  { majorities }: Rules,
): boolean =>
  isRanked(method) ||
  [majority, majorities['persons'] ?? majorities['ordinary']].some((one) => one?.tie === 'lot')

/** Yields the outcome after each casting vote or lot, with its lines. `chair` is the voter whose answer may decide it. */
export function* settleTie(
  question: Answered,
  counted: Outcome,
  rules: Rules,
  chair: Chair | null,
): Generator<{ outcome: Outcome; lines: SystemLine[] }> {
  const { answers, election, roles, majority } = question
  if (!counted.tied || election?.openTie) return
  if (!election) {
    const sides = answers.flatMap((_, answer) => (roles?.[answer] === 'abstain' ? [] : [answer]))
    const tiebreak = majority?.tie === 'lot' ? byLot(sides) : byChair(question, chair)
    if (tiebreak) yield afterTiebreak(question, counted, tiebreak)
    return
  }
  let outcome = counted
  while (outcome.tied && outcome.election && drawsLots(question, election, rules)) {
    const drawn = afterTiebreak(question, outcome, byLot(outcome.election.runOff))
    outcome = drawn.outcome
    yield drawn
  }
}
