import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { longLimits } from '../../../../meeting/long/data.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { AnswerLines, TermsForm, Wording } from '../../forms/terms/terms-form.tsx'
import { type EditedQuestion, newQuestion } from './edited.ts'
import { Nominees } from './nominees.tsx'
import { OfficeList } from './office-list.tsx'
import { areOffices, largestOffice, newOffice } from './offices.ts'
import { formOf, inheritedMajority, type QuestionsProps } from './question-form.ts'
import { questionSentences } from './sentences.ts'
import { Term } from './term.tsx'
import { t } from './texts.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { MajorityQuestion } from '../../forms/terms/majority-question.tsx'
import { majorityOf, majorityOptions, presetsAnswer } from './majorities.ts'
import { withNominations } from './unopposed.ts'

/** The questions of a vote, as a list of offices, or each in the form that the desk has. */
export function QuestionFields(props: QuestionsProps): JSX.Element {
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
  const [isSeparate, setSeparate] = useState(!areOffices(questions))
  const isList = !isSeparate && areOffices(questions)
  const [addedKey, setAdded] = useState('')
  const add = (): void => {
    const added = isList ? newOffice(largestOffice(questions)) : newQuestion()
    props.onChange([...questions, added])
    setAdded(added.key)
  }
  useLayoutEffect(() => document.getElementById(`question-${addedKey}-question`)?.focus(), [addedKey])
  const links = (
    <div class="row others">
      {!isList && files}
      {questions.length < longLimits.questions && (
        <>
          <button type="button" class="link" onClick={add}>
            {t(isList ? 'office.add' : 'question.add')}
          </button>
          {removed && (
            <button type="button" class="link" onClick={() => restore(removed)}>
              {t('question.restore')}
            </button>
          )}
        </>
      )}
      {isList && files}
    </div>
  )
  if (isList)
    return (
      <OfficeList
        {...props}
        links={links}
        hasTitle={hadTitle}
        onRemove={remove}
        onSeparate={() => setSeparate(true)}
      />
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

type QuestionProps = QuestionsProps &
  Record<'folded' | 'children', ComponentChildren> & {
    question: EditedQuestion
    at: number
    onRemove: () => void
  }

function Question(props: QuestionProps): JSX.Element {
  const { edited, roster, voters, stored, question, at, folded, children, onChange, onRemove } = props
  const { questions } = edited
  const { key, terms, text, nominations } = question
  const [hadText] = useState(text !== '')
  const change = (some: Partial<EditedQuestion>): void =>
    onChange(questions.with(at, { ...question, ...some }))
  const above = questions[at - 1]
  const names = terms.election && (
    <>
      <Tick
        label={t('nominations.take')}
        value={nominations !== null}
        onChange={(isOn) => change(withNominations(question, isOn, edited.rules))}
      />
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
  const form = formOf(props, question)
  // A board's vote fits one screen: the sentence states its preset's majority, and "Change" shows the question.
  const isAnswered = edited.madeAs === 'board' && presetsAnswer(edited.terms) !== null
  const majorityQuestion = terms.kind === 'motion' && (
    <MajorityQuestion
      rules={edited.rules}
      options={majorityOptions(edited, question)}
      answer={majorityOf(edited, question)}
      onAnswer={(majority) => change({ terms: { ...terms, majority } })}
    />
  )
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
      {!isAnswered && majorityQuestion}
      <Term name="question" says={questionSentences(edited, question, voters)} isOpen={hadText}>
        {isAnswered && majorityQuestion}
        <TermsForm {...form} written={{ majority: inheritedMajority(edited) }} />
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
