import type { Choice, Mode } from '../../../meeting/assembly/data.ts'
import {
  isFinalVote,
  lastChange,
  type SentAnswers,
  type StoredAnswer,
  type VoteData,
  type WrittenQuestion,
} from '../../../meeting/long/data.ts'

import { ofAll } from '../../../meeting/voting/needed.ts'
import type { Fate } from './client.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

/** A question's wording, and the time or code of the answer that is stored for it. */
type Basis = Readonly<{ ballot: string; stored: string | null }>

/**
 * What is marked and not sent, by item. Marks do not outlive what they were made `on`. A null choice is a ballot from
 * which the last mark was taken.
 */
export type Draft = Readonly<Record<number, { choice: Choice | null; on: Basis }>>

/** A question as it stands for this member. */
export type Row = {
  question: WrittenQuestion & { mode: Mode }
  stored: StoredAnswer | undefined
  /** Why it cannot be answered now; null if it can. */
  lock: 'closed' | 'barred' | 'final' | null
  /** What the ballot shows. */
  marked: Choice | null
  /** What would be sent: null unless it differs from what is stored. */
  unsent: Choice | null
  on: Basis
  /** Whether the question has changed since it was marked or answered. */
  isChanged: boolean
}

const isSame = (one: Choice | null | undefined, other: Choice | null | undefined): boolean =>
  JSON.stringify(one) === JSON.stringify(other)

const storedIn = ({ answers }: VoteData, item: number): StoredAnswer | undefined =>
  answers.find((one) => one.item === item)

/** An organiser looks at the page with a pass. */
export const isPreview = ({ you }: VoteData): boolean => you.id === 0

/** Whether this member is the chair, and has only a casting vote. */
export const isPresiding = ({ you, presiding }: VoteData): boolean => presiding?.member === you.id

export const hasVoted = ({ answers, secret }: VoteData): boolean =>
  answers.length > 0 || secret?.hasVoted === true

/** A question as the meeting's ballots take it. */
const askedOf = ({ kind, terms }: VoteData, question: WrittenQuestion): Row['question'] => ({
  ...question,
  mode: terms.names === 'secret' ? 'secret' : 'hidden',
  majority: kind === 'long' ? ofAll(question.majority) : question.majority,
})

function lockOf(data: VoteData, question: WrittenQuestion): Row['lock'] {
  const { phase, you, terms, secret } = data
  if (isPreview(data))
    return question.answers.length > 0 && ['draft', 'waiting', 'open'].includes(phase) ? null : 'closed'
  if (you.barred.includes(question.item)) return 'barred'
  if (!phaseHas(phase, 'takesAnswers') || !you.hasVote) return 'closed'
  const cast = storedIn(data, question.item) ?? secret?.cast
  return cast && isFinalVote(terms, secret ? data.questions : [question], cast.at) ? 'final' : null
}

export const rowsOf = (data: VoteData, draft: Draft): Row[] =>
  data.questions.map((question) => {
    const stored = storedIn(data, question.item)
    const on = {
      ballot: question.version ?? JSON.stringify([question.question, question.answers]),
      stored: stored?.at ?? data.secret?.cast?.code ?? null,
    }
    const entry = draft[question.item]
    const isChanged = entry !== undefined && entry.on.ballot !== on.ballot
    const marked = !isChanged && entry?.on.stored === on.stored ? entry.choice : (stored?.choice ?? null)
    const unsent = isSame(marked, stored?.choice) ? null : marked
    return {
      question: askedOf(data, question),
      stored,
      lock: lockOf(data, question),
      marked,
      unsent,
      on,
      isChanged: isChanged || (marked === null && data.outdated.includes(question.item)),
    }
  })

export const answersIn = (rows: readonly Row[]): SentAnswers['answers'] =>
  rows.flatMap(({ question: { item, version }, lock, unsent }) =>
    lock === null && unsent !== null ? [{ item, choice: unsent, ...(version && { version }) }] : [],
  )

/** Names the stored answers that these replace, so that a request which the network has held up cannot undo a later one. */
export const replacing = (sent: SentAnswers['answers'], known: VoteData): SentAnswers => ({
  answers: sent.map((one) => ({ ...one, replaces: storedIn(known, one.item)?.at ?? null })),
  changedAt: lastChange(known.questions),
})

/** What has become of answers that were sent when the page knew `before`. */
export function fateOf(sent: SentAnswers['answers'], before: VoteData, now: VoteData): Fate {
  const isStored = sent.every(({ item, choice, tag }) =>
    tag ? storedIn(now, item)?.tag === tag : isSame(storedIn(now, item)?.choice, choice),
  )
  if (isStored) return 'stored'
  return sent.some(({ item }) => storedIn(now, item)?.at !== storedIn(before, item)?.at)
    ? 'overtaken'
    : 'missing'
}
