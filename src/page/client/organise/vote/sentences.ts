// What the form of a vote says in place of its folded fields.

import { detailTexts } from '../../ballot/detail-texts.ts'
import type { Person } from '../../../../association/data.ts'
import { hasCastingRule, tiebreakerAmong, withoutTiebreaker } from '../../../../meeting/long/presets.ts'
import { hasThresholds, majorityFor, ofAll } from '../../../../meeting/voting/needed.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { lastMinute } from '../../../../secretariat/last-moment.ts'
import { answersOf, needsSentence, onlySentences, turnoutSentence } from '../../ballot/terms.ts'
import { t as voteText } from '../../ballot/texts.ts'
import { electionOf, methodKey } from '../../forms/terms/terms.ts'
import { t as deskText } from '../../forms/terms/texts.ts'
import { timeOf } from '../hooks.ts'
import { type Edited, type EditedQuestion, hasNominations } from './edited.ts'
import { bold } from './term.tsx'
import { t } from './texts.ts'
import { eligibilitySentences } from '../../ballot/eligibility.ts'
import { majorityOf } from './majorities.ts'
import { asksEach, electionToStore } from './unopposed.ts'

export const namesOf = (ids: readonly number[], people: readonly Person[]): string =>
  bold(t.list(people.filter(({ id }) => ids.includes(id)).map(({ name }) => name)))

/** `isShared`: they hold for a list of offices, which shows the seats itself. */
export function questionSentences(
  edited: Edited,
  question: EditedQuestion,
  voters: readonly Person[],
  isShared = false,
): string[] {
  const { rules, terms } = edited
  const draft = question.terms
  const unopposed = (isShared ? edited.questions : [question]).map((one) => asksEach(one, rules))
  const { kind, barred = [], class: only } = draft
  const election = unopposed.includes(false) ? electionOf(draft, rules) : electionToStore(question, rules)
  const least = election?.leastCast
  const named = kind === 'motion' ? majorityOf(edited, question) : (draft.majority ?? null)
  const ruled = kind === 'motion' ? ofAll(majorityFor(rules, { kind, majority: named })) : null
  const electors = voters.filter(({ id, hasVote }) => hasVote && !barred.includes(id))
  const chair = tiebreakerAmong(edited.chairs, terms)
  const hasTiebreaker = electors.some(({ id }) => id === chair && only?.members.includes(id) !== false)
  const majority = ruled && !hasTiebreaker ? withoutTiebreaker(ruled) : ruled
  // A number is given only where nothing else bears on it.
  const hasMore = [
    hasThresholds(majority),
    majority?.minimum,
    majority?.leastCast,
    only,
    rules.votingAge,
    terms.memberDays ?? rules.memberDays,
    hasCastingRule(edited),
  ].some(Boolean)
  const counted = majority?.base === 'entitled' && !hasMore && { voters: electors.length }
  return [
    election && !isShared ? `${bold(detailTexts('short.seats', { n: election.seats }))}.` : '',
    election && !isRanked(election.method)
      ? `${deskText(methodKey(election.method, election.seats, isShared), { n: election.seats })}.`
      : '',
    kind === 'motion' ? `${answersOf(draft).filter(Boolean).join(' / ')}.` : '',
    kind === 'motion' && !named
      ? ''
      : needsSentence({ ...draft, ...counted, election, majority: majority ?? named }, rules),
    unopposed.includes(true) && unopposed.includes(false) ? t('said.unopposed') : '',
    election?.openTie ? voteText('how.openTie') : '',
    election?.reopen ? t('said.reopen', { name: deskText('usual.reopen') }) : '',
    least ? turnoutSentence('persons' in least ? least : { need: least, by: 'heads' }) : '',
    ...onlySentences(only && { class: only }),
    barred.length > 0 ? t('barred', { names: namesOf(barred, voters) }) : '',
  ]
}

export function periodSentences(edited: Edited, who: string): string[] {
  const { when, until, nominationsUntil, zone } = edited
  const time = (wall: string): string => bold(wall ? timeOf({ when: wall, zone }) : '…')
  const end = (wall: string): string => time(Date.parse(wall) ? lastMinute(wall) : '')
  return [
    hasNominations(edited) ? t('said.nominations', { until: end(nominationsUntil) }) : '',
    when === null ? '' : t('said.opens', { when: time(when) }),
    t('said.period', { who: bold(who), until: end(until) }),
    ...eligibilitySentences(edited.terms),
  ]
}

export function keySentence({ terms, keys }: Edited, people: readonly Person[]): string {
  if (terms.names !== 'secret') return ''
  if (keys.holders === 'server') return t('said.server')
  return keys.tellers.length > 0
    ? t('said.tellers', { names: namesOf(keys.tellers, people), n: keys.threshold })
    : ''
}
