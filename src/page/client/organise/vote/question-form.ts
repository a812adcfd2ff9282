// What the list of offices and the cards of questions share.

import type { ComponentProps, JSX } from 'preact'
import type { Person } from '../../../../association/data.ts'
import type { WrittenQuestion } from '../../../../meeting/long/data.ts'
import { followsLaw } from '../../../../meeting/long/presets.ts'
import type { TermsForm } from '../../forms/terms/terms-form.tsx'
import type { Roster } from '../../live/assembly/names.ts'
import type { Edited, EditedQuestion } from './edited.ts'
import { limitsOf } from './faults.ts'
import { majorityWords } from './terms-fields.tsx'
import { t } from './texts.ts'
import { asksEach } from './unopposed.ts'

export type QuestionsProps = {
  edited: Edited
  roster: Roster
  voters: readonly Person[]
  /** The questions as they are stored. */
  stored: readonly WrittenQuestion[]
  /** The fields of the whole vote. They stand above several questions, and within a single one. */
  whole: Record<'title' | 'text' | 'files', JSX.Element>
  onChange: (questions: EditedQuestion[]) => void
}

export function formOf(
  { edited: { questions, rules }, roster, onChange }: QuestionsProps,
  question: EditedQuestion,
): ComponentProps<typeof TermsForm> {
  const agenda = questions.map((one) => ({ draft: one.terms }))
  return {
    id: `question-${question.key}`,
    state: { ...roster, assembly: { rules }, limits: limitsOf(question.terms), agenda },
    terms: question.terms,
    isEach: asksEach(question, rules),
    onChange: (terms, isMethodChosen) =>
      onChange(
        questions.with(questions.indexOf(question), {
          ...question,
          terms,
          ...(isMethodChosen && { isMethodChosen }),
          ...(!terms.election && { nominations: null }),
        }),
      ),
  }
}

export const inheritedMajority = ({ terms, rules }: Edited): string | undefined =>
  terms.majority === null || !followsLaw(terms)
    ? undefined
    : t('question.inherited', { majority: majorityWords(terms.majority, rules) })
