import type { JSX } from 'preact'
import { detailTexts } from '../../ballot/detail-texts.ts'
import { useState } from 'preact/hooks'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { AnswerLines, TermsForm, Wording } from '../../forms/terms/terms-form.tsx'
import { Cross } from '../../kit/icons.tsx'
import type { EditedQuestion } from './edited.ts'
import { Nominees } from './nominees.tsx'
import { largestOffice, seatsOf, withOfficeSeats, withSharedTerms } from './offices.ts'
import { formOf, inheritedMajority, type QuestionsProps } from './question-form.ts'
import { questionSentences } from './sentences.ts'
import { Term, unfold } from './term.tsx'
import { t } from './texts.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { asksEach, withNominations } from './unopposed.ts'

type Props = QuestionsProps & {
  links: JSX.Element
  hasTitle: boolean
  onRemove: (office: EditedQuestion, at: number) => void
  onSeparate: () => void
}

/** An election as one row for each office. How they are counted is said once. */
export function OfficeList(props: Props): JSX.Element {
  const { edited, voters, whole, links, hasTitle, onChange, onSeparate } = props
  const { questions } = edited
  const [hadText] = useState(edited.text !== '')
  const largest = largestOffice(questions)
  const takeNominations = (isOn: boolean): void =>
    onChange(questions.map((one) => withNominations(one, isOn, edited.rules)))
  return (
    <section class="terms-form">
      {hasTitle && whole.title}
      <ol class="card rows office-list">
        {questions.map((office, at) => (
          <Office key={office.key} {...props} office={office} at={at} />
        ))}
      </ol>
      <div class="spread">
        {links}
        <Tick label={t('nominations.take')} value={largest.nominations !== null} onChange={takeNominations} />
      </div>
      <details open={hadText || undefined} onInvalidCapture={unfold}>
        <summary>{t('offices.addText')}</summary>
        {!hasTitle && whole.title}
        {whole.text}
      </details>
      <Term name="question" says={questionSentences(edited, largest, voters, true)}>
        <TermsForm
          {...formOf(props, largest)}
          id="offices"
          isEach={questions.every((one) => asksEach(one, edited.rules))}
          written={{ majority: inheritedMajority(edited), isShared: true }}
          onChange={(shared, isMethodChosen) =>
            onChange(
              withSharedTerms(questions, shared).map((one) => ({
                ...one,
                ...(isMethodChosen && { isMethodChosen }),
              })),
            )
          }
        />
        <div class="row others">
          <button type="button" class="link" onClick={onSeparate}>
            {t('offices.separate')}
          </button>
        </div>
      </Term>
    </section>
  )
}

function Office(props: Props & { office: EditedQuestion; at: number }): JSX.Element {
  const { edited, roster, stored, office, at, onChange, onRemove } = props
  const { questions, rules } = edited
  const { nominations } = office
  const form = formOf(props, office)
  const above = questions[at - 1]
  const name = office.terms.question.trim() || t('office', { n: at + 1 })
  const known = stored.find(({ item }) => item === office.item)?.nominees ?? []
  return (
    <li>
      <div class="office">
        <Wording
          {...form}
          label={
            questions.length > 1 ? t('office', { n: at + 1 }) : t('question.wording', { kind: 'election' })
          }
        />
        <select
          id={`${form.id}-seats`}
          aria-label={t('office.seats', { name })}
          value={seatsOf(office)}
          onChange={({ currentTarget }) =>
            onChange(withOfficeSeats(questions, office, Number(currentTarget.value), rules))
          }
        >
          {Array.from({ length: maxNames }, (_, n) => (
            <option key={n} value={n + 1}>
              {detailTexts('short.seats', { n: n + 1 })}
            </option>
          ))}
        </select>
        {questions.length > 1 && (
          <>
            <button
              type="button"
              class="bare"
              disabled={!above}
              aria-label={`${t('question.up')}: ${name}`}
              onClick={() => above && onChange(questions.with(at - 1, office).with(at, above))}
            >
              ↑
            </button>
            <button
              type="button"
              class="bare"
              aria-label={`${t('question.remove')}: ${name}`}
              onClick={() => onRemove(office, at)}
            >
              <Cross />
            </button>
          </>
        )}
      </div>
      {!nominations && <AnswerLines {...form} />}
      {nominations && nominations.nominees.length + known.length > 0 && (
        <Nominees
          roster={roster}
          terms={edited.terms}
          nominations={nominations}
          known={known}
          onChange={(changed) => onChange(questions.with(at, { ...office, nominations: changed }))}
        />
      )}
    </li>
  )
}
