import type { Rejection } from '../../hub/rejection.ts'
import type { QuestionTerms } from '../assembly/data.ts'
import { outcomeOf } from '../voting/outcome.ts'
import { minVoters } from '../ballot/state.ts'
import type { Assembly } from '../model/assembly.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/question.ts'
import { refuse } from '../rejections.ts'
import { weightsCast } from '../voting/weights.ts'

/** Why a question cannot be put to this hall, or null. `people` are those who cast its votes. */
export function hallRefusal(
  { parts, roll }: Assembly,
  question: Question & { answers: readonly string[] },
  people: ReadonlySet<MemberId>,
): Rejection | null {
  const { mode, manner, roles, electors } = question
  const online = Array.from(people).filter((member) => parts.hall.get(member) !== 'paper').length
  if (mode === 'secret' && online < minVoters) return refuse('tooFewOnline', { min: minVoters })
  if (manner !== 'assent') return null
  const allYes = Array.from(electors, () => roles?.indexOf('yes') ?? 0)
  const weights = weightsCast(roll, electors, question, electors.size)
  return outcomeOf(question, allYes, 'deciding', weights).carried ? null : refuse('tooFewToAssent')
}

export const mannerLines = ({ number, manner }: Pick<QuestionTerms, 'number' | 'manner'>): SystemLine[] =>
  manner ? [systemLine('heldInHall', { number, manner })] : []
