import type { Millis } from '../../hub/telling.ts'
import type { Choice, Outcome, QuestionResult } from '../assembly/data.ts'
import type { MemberId } from './member.ts'
import type { Question, QuestionDraft } from './question.ts'

/** What an admin asked for, its texts already folded (see `foldText`) and its limits checked. */
export type PollDraft = {
  question: string
  answers: string[]
  minutes: number
  /** Set if the assembly's rules will decide the poll. */
  assembly?: QuestionDraft
}

/** A running poll. `votes` holds each member's index into `answers`, or their marks in an election. */
export type Poll = {
  id: number
  question: string
  answers: string[]
  votes: Map<MemberId, Choice>
  endsAt: Millis
  /** Set if the assembly's rules decide the poll. */
  assembly?: Question
}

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
