import type { QuestionTerms } from '../assembly/data.ts'
import type { ChosenElection, Terms } from '../assembly/terms.ts'
import type { HeldVotes } from './advance.ts'
import type { MemberId } from './member.ts'
import type { PackedSecret } from './secret.ts'
import type { HallVote, Purpose } from '../voting/data.ts'
import type { Happening } from '../incidents/kinds.ts'

/**
 * The terms beyond those of a plain poll. `anyway`: whether to put the question even without a quorum. `fewAgree`: those
 * on paper were told that they are too few for a secret, and agree. `advanceKnown`: the chair knows that votes in
 * advance will not count, or were cast on another wording.
 */
export type QuestionDraft = Omit<Terms, 'question' | 'answers' | 'minutes'> & {
  purpose?: Purpose
  /** Whether the chair was asked to word the motion from its clauses or amendments. */
  isWorded?: boolean
  /** The sleepers whom the chair marks as gone. */
  gone?: MemberId[]
  isMajorityChosen?: boolean
  chosenElection?: ChosenElection
  itemStamp?: number
  anyway: boolean
  fewAgree?: boolean
  advanceKnown?: boolean
}

/** Everybody who has counted as there during a question, and whether they have connected or been checked in since its start. */
export type Signs = Map<MemberId, boolean>

/** What chairs have said in a running question about those who gave no sign. */
export type Finding = {
  /** The chair who was shown those whose votes are `missing`, and the one who was shown those in the `hall`. */
  askedBy: { missing?: string; hall?: string }
  /** `votes` are the members whose votes go with that person. */
  gone: { member: MemberId; by: string; byId: MemberId; votes: MemberId[] }[]
}

/** The terms and the ledger of a question, as plain data. `casters`: for each vote cast by proxy, who cast it. */
export type PackedQuestion = QuestionTerms & {
  electors: MemberId[]
  casters: [MemberId, MemberId][]
  /** The electors who have been there themselves. */
  present?: MemberId[]
  secret?: PackedSecret
  hall?: HallVote
  held?: HeldVotes
  leftOut?: MemberId[]
  signs?: [MemberId, boolean][]
  finding?: Finding
  isTimeUp?: true
}

/**
 * Somebody who may vote on a question. If they were absent, `holder` is the member who held their vote at the
 * time.
 */
export type Elector = { member: MemberId; holder: MemberId | null; barred: boolean }

/** A question as it is put. */
export type Put = {
  terms: QuestionTerms
  electors: Elector[]
  hall?: HallVote
  held?: HeldVotes
  leftOut?: MemberId[]
  incidents?: Happening[]
}
