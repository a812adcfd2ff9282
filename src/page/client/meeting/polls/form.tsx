import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { useKept } from '../../live/hooks.ts'
import { excess, faultOf, tidy } from '../../live/prepared.ts'
import type { Fault, Prepared } from '../../live/prepared.ts'
import type { Draft, Limits } from '../../live/protocol.ts'
import { t as ofMeeting } from '../../live/texts.ts'
import { t } from './texts.ts'
import { t as ofVote } from '../../ballot/texts.ts'

const usualAnswers = (): string[] => [ofVote('answer.yes'), ofVote('answer.no'), ofVote('answer.abstain')]

type FieldFaultProps = { id: string; text: string; limit: number; fault: string | null }

/** Shows a field's error. Long text is never truncated, because that would change the question. */
function FieldFault({ id, text, limit, fault }: FieldFaultProps): JSX.Element {
  const over = excess(text, limit)
  return (
    <p id={id} class="fault" role="status">
      {over > 0 ? t('fieldTooLong', { limit, n: over }) : fault}
    </p>
  )
}

type FormProps = {
  edited: Prepared | null
  limits: Limits
  canStart: boolean
  onKeep: (draft: Draft) => void
  onStart: (draft: Draft) => void
  onCancel: () => void
}

/** The form in which the chair writes a poll or edits a prepared one (`edited`). */
export function PollForm(props: FormProps): JSX.Element {
  const { edited, limits, canStart, onKeep, onStart, onCancel } = props
  const empty: Draft = { question: '', answers: usualAnswers(), minutes: 5 }
  const [fresh, keepFresh] = useKept<Draft>('newPoll', empty)
  const [last, keepLast] = useKept<string[]>('lastAnswers', usualAnswers())
  const [changed, setChanged] = useState<Draft | null>(edited)
  const draft = changed ?? fresh
  const [fault, setFault] = useState<Fault | null>(null)
  const question = useRef<HTMLInputElement>(null)
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => {
    if (fault) form.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
  }, [fault])
  const change = (next: Draft): void => {
    if (edited) setChanged(next)
    else keepFresh(next)
    setFault(null)
  }
  const take = (then: (draft: Draft) => void): void => {
    const tidied = tidy(draft)
    const found = faultOf(draft, limits)
    setFault(found)
    if (found) return
    then(tidied)
    keepLast(tidied.answers)
    // Reset the answers: the next question rarely has the same ones, and the chair might overlook them.
    if (!edited) change({ ...empty, minutes: draft.minutes })
    question.current?.focus()
  }
  const canRepeat =
    last.join('\n') !== draft.answers.join('\n') && last.join('\n') !== usualAnswers().join('\n')
  return (
    <section aria-labelledby="desk-new">
      <h3 id="desk-new">{edited ? t('changePoll') : t('newPoll')}</h3>
      <form
        class="poll-form"
        ref={form}
        onSubmit={(event) => {
          event.preventDefault()
          take(onKeep)
        }}
      >
        <label for="poll-form-question">{t('question')}</label>
        <input
          id="poll-form-question"
          ref={question}
          value={draft.question}
          autocomplete="off"
          aria-invalid={fault?.type === 'question' || excess(draft.question, limits.question) > 0}
          aria-describedby="poll-form-question-fault"
          onInput={({ currentTarget }) => change({ ...draft, question: currentTarget.value })}
        />
        <FieldFault
          id="poll-form-question-fault"
          text={draft.question}
          limit={limits.question}
          fault={fault?.type === 'question' ? t('faults.question') : null}
        />
        <AnswerFields draft={draft} limits={limits} fault={fault} onChange={change} />
        {!edited && canRepeat && (
          <button type="button" class="link" onClick={() => change({ ...draft, answers: last })}>
            <span>{t('sameAnswers', { answers: t.list(last) })}</span>
          </button>
        )}
        <label for="poll-form-minutes">{t('minutesLabel')}</label>
        <input
          id="poll-form-minutes"
          class="short"
          type="number"
          min={1}
          max={limits.minutes}
          value={draft.minutes}
          aria-invalid={fault?.type === 'minutes'}
          aria-describedby="poll-form-minutes-fault"
          onInput={({ currentTarget }) => change({ ...draft, minutes: currentTarget.valueAsNumber || 0 })}
        />
        <p id="poll-form-minutes-fault" class="fault" role="status">
          {fault?.type === 'minutes' && t('faults.minutes', { max: limits.minutes })}
        </p>
        {!edited && (
          <p id="poll-form-start" class="hint">
            {t('startMore')}
          </p>
        )}
        <div class="row">
          {!edited && (
            <button
              type="button"
              class="main"
              aria-disabled={!canStart}
              aria-describedby="poll-form-start"
              onClick={() => {
                if (canStart) take(onStart)
              }}
            >
              {t('start')}
            </button>
          )}
          <button>{edited ? t('keepChanges') : t('keep')}</button>
          {edited && (
            <button type="button" onClick={onCancel}>
              {ofMeeting('cancel')}
            </button>
          )}
        </div>
      </form>
    </section>
  )
}

type AnswerFieldsProps = {
  draft: Draft
  limits: Limits
  fault: Fault | null
  onChange: (draft: Draft) => void
}

/** The initial number of answer fields. */
const firstFields = 3

function AnswerFields({ draft, limits, fault, onChange }: AnswerFieldsProps): JSX.Element {
  const { answers } = draft
  const [added, setAdded] = useState(0)
  const shown = Math.min(limits.answers, Math.max(firstFields, answers.length) + added)
  const faultAt = (index: number): string | null =>
    (fault?.type === 'answers' || fault?.type === 'equal') && fault.index === index
      ? t(`faults.${fault.type}`)
      : null
  return (
    <>
      {Array.from({ length: shown }, (_, index) => (
        <div key={index} class="field">
          <label for={`poll-form-${index}`}>
            {t('answer', { n: index + 1 })} {index > 1 && <span class="hint">({t('optional')})</span>}
          </label>
          <input
            id={`poll-form-${index}`}
            value={answers[index] ?? ''}
            autocomplete="off"
            aria-invalid={faultAt(index) !== null || excess(answers[index] ?? '', limits.answer) > 0}
            aria-describedby={`poll-form-fault-${index}`}
            onInput={({ currentTarget }) => {
              const all = Array.from(
                { length: Math.max(answers.length, index + 1) },
                (_, at) => answers[at] ?? '',
              )
              setAdded(shown - Math.max(firstFields, all.length))
              onChange({
                ...draft,
                answers: all.with(index, currentTarget.value),
              })
            }}
          />
          <FieldFault
            id={`poll-form-fault-${index}`}
            text={answers[index] ?? ''}
            limit={limits.answer}
            fault={faultAt(index)}
          />
        </div>
      ))}
      {shown < limits.answers && (
        <button
          type="button"
          class="link"
          onClick={() => {
            setAdded(added + 1)
            requestAnimationFrame(() => document.getElementById(`poll-form-${shown}`)?.focus())
          }}
        >
          {t('addAnswer')}
        </button>
      )}
    </>
  )
}
