import type { Millis } from '../../hub/telling.ts'
import type { QuestionTerms } from '../assembly/data.ts'
import type { Terms } from '../assembly/terms.ts'
import type { ByHolder } from './by-holder.ts'
import type { MemberId } from './member.ts'
import type { PackedSecret, SecretVote } from './secret.ts'
import type { HallVote } from '../hall/data.ts'

/**
 * The terms beyond those of a plain poll. `anyway`: whether to put the question even without a quorum. `fewAgree`: those
 * on paper were told that they are too few for a secret, and agree.
 */
export type QuestionDraft = Omit<Terms, 'question' | 'answers' | 'minutes'> & {
  anyway: boolean
  fewAgree?: boolean
}

/** A poll that is decided by rules. */
export type Question = QuestionTerms & {
  /** The members who may vote on it; latecomers may be added. */
  electors: Set<MemberId>
  /** For each vote cast by proxy, the member who cast it. */
  casters: ByHolder<MemberId>
  secret?: SecretVote
  hall?: HallVote
  /** The time since which every elector of a secret vote has a paper. */
  completeAt?: Millis
}

/** A `Question` as plain data. */
export type PackedQuestion = QuestionTerms & {
  electors: MemberId[]
  casters: [MemberId, MemberId][]
  secret?: PackedSecret
  hall?: HallVote
}

/**
 * Somebody who may vote on a question. If they were absent, `holder` is the member who held their vote at the
 * time.
 */
export type Elector = { member: MemberId; holder: MemberId | null; barred: boolean }

/** A question as it is put. */
export type Put = { terms: QuestionTerms; electors: Elector[]; hall?: HallVote }
