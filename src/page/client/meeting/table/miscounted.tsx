import type { JSX } from 'preact'
import type { MinutesFacts } from '../../../../meeting/minutes/facts.ts'
import { Warning } from '../desk/heading.tsx'
import { t } from './texts.ts'

/** Names the counts of hands that still include somebody who was not here. They keep that person present in the minutes. */
export function Miscounted({ facts: { attendance, polls } }: { facts: MinutesFacts }): JSX.Element | null {
  const absent = attendance.filter(({ stays }) => stays.every(({ undone }) => undone)).map(({ id }) => id)
  const questions = polls
    .filter(({ annulled, decision }) => !annulled && decision?.outcome && decision.manner === 'hands')
    .filter(({ electors = [] }) => electors.some(({ id, holder }) => holder === null && absent.includes(id)))
    .map(({ question }) => question)
  return questions.length > 0 ? (
    <Warning>{t('miscounted', { questions: questions.join(' · ') })}</Warning>
  ) : null
}
