// Another organiser's version of a vote in words, for the question whether to replace it.

import type { GroupData, Person } from '../../../../association/data.ts'
import { eligibilitySentences } from '../../ballot/eligibility.ts'
import { answersOf } from '../../ballot/terms.ts'
import { majoritiesWords } from '../../forms/rules/rules-words.ts'
import { common, timeOf, whoWords } from '../hooks.ts'
import type { Edited, EditedQuestion } from './edited.ts'
import { keySentence, namesOf, questionSentences } from './sentences.ts'
import { termsSentences } from './terms-fields.tsx'
import { t } from './texts.ts'

/** Without the marks of `bold`. */
const lines = (...all: string[]): string => all.filter(Boolean).join('\n').replaceAll('\0', '')

export function describeVote(vote: Edited, people: readonly Person[], groups: readonly GroupData[]) {
  const { terms, zone } = vote
  const time = (field: 'nominationsUntil' | 'when' | 'until'): string =>
    vote[field] ? `${t(`time.${field}`)}: ${timeOf({ when: vote[field], zone })}` : ''
  const questionWords = (one: EditedQuestion): string =>
    lines(
      one.terms.question,
      one.text,
      one.terms.kind === 'motion' ? '' : answersOf(one.terms).join(' / '),
      ...questionSentences(vote, one, people),
    )
  return {
    title: [common('meeting.title'), vote.title],
    text: [t('text'), vote.text],
    terms: [
      t('terms'),
      lines(t(`said.${terms.names}`), termsSentences(terms, ['names']), ...eligibilitySentences(terms)),
    ],
    keys: [t('keys'), lines(keySentence(vote, people))],
    rules: [t('rules'), majoritiesWords(vote.rules)],
    chairs: [t('chairs'), lines(namesOf(vote.chairs, people))],
    times: [t('time'), lines(time('nominationsUntil'), time('when') || t('time.atOnce'), time('until'))],
    voters: [t('who'), whoWords(vote, people, groups)],
    questions: [t('questions'), vote.questions.map(questionWords).join('\n\n')],
  } as const
}
