import type { QuestionTerms } from './data.ts'
import type { MemberId } from '../rules/member.ts'
import type { Millis } from '../../hub/telling.ts'
import { type PackedSecret, packSecret, type SecretVote, unpackSecret } from '../ballot/state.ts'
import type { Terms } from './terms.ts'

/** The terms beyond those of a plain poll. `anyway`: whether to put the question even without a quorum. */
export type QuestionDraft = Omit<Terms, 'question' | 'answers' | 'minutes'> & { anyway: boolean }

/** A poll that is decided by rules. */
export type Question = QuestionTerms & {
  /** The members who may vote on it; latecomers may be added. */
  electors: Set<MemberId>
  /** For each vote cast by proxy, the member who cast it. */
  casters: Map<MemberId, MemberId>
  secret?: SecretVote
  /** The time since which every elector of a secret vote has a paper. */
  completeAt?: Millis
}

/** A `Question` as plain data. */
export type PackedQuestion = QuestionTerms & {
  electors: MemberId[]
  casters: [MemberId, MemberId][]
  secret?: PackedSecret
}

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
  casters: new Map(casters),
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
  }
}

/** The members whose votes `holder` has cast on this question, or whose ballot papers they have drawn. */
export function votesUsedBy({ casters, secret }: Question, holder: MemberId): MemberId[] {
  const used: MemberId[] = []
  for (const [member, by] of casters) if (by === holder) used.push(member)
  for (const { member, by } of secret?.papers.values() ?? [])
    if (by === holder && member !== holder) used.push(member)
  return used
}
