// The questions of a long vote, from the items that store them. Pure functions.

import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Candidate } from '../parts/agenda/data.ts'
import type { Rules } from '../assembly/rules.ts'
import { readLongTerms, type Terms } from '../assembly/terms.ts'
import type { Wording } from '../voting/asked.ts'
import { refuse } from '../model/rejections.ts'
import { majorityFor } from '../voting/needed.ts'
import type { Backing, Instant, LongTerms, WrittenQuestion } from './data.ts'
import type { Election } from '../assembly/data.ts'

export type Draft = Readonly<Record<string, unknown>>

/** `isHidden`: the statement was written under terms that hid it, and stays hidden if those change. */
export type Standing = Pick<Candidate, 'user' | 'name' | 'stands'> &
  Backing & { statement?: string; isHidden?: boolean }

/** `isClosed` is null for a question without nominations. */
export type Question = {
  item: number
  label: string
  text: string
  background?: string
  presentWording?: string
  terms: Terms & { election?: Election }
  /** When a name was last withdrawn or put back. */
  changedAt?: Instant
  candidates: Standing[]
  isClosed: boolean | null
  /** Set before a meeting, whose agenda can still change. An answer is stored with the `version` that it was given to. */
  wording?: Wording
}

/** These need people in a room, or a vote before this one. */
const ofSitting = [
  'manner',
  'hallTotals',
  'declared',
  'seal',
  'signers',
  'repeats',
  'office',
  'correction',
  'wordings',
  'items',
]

/** Until the nominations close, stand-ins fill the seats, so that the other terms can be checked. */
function withStandIns(draft: Draft): Draft {
  const { seats, reopen } = (draft['election'] ?? {}) as { seats?: unknown; reopen?: unknown }
  const names = Array.from({ length: Math.min(Number(seats) || 1, 100) }, (_, n) => `#${n + 1}`)
  const last: unknown[] = reopen && Array.isArray(draft['answers']) ? draft['answers'].slice(-1) : []
  return { ...draft, answers: [...names, ...last] }
}

/** Reads the fields of `newpoll`. Who sees the names is a term of the whole vote, so `mode` is always `hidden`. */
export function readDraft(draft: Draft, isNominating: boolean): Terms | Rejection {
  const field = ofSitting.find((name) => (draft[name] ?? false) !== false)
  if (field) return refuse('invalid', { field })
  if (isNominating && draft['kind'] !== 'election') return refuse('invalid', { field: 'kind' })
  const { item: _item, signers: _signers, text: _text, ...rest } = isNominating ? withStandIns(draft) : draft
  return readLongTerms({ ...rest, mode: 'hidden', minutes: 1 })
}

/** A motion without a majority of its own has that of the vote. */
export const draftIn = (terms: Terms, vote: LongTerms): Terms => ({
  ...terms,
  majority: terms.majority ?? (terms.kind === 'motion' ? vote.majority : null),
})

/** The question with its majority in full. */
export function withMajority(terms: Terms, vote: LongTerms, rules: Rules): Terms | Rejection {
  const majority = majorityFor(rules, draftIn(terms, vote))
  return majority === undefined ? refuse('invalidMajority') : { ...terms, majority }
}

/** A member's id, or the officers. */
export type Viewer = number | 'officer'

/** A hidden statement is shown only to those who write it: the member, or for a non-member the proposer and the officers. */
const isAuthor = ({ user, proposer }: Standing, viewer?: Viewer): boolean =>
  viewer !== undefined && (viewer === 'officer' ? user === null : viewer === (user ?? proposer?.member))

export function shownQuestion(
  question: Question,
  vote: LongTerms,
  rules: Rules,
  viewer?: Viewer,
): WrittenQuestion {
  const { item, label, text, terms, candidates, isClosed } = question
  const full = withMajority(terms, vote, rules)
  const nominees = candidates.map((one) => {
    const { user: member, statement = '', isHidden, ...rest } = one
    const isShown = isClosed !== false || !(isHidden || vote.hidesStatements) || isAuthor(one, viewer)
    return { ...rest, member, statement: isShown ? statement : '' }
  })
  return {
    ...{ item, label, text, question: terms.question, kind: terms.kind, roles: terms.roles },
    ...(question.background && { background: question.background }),
    ...(question.presentWording && { presentWording: question.presentWording }),
    answers: isClosed === false ? [] : terms.answers,
    majority: isRejection(full) ? null : (majorityFor(rules, full) ?? null),
    ...(terms.election && { election: terms.election }),
    ...((isClosed !== null || nominees.length > 0) && { nominees }),
    ...(question.changedAt && { changedAt: question.changedAt }),
    ...(question.wording && { version: question.wording.version }),
  }
}
