import type { Millis } from '../../hub/telling.ts'
import type { Choice, Outcome, QuestionResult, QuestionTerms } from '../assembly/data.ts'
import type { MemberId } from './member.ts'
import type { Finding, QuestionDraft, PackedQuestion, Signs } from './question.ts'
import type { Ledger } from './ledger.ts'
import type { SecretVote } from './secret.ts'
import type { HallVote } from '../voting/data.ts'

/** What an admin asked for, its texts already folded (see `foldText`) and its limits checked. */
export type PollDraft = {
  question: string
  answers: string[]
  minutes: number
  /** Set if the assembly's rules will decide the poll. */
  assembly?: QuestionDraft
}

type Running = {
  id: number
  question: string
  answers: string[]
  endsAt: Millis
  ledger: Ledger
  secret?: SecretVote
  /** What the hall's tellers have entered. The ledger says whose votes they count. */
  hall?: Omit<HallVote, 'voters'>
  /** The time since which every elector of a secret vote has a paper. */
  completeAt?: Millis
  /** Whether the last change to the meeting came after `endsAt`, while the poll waits for the hall. */
  isPastDeadline?: boolean
  /** Set once it is stored that the deadline has passed. A plain poll has neither this nor the next two. */
  isTimeUp?: true
  /** Whether a line has said for whom it waits. */
  isWaitTold?: boolean
  /** When the poll was read from the database, as after a restart. */
  loadedAt?: Millis
  /** The members whose votes it waits for, although they are not in the ledger yet. */
  expected?: Set<MemberId>
  /** The members whose votes in advance cannot count in it, and so make no quorum. */
  leftOut?: MemberId[]
  signs?: Signs
  finding?: Finding
}

/** A running poll that rules decide. */
export type Question = Running & QuestionTerms

/** A plain poll is a question without a majority, a number or a census. Whoever attends has a vote in it. */
export type PlainTerms = Omit<QuestionTerms, 'kind' | 'census'> & { kind: 'plain' }

export type Poll = Question | (Running & PlainTerms)

/** A running poll as plain data, as it is loaded and sent between nodes. A plain poll has no `assembly`. */
export type PackedPoll = Pick<Running, 'id' | 'question' | 'answers' | 'isWaitTold'> & {
  endsInMs: number
  votes: [MemberId, Choice][]
  assembly?: PackedQuestion
}

export const questionOf = (poll: Poll | null): Question | null => (poll?.kind === 'plain' ? null : poll)

/** Why a poll ended; `ended`: a chair has ended it before its time. */
export type PollEnding = 'voted' | 'time' | 'ended' | 'finished' | 'aborted'

/**
 * A poll's result; an aborted one has no `tally`. The other fields are set if the assembly's rules decided
 * it.
 */
export type PollResult = {
  id: number
  question: string
  answers: string[]
  tally: Outcome['tally'] | null
  ending: PollEnding
} & Partial<QuestionResult>
