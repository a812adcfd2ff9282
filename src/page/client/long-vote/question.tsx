import type { ComponentChildren, JSX } from 'preact'
import type { StoredAnswer, VoteData, WrittenQuestion } from '../../../meeting/long/data.ts'
import { choiceText } from '../ballot/paper.tsx'
import type { Row } from './answers.ts'
import { t } from './texts.ts'
import { timeOf } from './times.ts'

export const headingId = ({ item }: WrittenQuestion): string => `question-${item}`

type QuestionProps = { data: VoteData; question: WrittenQuestion; children: ComponentChildren }

/** The frame of a question in every step. */
export function Question({ data, question, children }: QuestionProps): JSX.Element {
  const hasLabel =
    question.label !== '' && (data.kind === 'advance' || data.questions.length + data.vacancies.length > 1)
  return (
    <section class="question">
      <h2 id={headingId(question)} tabIndex={-1} dir="auto">
        {hasLabel && `${question.label}. `}
        {question.question}
      </h2>
      {children}
    </section>
  )
}

export const storedText = (question: Row['question'], { choice }: StoredAnswer): string =>
  choice === null ? t('stored.withheld') : choiceText(question, choice)

/** A member's stored answer to a question, and when and how it came. */
export function Stored({ row: { question, stored, lock, isChanged } }: { row: Row }): JSX.Element {
  if (!stored && isChanged) return <p class="warning">{t('stored.outdated')}</p>
  if (!stored) return <p class="hint">{t(lock === 'barred' ? 'barred' : 'stored.none')}</p>
  return (
    <p class="step-text answer">
      <b dir="auto">{storedText(question, stored)}</b>{' '}
      <span class="hint">{t(`stored.${stored.way}`, { time: timeOf(stored.at) })}</span>
    </p>
  )
}
