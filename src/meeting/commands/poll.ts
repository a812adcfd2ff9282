import { foldText } from '../model/fields.ts'
import type { MemberId } from '../model/member.ts'
import type { Choice, Outcome } from '../assembly/data.ts'
import { tally } from '../voting/poll.ts'
import { choiceText } from '../voting/marks.ts'
import { marksRefusal } from '../voting/marks-refusal.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Poll, PollEnding } from '../model/poll.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import { refuse } from '../model/rejections.ts'
import { tallyLines } from '../voting/question.ts'
import { hasMissedDeadline } from '../voting/deadline.ts'

/**
 * A vote as it was sent. `answer` is null if the frame had no valid one, `poll` if it named none. `for`: the principal,
 * if the sender votes for somebody else.
 */
export type Vote = {
  by: MemberId
  question: string
  poll: number | null
  answer: Choice | null
  for?: MemberId
  /** Set by `markInTime`. */
  isInTime?: true
}

/**
 * Decides a vote: a rejection, null if nothing changes, or the answer and its line for the record. For a
 * proxy vote, `principal` is the represented member's name. `refusal` checks eligibility.
 */
export function castVote(
  poll: Poll | null,
  vote: Vote,
  name: string,
  now: Millis,
  {
    principal = null,
    refusal = () => null,
  }: { principal?: string | null; refusal?: () => Rejection | null } = {},
): Rejection | { answer: Choice; line: SystemLine } | null {
  if (!poll || (now >= poll.endsAt && !vote.isInTime && !hasMissedDeadline(poll, now)))
    return refuse('noPoll')
  if (foldText(vote.question) !== poll.question || (vote.poll !== null && vote.poll !== poll.id))
    return refuse('wrongQuestion')
  const refused = refusal()
  if (refused) return refused
  const text = textOf(poll, vote.answer)
  if (isRejection(text)) return text
  if (vote.answer === null) return refuse('invalid', { field: 'vote' })
  const before = poll.ledger.entries.get(vote.for ?? vote.by)?.choice ?? null
  if (before !== null && String(before) === String(vote.answer)) return null
  const code = before === null ? 'voted' : 'voteChanged'
  const line =
    principal === null
      ? systemLine(code, { name, answer: text })
      : systemLine(`${code}For`, { name, principal, answer: text })
  return { answer: vote.answer, line }
}

/** The choice as text for the record, or a rejection if it is invalid. */
function textOf({ answers, election }: Poll, choice: Choice | null): string | Rejection {
  const refused = election ? marksRefusal(election, answers.length, choice) : null
  if (refused) return refused
  const isVote = choice !== null && (election !== undefined || typeof choice === 'number')
  return (isVote ? choiceText(answers, choice, election) : undefined) ?? refuse('invalid', { field: 'vote' })
}

/** The lines that end a poll in the record. */
export function endingLines(poll: Poll, ending: PollEnding, outcome?: Outcome): SystemLine[] {
  if (ending === 'aborted') return [systemLine('pollAborted')]
  // In a secret vote all issued papers may be in while some attendees never drew one.
  const isByAll = ending === 'voted' && !poll.secret && !poll.hall && !poll.declared
  return [systemLine(isByAll ? 'allVoted' : 'pollEnded'), ...tallyLines(poll.answers, tally(poll), outcome)]
}
