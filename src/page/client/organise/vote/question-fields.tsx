import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Person } from '../../../../association/data.ts'
import { longLimits, type WrittenQuestion } from '../../../../meeting/long/data.ts'
import { followsLaw } from '../../../../meeting/long/presets.ts'
import type { Roster } from '../../live/assembly/names.ts'
import { Text, Tick } from '../../forms/terms/fields.tsx'
import { AnswerLines, TermsForm, Wording } from '../../forms/terms/terms-form.tsx'
import { limitsOf } from './faults.ts'
import { type Edited, type EditedQuestion, newQuestion } from './edited.ts'
import { Nominees } from './nominees.tsx'
import { questionSentences } from './sentences.ts'
import { Term } from './term.tsx'
import { majorityWords } from './terms-fields.tsx'
import { t } from './texts.ts'

type Props = {
  edited: Edited
  roster: Roster
  voters: readonly Person[]
  /** The questions as they are stored. */
  stored: readonly WrittenQuestion[]
  /** The fields of the whole vote. They stand above several questions, and within a single one. */
  whole: Record<'title' | 'text' | 'files', JSX.Element>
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
  const { title, text, files } = props.whole
  const [hadTitle] = useState(props.edited.title !== '')
  const isSingle = questions.length === 1
  const links = (
    <div class="row others">
      {files}
      {questions.length < longLimits.questions && (
        <>
          <button type="button" class="link" onClick={() => props.onChange([...questions, newQuestion()])}>
            {t('question.add')}
          </button>
          {removed && (
            <button type="button" class="link" onClick={() => restore(removed)}>
              {t('question.restore')}
            </button>
          )}
        </>
      )}
    </div>
  )
  return (
    <>
      {(hadTitle || !isSingle) && title}
      {!isSingle && text}
      {questions.map((question, at) => (
        <Question
          key={question.key}
          {...props}
          question={question}
          at={at}
          folded={isSingle && !hadTitle && title}
          onRemove={() => remove(question, at)}
        >
          {isSingle && text}
          {isSingle && links}
        </Question>
      ))}
      {!isSingle && links}
    </>
  )
}

type QuestionProps = Props &
  Record<'folded' | 'children', ComponentChildren> & {
    question: EditedQuestion
    at: number
    onRemove: () => void
  }

function Question(props: QuestionProps): JSX.Element {
  const { edited, roster, voters, stored, question, at, folded, children, onChange, onRemove } = props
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
            terms={edited.terms}
            nominations={nominations}
            known={stored.find(({ item }) => item === question.item)?.nominees}
            onChange={(changed) => change({ nominations: changed })}
          />
        </>
      )}
    </>
  )
  const form = {
    id: `question-${key}`,
    state: { ...roster, assembly: { rules }, limits: limitsOf(terms), agenda },
    terms,
    onChange: (changed: typeof terms) =>
      change({ terms: changed, ...(!changed.election && { nominations: null }) }),
  }
  const inherited =
    majority === null || (terms.kind !== 'motion' && !followsLaw(edited.terms))
      ? undefined
      : t('question.inherited', { majority: majorityWords(majority, rules) })
  return (
    <section
      class={questions.length > 1 ? 'card terms-form' : 'terms-form'}
      aria-label={t('question', { n: at + 1 })}
    >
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
      <Wording {...form} label={t('question.wording', { kind: terms.kind ?? '' })} />
      {names}
      {!nominations && terms.kind !== 'motion' && <AnswerLines {...form} />}
      {children}
      <Term name="question" says={questionSentences(edited, terms, voters)} isOpen={hadText}>
        <TermsForm {...form} written={{ majority: inherited }} />
        {folded}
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
      </Term>
    </section>
  )
}
