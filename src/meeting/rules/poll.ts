import type { MemberId } from './member.ts'
import type { Choice, Outcome, QuestionResult } from '../assembly/data.ts'
import { type Question, type QuestionDraft, termsOf } from '../assembly/question.ts'
import { choiceText, countMarks } from '../election/marks.ts'
import { marksRefusal } from '../election/vote.ts'
import { isRejection, reject, type Rejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import { withoutDirections } from '../../hub/text.ts'

/** What an admin asked for, its texts already folded (see `foldText`) and its limits checked. */
export type PollDraft = {
  question: string
  answers: string[]
  minutes: number
  /** Where rules are to decide it. */
  assembly?: QuestionDraft
}

/** A poll under way. `votes` holds one answer (an index into `answers`) a member, and of an election their marks. */
export type Poll = {
  id: number
  question: string
  answers: string[]
  votes: Map<MemberId, Choice>
  endsAt: Millis
  /** Where rules decide it. */
  assembly?: Question
}

/** Why a poll ended; `ended`: a chair has ended it before its time. */
export type PollEnding = 'voted' | 'time' | 'ended' | 'finished' | 'aborted'

/** How a poll ended; an aborted one has no `tally`. The rest is known where rules have decided it. */
export type PollResult = {
  id: number
  question: string
  answers: string[]
  tally: number[] | null
  ending: PollEnding
} & Partial<QuestionResult>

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
}

/** The time for which the question of a poll that ended may not be asked again: votes name only the question. */
export const sameQuestionMs = 10_000

/** White space folded and trimmed, for the stock page sends back what the browser rendered; and without what turns text. */
export function foldText(text: string): string {
  return withoutDirections(text).replace(/\s+/g, ' ').trim()
}

/**
 * Says what a vote does: a rejection, null where it changes nothing, or the answer and the line of the record. `principal`: the
 * name of whose vote it is, where somebody else casts it. `refusal`: why they may not.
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
): Rejection | { answer: Choice; line: string } | null {
  if (!poll || now >= poll.endsAt) return reject('There is no active poll')
  if (foldText(vote.question) !== poll.question || (vote.poll !== null && vote.poll !== poll.id))
    return reject('Vote for the wrong question received')
  const refused = refusal()
  if (refused) return refused
  const text = textOf(poll, vote.answer)
  if (isRejection(text)) return text
  if (vote.answer === null) return reject('Invalid vote')
  const before = poll.votes.get(vote.for ?? vote.by)
  if (String(before) === String(vote.answer)) return null
  const isFirst = before === undefined
  if (principal !== null)
    return {
      answer: vote.answer,
      line: `${name} ${isFirst ? 'voted' : 'changed their vote'} for ${principal}: ${text}`,
    }
  const line = isFirst ? `${name} voted ${text}` : `${name} changed their vote to ${text}`
  return { answer: vote.answer, line }
}

/** What has been chosen, in the words of the record, or why it cannot be. */
function textOf({ answers, assembly }: Poll, choice: Choice | null): string | Rejection {
  const election = assembly?.election
  const refused = election ? marksRefusal(election, answers.length, choice) : null
  if (refused) return refused
  const isVote = choice !== null && (election !== undefined || typeof choice === 'number')
  return (isVote ? choiceText(answers, choice, election) : undefined) ?? reject('Invalid vote')
}

/** What has been voted so far, as far as it can be read; null is a blank paper of a secret vote. */
export const choicesIn = ({ votes, assembly }: Pick<Poll, 'votes' | 'assembly'>): (Choice | null)[] =>
  assembly?.secret
    ? Array.from(assembly.secret.urn.values()).flatMap(({ choice }) => (choice === 'unread' ? [] : [choice]))
    : Array.from(votes.values())

/** Votes for each answer, as long as the poll has answers. */
export function tally(poll: Poll): number[] {
  const cast = choicesIn(poll)
  if (poll.assembly?.election) return countMarks(poll.answers.length, cast).yes
  const counts = poll.answers.map(() => 0)
  for (const answer of cast) if (typeof answer === 'number') counts[answer] = (counts[answer] ?? 0) + 1
  return counts
}

/** `outcome`: where rules have decided it. */
export function resultOf(poll: Poll, ending: PollEnding, outcome?: Outcome): PollResult {
  const { id, question, answers, assembly } = poll
  const result = { id, question, answers, tally: ending === 'aborted' ? null : tally(poll), ending }
  return assembly ? { ...result, ...termsOf(assembly), outcome: outcome ?? null } : result
}

/** The lines that end a poll in the record. */
export function endingLines(poll: Poll, ending: PollEnding): string[] {
  if (ending === 'aborted') return ['The current poll has been aborted']
  const counts = tally(poll)
  // In a secret vote all issued papers may be in while some attendees never drew one.
  const isByAll = ending === 'voted' && !poll.assembly?.secret
  return [
    isByAll ? 'All attendees have voted, poll has completed.' : 'Poll has completed',
    ...poll.answers.map((answer, index) => {
      const votes = counts[index] ?? 0
      return `Answer "${answer}": ${votes} ${votes === 1 ? 'vote' : 'votes'}`
    }),
  ]
}
