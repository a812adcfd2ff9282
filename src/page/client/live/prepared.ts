import { maxNames } from '../../../meeting/voting/marks.ts'
import type { Draft } from './protocol.ts'
import { areWordsTooLong } from '../../../meeting/voting/words.ts'
import { hasCrossedAnswer, meaningOf, usualRoles } from '../../../meeting/voting/answer-roles.ts'

/** A poll that the chair has prepared. `held`: it was started once. */
export type Prepared = Draft & { id: string; held: boolean }

export type PreparedPolls = readonly Prepared[]

/** Appends a poll, or replaces the one with the same id. */
export function keep(polls: PreparedPolls, poll: Prepared): PreparedPolls {
  return polls.some(({ id }) => id === poll.id)
    ? polls.map((one) => (one.id === poll.id ? poll : one))
    : [...polls, poll]
}

/** Moves one up (-1) or down (1). */
export function move(polls: PreparedPolls, id: string, by: -1 | 1): PreparedPolls {
  const from = polls.findIndex((poll) => poll.id === id)
  const [moved, other] = [polls[from], polls[from + by]]
  if (!moved || !other) return polls
  return polls.with(from, other).with(from + by, moved)
}

export const remove = (polls: PreparedPolls, id: string): PreparedPolls =>
  polls.filter((poll) => poll.id !== id)

/**
 * A reason why the server would refuse a draft. `index` is the answer at which it is shown. Excess length is always
 * shown at its field: see `excess`.
 */
export type Fault =
  | { type: 'question' | 'minutes' | 'long' | 'roles' | 'abstain' }
  | { type: 'answers' | 'equal'; index: number }

/** Whether both polls ask the same thing. */
export const isSame = (
  one: Pick<Draft, 'question' | 'answers'>,
  other: Pick<Draft, 'question' | 'answers'>,
): boolean => one.question === other.question && one.answers.join('\n') === other.answers.join('\n')

/** Marks the polls that match `held` as held. Its repeat is still to come. */
export const holdOf = (
  polls: PreparedPolls,
  held: Pick<Draft, 'question' | 'answers'> & { id?: number },
): PreparedPolls =>
  polls.map((poll) =>
    isSame(poll, held) && (!poll.repeats || poll.repeats !== held.id) ? { ...poll, held: true } : poll,
  )

/**
 * Returns the number of characters over the limit, counted as the server does: code points, with white space folded.
 */
export const excess = (text: string, limit: number): number =>
  text.length <= limit ? 0 : Math.max(0, Array.from(fold(text)).length - limit)

export const fold = (text: string): string => text.replace(/\s+/gu, ' ').trim()

/** The draft as it will be sent: white space folded, empty answers left out. */
export function tidy({ question, answers, minutes, ...rules }: Draft): Draft {
  return {
    question: fold(question),
    answers: answers.map(fold).filter((text) => text !== ''),
    minutes,
    ...rules,
  }
}

/** The first thing that is wrong with a draft. */
export function faultOf(
  draft: Draft,
  limits: { question: number; answer: number; answers: number; minutes: number },
): Fault | null {
  const { question, answers, minutes } = tidy(draft)
  if (question === '') return { type: 'question' }
  const filled = draft.answers.map(fold)
  const [min, max] = draft.kind === 'election' ? [1, maxNames] : [2, limits.answers]
  if (answers.length < min || answers.length > max)
    return { type: 'answers', index: (filled[0] ?? '') === '' ? 0 : 1 }
  const repeated = filled.findIndex((text, index) => text !== '' && filled.indexOf(text) < index)
  if (repeated !== -1) return { type: 'equal', index: repeated }
  if (excess(question, limits.question) > 0 || answers.some((text) => excess(text, limits.answer) > 0))
    return { type: 'long' }
  if (areWordsTooLong(draft)) return { type: 'long' }
  if (draft.kind === 'motion' && !draft.roles && hasCrossedAnswer({ answers, roles: usualRoles(answers) }))
    return { type: 'roles' }
  if (draft.kind === 'choice' && answers.some((text) => meaningOf(text) === 'abstain'))
    return { type: 'abstain' }
  if (!Number.isInteger(minutes) || minutes < 1 || minutes > limits.minutes) return { type: 'minutes' }
  return null
}

/** A draft without what the list of prepared polls or a command adds to it. A plain poll has no terms. */
export function draftOf(given: Draft & { id?: string; held?: boolean; type?: string }): Draft {
  const { id: _id, held: _held, type: _type, ...draft } = given
  const { question, answers, minutes, kind = 'plain' } = draft
  return kind === 'plain' ? { question, answers, minutes } : draft
}
