import { foldText } from '../fields.ts'
import type { MemberId } from '../model/member.ts'
import type { Choice, Outcome } from '../assembly/data.ts'
import { countChoices } from '../voting/method.ts'
import { termsOf } from '../assembly/question.ts'
import { choiceText } from '../voting/marks.ts'
import { marksRefusal } from '../voting/marks-refusal.ts'
import { shownOutcome } from '../voting/withheld.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Poll, PollEnding, PollResult } from '../model/poll.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import { refuse } from '../rejections.ts'
import { namelessIn } from '../hall/voters.ts'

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

/** How long an ended poll's question may not be asked again, because votes name only the question. */
export const sameQuestionMs = 10_000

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
  if (!poll || (now >= poll.endsAt && !vote.isInTime)) return refuse('noPoll')
  if (foldText(vote.question) !== poll.question || (vote.poll !== null && vote.poll !== poll.id))
    return refuse('wrongQuestion')
  const refused = refusal()
  if (refused) return refused
  const text = textOf(poll, vote.answer)
  if (isRejection(text)) return text
  if (vote.answer === null) return refuse('invalid', { field: 'vote' })
  const before = poll.votes.get(vote.for ?? vote.by)
  if (String(before) === String(vote.answer)) return null
  const code = before === undefined ? 'voted' : 'voteChanged'
  const line =
    principal === null
      ? systemLine(code, { name, answer: text })
      : systemLine(`${code}For`, { name, principal, answer: text })
  return { answer: vote.answer, line }
}

/** The choice as text for the record, or a rejection if it is invalid. */
function textOf({ answers, assembly }: Poll, choice: Choice | null): string | Rejection {
  const election = assembly?.election
  const refused = election ? marksRefusal(election, answers.length, choice) : null
  if (refused) return refused
  const isVote = choice !== null && (election !== undefined || typeof choice === 'number')
  return (isVote ? choiceText(answers, choice, election) : undefined) ?? refuse('invalid', { field: 'vote' })
}

/** The readable choices cast so far. Null is a blank ballot in a secret vote. */
export const choicesIn = ({ votes, assembly }: Pick<Poll, 'votes' | 'assembly'>): (Choice | null)[] => [
  ...(assembly?.secret
    ? Array.from(assembly.secret.urn.values()).flatMap(({ choice }) => (choice === 'unread' ? [] : [choice]))
    : votes.values()),
  ...namelessIn(assembly),
]

/** The number of votes for each of the poll's answers. */
export const tally = (poll: Poll): number[] =>
  countChoices({ answers: poll.answers, election: poll.assembly?.election }, choicesIn(poll)).yes

/** `outcome` is given if the assembly's rules decided the poll. */
export function resultOf(poll: Poll, ending: PollEnding, outcome?: Outcome): PollResult {
  const { id, question, answers, assembly } = poll
  const result = { id, question, answers, tally: ending === 'aborted' ? null : tally(poll), ending }
  return assembly ? { ...result, ...termsOf(assembly), outcome: outcome ?? null } : result
}

/** A result as it is sent to clients. */
export function shownResult(result: PollResult): PollResult {
  const outcome = result.outcome && shownOutcome(result.outcome)
  return outcome ? { ...result, ...(outcome.election && { tally: outcome.tally }), outcome } : result
}

/** The lines that end a poll in the record. */
export function endingLines(poll: Poll, ending: PollEnding, outcome?: Outcome): SystemLine[] {
  if (ending === 'aborted') return [systemLine('pollAborted')]
  const counts = tally(poll)
  // In a secret vote all issued papers may be in while some attendees never drew one.
  const isByAll = ending === 'voted' && !poll.assembly?.secret && !poll.assembly?.hall
  // Pages add these lines up, so write all or none. The result carries the numbers that are shown.
  const answers = outcome?.election?.withheld || outcome?.assent ? [] : poll.answers
  return [
    systemLine(isByAll ? 'allVoted' : 'pollEnded'),
    ...answers.map((answer, index) => systemLine('tally', { answer, votes: counts[index] ?? 0 })),
  ]
}
