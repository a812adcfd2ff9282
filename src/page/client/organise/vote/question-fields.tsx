import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { longLimits, type WrittenQuestion } from '../../../../meeting/long/data.ts'
import type { Roster } from '../../live/assembly/names.ts'
import { Text, Tick } from '../../forms/terms/fields.tsx'
import { TermsForm } from '../../forms/terms/terms-form.tsx'
import { limitsOf } from './faults.ts'
import { type Edited, type EditedQuestion, newQuestion } from './edited.ts'
import { Nominees } from './nominees.tsx'
import { majorityWords } from './terms-fields.tsx'
import { t } from './texts.ts'

type Props = {
  edited: Edited
  roster: Roster
  /** The questions as they are stored. */
  stored: readonly WrittenQuestion[]
  onChange: (questions: EditedQuestion[]) => void
}

/** The questions of a vote, each in the form that the desk has. */
export function QuestionFields(props: Props): JSX.Element {
  const { questions } = props.edited
  const [removed, setRemoved] = useState<{ question: EditedQuestion; at: number } | null>(null)
  const remove = (question: EditedQuestion, at: number): void => {
    setRemoved({ question, at })
    props.onChange(questions.filter((one) => one !== question))
  }
  const restore = ({ question, at }: NonNullable<typeof removed>): void => {
    setRemoved(null)
    props.onChange([...questions.slice(0, at), question, ...questions.slice(at)])
  }
  return (
    <>
      {questions.map((question, at) => (
        <Question
          key={question.key}
          {...props}
          question={question}
          at={at}
          onRemove={() => remove(question, at)}
        />
      ))}
      {questions.length < longLimits.questions && (
        <div class="row">
          <button type="button" onClick={() => props.onChange([...questions, newQuestion()])}>
            {t('question.add')}
          </button>
          {removed && (
            <button type="button" class="link" onClick={() => restore(removed)}>
              {t('question.restore')}
            </button>
          )}
        </div>
      )}
    </>
  )
}

function Question({
  edited,
  roster,
  stored,
  question,
  at,
  onChange,
  onRemove,
}: Props & { question: EditedQuestion; at: number; onRemove: () => void }): JSX.Element {
  const { questions, rules } = edited
  const { key, terms, text, nominations } = question
  const [hadText] = useState(text !== '')
  const change = (some: Partial<EditedQuestion>): void =>
    onChange(questions.with(at, { ...question, ...some }))
  const above = questions[at - 1]
  const agenda = questions.map((one) => ({ draft: one.terms }))
  const { majority } = edited.terms
  const names = terms.election && (
    <>
      <Tick
        isOn={nominations !== null}
        onTick={(isOn) => change({ nominations: isOn ? { nominees: [], struck: [] } : null })}
      >
        {t('nominations.take')}
      </Tick>
      {nominations && (
        <>
          <p class="hint">{t('nominations.about')}</p>
          <Nominees
            roster={roster}
            nominations={nominations}
            known={stored.find(({ item }) => item === question.item)?.nominees}
            onChange={(changed) => change({ nominations: changed })}
          />
        </>
      )}
    </>
  )
  return (
    <section class="card stack terms-form" aria-label={t('question', { n: at + 1 })}>
      {questions.length > 1 && (
        <div class="spread">
          <h3>{t('question', { n: at + 1 })}</h3>
          <div class="row others">
            {above && (
              <button
                type="button"
                class="link"
                onClick={() => onChange(questions.with(at - 1, question).with(at, above))}
              >
                {t('question.up')}
              </button>
            )}
            <button type="button" class="link" onClick={onRemove}>
              {t('question.remove')}
            </button>
          </div>
        </div>
      )}
      <TermsForm
        id={`question-${key}`}
        state={{ ...roster, assembly: { rules }, limits: limitsOf(terms), agenda }}
        terms={terms}
        written={{
          majority:
            majority === null
              ? undefined
              : t('question.inherited', { majority: majorityWords(majority, rules) }),
          names,
          isNominated: nominations !== null,
        }}
        onChange={(changed) => change({ terms: changed, ...(!changed.election && { nominations: null }) })}
      />
      <details open={hadText || undefined}>
        <summary>{t('question.addText')}</summary>
        <Text
          id={`text-${key}`}
          label={t('question.text')}
          rows={4}
          value={text}
          onWrite={(typed) => change({ text: typed })}
        />
      </details>
    </section>
  )
}
