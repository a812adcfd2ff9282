import { castersOf } from '../model/by-holder.ts'
import type { PackedQuestion, Question } from '../model/question.ts'
import type { QuestionTerms } from './data.ts'
import type { MemberId } from '../model/member.ts'
import { packSecret, unpackSecret } from '../ballot/state.ts'

export const packQuestion = ({ electors, casters, secret, ...terms }: Question): PackedQuestion => ({
  ...terms,
  ...(secret && { secret: packSecret(secret) }),
  electors: Array.from(electors),
  casters: Array.from(casters),
})

export const unpackQuestion = ({ electors, casters, secret, ...terms }: PackedQuestion): Question => ({
  ...terms,
  ...(secret && { secret: unpackSecret(secret) }),
  electors: new Set(electors),
  casters: castersOf(casters),
})

/** Returns the terms that were fixed when the question was put. */
export const termsOf = (question: QuestionTerms): QuestionTerms => {
  const { number, kind, mode, roles, majority, repeats, barred, census, item, election, seal, signers } =
    question
  return {
    ...{ number, kind, mode, roles, majority, repeats, barred, census },
    ...(question.minutes !== undefined && { minutes: question.minutes }),
    ...(item !== undefined && { item }),
    ...(election && { election }),
    ...(seal && { seal }),
    ...(signers && { signers }),
    ...(question.manner && { manner: question.manner }),
  }
}

/** The members whose votes `holder` has cast on this question, or whose ballot papers they have drawn. */
export function votesUsedBy({ casters, secret, hall }: Question, holder: MemberId): MemberId[] {
  const drawn = secret?.papers.heldBy(holder).filter((member) => member !== holder) ?? []
  const used = [...casters.heldBy(holder), ...drawn]
  for (const [id, by] of Object.entries(hall?.voters ?? {}))
    if (by === holder && Number(id) !== holder && !casters.has(Number(id))) used.push(Number(id))
  return used
}
