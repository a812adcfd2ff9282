import type { Rejection } from '../../../hub/rejection.ts'
import { personsAmong } from '../../voting/census.ts'
import type { QuestionTerms } from '../../assembly/data.ts'
import type { Roll } from '../../model/assembly.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import type { InAssembly } from '../../model/view.ts'
import { refuse } from '../../model/rejections.ts'
import { couldCarry, couldDeclare } from '../../voting/outcome.ts'
import { isRanked } from '../../voting/ranks.ts'
import { electorateOf, hasUnequalVotes } from '../../voting/weights.ts'
import { minVoters, areFew } from '../../voting/secrecy.ts'

/** Why a question cannot be put to this hall, or null. `people` are those who cast its votes. */
export function hallRefusal(
  { assembly: { parts, roll }, attendees }: Pick<InAssembly, 'assembly' | 'attendees'>,
  question: QuestionTerms & { answers: readonly string[]; electors: ReadonlySet<MemberId> },
  people: ReadonlySet<MemberId>,
): Rejection | null {
  const { mode, manner, electors } = question
  const online = personsAmong(
    attendees,
    Array.from(people).filter((member) => parts.hall.get(member) !== 'paper'),
  )
  const isAnyOnPaper = Array.from(people).some((member) => parts.hall.get(member) === 'paper')
  if (mode === 'secret' && isAnyOnPaper && question.census.shares?.perPaper) return refuse('papersOneWay')
  if (mode === 'secret' && online < minVoters) return refuse('tooFewOnline', { min: minVoters })
  if (question.declared && !couldDeclare(question.declared, question, electorateOf(roll, electors)))
    return refuse('tooFewToAssent')
  if (manner !== 'assent') return null
  return couldCarry(question, electorateOf(roll, electors)) ? null : refuse('tooFewToAssent')
}

/** Those of `people` who would vote secretly on paper, if they are too few for that to be a secret. Otherwise nobody. */
export function fewOnPaper(
  { assembly, attendees }: Pick<InAssembly, 'assembly' | 'attendees'>,
  question: Pick<QuestionTerms, 'mode' | 'manner'>,
  people: ReadonlySet<MemberId>,
): MemberId[] {
  const all = Array.from(people)
  if (question.manner === 'paper') return personsAmong(attendees, all) < minVoters ? all : []
  const onPaper = all.filter((member) => assembly.parts.hall.get(member) === 'paper')
  return question.mode === 'secret' && areFew(onPaper) ? onPaper : []
}

/** The term as it holds. Only an open vote has it, and hands can show neither ranks nor unequal shares. */
export function hallTotalsIn(
  roll: Roll,
  terms: Pick<QuestionTerms, 'hallTotals' | 'mode' | 'manner' | 'majority' | 'barred' | 'election'>,
): Pick<QuestionTerms, 'hallTotals'> {
  const { hallTotals, mode, manner, election } = terms
  if (hallTotals === undefined || manner || mode === 'secret') return {}
  return { hallTotals: hallTotals && !isRanked(election?.method) && !hasUnequalVotes(roll, terms) }
}

export const mannerLines = ({ number, manner }: Pick<QuestionTerms, 'number' | 'manner'>): SystemLine[] =>
  manner ? [systemLine('heldInHall', { number, manner })] : []
