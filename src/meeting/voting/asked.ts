// An answer in advance belongs to what was asked. These pure functions say what that is, and what a change does to the answer.

import { chosenMajority } from './usual-rules.ts'
import { isDeepStrictEqual } from 'node:util'
import { hashOf } from '../../edge/tokens/secret.ts'
import { cleanText, foldText, withoutDirectionsIn } from '../../hub/text.ts'
import { languages } from '../../texts/languages.ts'
import type { AskedItem, Draft } from '../preparation/advance/items.ts'
import { guess, majorityOn } from './item-kinds.ts'
import { formTextsIn } from './form-texts.ts'
import type { AdvanceRules, Rules } from '../assembly/rules.ts'
import { hasCrossedAnswer, usualRoles } from './answer-roles.ts'

type Role = 'yes' | 'no' | 'abstain'

/** `ifChanged` is the rule `otherNames` in an election, and otherwise `amended`. */
type AskedTerms = Pick<AdvanceRules, 'replacedBy' | 'byHolder'> & {
  ifChanged: AdvanceRules['amended']
}

/** Earlier releases stored no `papers`, `terms` and `needs`, and null for a question that nobody had worded. */
export type Asked = {
  title: string
  text: string
  question: string | null
  kind: Draft['kind']
  answers: string[]
  roles: Role[] | null
  election?: { method: string; seats: number; reopen?: boolean }
  /** The ballot said what its crossed answers count as. Those of earlier releases did not. */
  showsRoles?: true
  papers?: string[]
  terms?: AskedTerms
  needs?: { majority: object | null; by: string | null }
}

export type Wording = {
  version: string
  asked: Required<Omit<Asked, 'election' | 'showsRoles'>> & Pick<Asked, 'election' | 'showsRoles'>
}

export type RulesInAdvance = Pick<Rules, 'majorities'> & { advance: AdvanceRules }

const folded = (text: unknown): string => (typeof text === 'string' ? foldText(cleanText(text)) : '')

/** The draft with the majority that the desk suggests for its title, unless it has one. */
export const withUsualMajority = (
  { title, draft }: Pick<AskedItem, 'title' | 'draft'>,
  { majorities }: RulesInAdvance,
): Draft => ({
  majority: draft.kind === 'election' ? null : majorityOn(guess({ title }).matter, majorities),
  ...draft,
})

export function wordingOf(item: Omit<AskedItem, 'item' | 'label'>, rules: RulesInAdvance): Wording {
  const { title, text, papers } = item
  const { question, kind, answers = [], roles = null, election, majority } = withUsualMajority(item, rules)
  const { replacedBy, byHolder, amended, otherNames } = rules.advance
  const asked = {
    title,
    text,
    papers,
    kind,
    question: folded(question),
    answers: answers.map(folded),
    roles: kind === 'motion' ? roles : null,
    ...(election && {
      election: { method: election.method, seats: election.seats, ...(election.reopen && { reopen: true }) },
    }),
    terms: { replacedBy, byHolder, ifChanged: election ? otherNames : amended },
    needs: {
      majority: chosenMajority(rules.majorities, { ...item.draft, majority }) ?? null,
      by: election?.by ?? null,
    },
  }
  return {
    version: hashOf(JSON.stringify(asked)).slice(0, 32),
    asked: hasCrossedAnswer(asked) ? { ...asked, showsRoles: true } : asked,
  }
}

/** A member who was not told of a crossed answer meant the word. Once the question has no such answer, that counts. */
export const asUnderstood = (asked: Asked, now: Asked): Asked =>
  !asked.showsRoles && hasCrossedAnswer(asked) && !hasCrossedAnswer(now)
    ? { ...asked, roles: usualRoles(asked.answers) }
    : asked

/** Each desk puts a title to the vote by a fixed phrase of its own language. All other words have to be equal. */
export function isSameQuestion(title: string, one: string | null, other: string | null): boolean {
  const usual = (): string[] =>
    [title, ...languages.map((language) => formTextsIn(language)('usual', { title }))].map(folded)
  const both = [one ?? title, other ?? title].map(folded)
  return both[0] === both[1] || both.every((question) => usual().includes(question))
}

/** The answers, with one key for the usual words of a role, or for re-opening nominations, in any language. */
const answerKeys = ({ answers, roles, election }: Asked): string[] =>
  answers.map((answer, n) => {
    const role = roles?.[n]
    if (election?.reopen && n === answers.length - 1) return ''
    if (role !== 'yes' && role !== 'no' && role !== 'abstain') return answer
    return languages.some((language) => formTextsIn(language)(role) === answer) ? role : `${role} ${answer}`
  })

/** Where each answer that was offered stands now, or -1. Those of a motion keep their roles if they are reworded. */
export function placesOf(stored: Asked, now: Asked): number[] {
  const asked = asUnderstood(stored, now)
  const keys = answerKeys(now)
  return answerKeys(asked).map((key, n) => {
    const role = asked.roles?.[n]
    return role && now.roles && !keys.includes(key) ? now.roles.indexOf(role) : keys.indexOf(key)
  })
}

export type Cause = 'title' | 'answers' | 'terms' | 'wording' | 'papers'
export type Change = { cause: Cause; rule: AskedTerms['ifChanged'] }

/** What has changed, and what the terms that the member was shown make of the answer. Null if nothing has but the order. */
export function changeOf(stored: Asked, now: Wording['asked'], isAmended = false): Change | null {
  const asked = {
    papers: now.papers,
    terms: now.terms,
    needs: now.needs,
    ...asUnderstood(withoutDirectionsIn(stored), now),
  }
  const differs = (part: keyof Asked): boolean => !isDeepStrictEqual(asked[part], now[part])
  const places = placesOf(asked, now)
  // A Borda ballot has to rank every name, and none has a rank for a new one.
  const lacksRank = now.election?.method === 'borda' && now.answers.some((_, n) => !places.includes(n))
  const canBeRead = asked.election
    ? !lacksRank && asked.election.method === now.election?.method && places.some((place) => place !== -1)
    : !places.includes(-1) && (asked.roles !== null || now.answers.length === places.length)
  if (differs('title')) return { cause: 'title', rule: 'lapse' }
  if (differs('kind') || !canBeRead) return { cause: 'answers', rule: 'lapse' }
  if (differs('terms') || differs('needs')) return { cause: 'terms', rule: 'lapse' }
  // A choice has no yes, and each of its answers is for something.
  const rule = asked.terms.ifChanged === 'yesLapses' && !asked.roles ? 'lapse' : asked.terms.ifChanged
  if (differs('election') || !isDeepStrictEqual(answerKeys(asked).sort(), answerKeys(now).sort()))
    return { cause: 'answers', rule }
  if (isAmended || differs('text') || !isSameQuestion(now.title, asked.question, now.question))
    return { cause: 'wording', rule }
  return differs('papers') ? { cause: 'papers', rule } : null
}

/** Whether a stored choice can be shown as an answer to the question as it is now. */
export const isCurrent = (asked: Asked, now: Wording['asked']): boolean =>
  changeOf(asked, now) === null && placesOf(asked, now).every((place, n) => place === n)
