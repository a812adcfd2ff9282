import type { JSX } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { ImportRequest, Preview } from '../../../../association/members/data.ts'
import { todayIn } from '../../../../association/list/dates.ts'
import { guessLayout, hasName, likeliestSheet } from '../../../../association/list/layout.ts'
import { type List, readList } from '../../../../association/list/list.ts'
import { ListError } from '../../../../association/list/remark.ts'
import type { Choices, Sheet } from '../../../../association/list/types.ts'
import { withAnswer } from '../../../../association/list/unused.ts'
import { type Answers, isInvited } from '../../../../association/members/match.ts'
import { call } from '../api.ts'
import { useAwaiting } from '../awaiting.ts'
import { Fault, Field } from '../controls.tsx'
import { Columns } from './columns.tsx'
import { Changes, Doubts } from './preview.tsx'
import { Questions, Remarks } from './remarks.tsx'
import { Statuses, undecided } from './standing.tsx'
import { explainList, t } from './texts.ts'
import { Footer } from '../../ballot/footer.tsx'

type Props = {
  sheets: readonly Sheet[]
  zone: string | null
  /** Whether there are no members yet. */
  isFirst: boolean
  onDone: (news: string) => Promise<void>
  onCancel: () => void
}

/** Shows how a list is understood and what it would change, and imports it. */
export function Import({ sheets, ...props }: Props): JSX.Element {
  const [chosen, choose] = useState(() => likeliestSheet(sheets))
  return (
    <section class="stack">
      <h2>{t('checkList')}</h2>
      {sheets.length > 1 && (
        <Field label={t('sheet')}>
          <select value={chosen} onChange={(event) => choose(Number(event.currentTarget.value))}>
            {sheets.map(({ name }, at) => (
              <option key={at} value={at}>
                {name}
              </option>
            ))}
          </select>
        </Field>
      )}
      <SheetImport
        key={chosen}
        sheet={sheets[chosen] ?? { name: '', rows: [], delimiter: null }}
        {...props}
      />
    </section>
  )
}

/** The answers that a refusal leaves to choose from. */
const questions = {
  whichDateOrder: [
    ['dayFirst', { dates: 'dmy' }],
    ['monthFirst', { dates: 'mdy' }],
  ],
  whichDecimalMark: [
    ['decimalComma', { decimal: ',' }],
    ['decimalPoint', { decimal: '.' }],
  ],
} as const

function SheetImport({
  sheet,
  zone,
  isFirst,
  onDone,
  onCancel,
}: Omit<Props, 'sheets'> & { sheet: Sheet }): JSX.Element {
  const guessed = useMemo(() => guessLayout(sheet), [])
  const [layout, setLayout] = useState(guessed)
  const [choices, setChoices] = useState<Choices>({})
  const [answers, setAnswers] = useState<Answers>({})
  // Whoever gives up a column that was guessed has answered for it.
  const [answered, setAnswered] = useState(() => guessed.columns.flatMap((role, at) => (role ? at : [])))
  const [keepsOthers, setKeepsOthers] = useState(false)
  const [attempt, setAttempt] = useState(0)
  const [fault, setFault] = useState<string | null>(null)
  const [isSending, setSending] = useState(false)
  const list = useMemo((): List | ListError => {
    try {
      return readList(sheet, layout, choices, todayIn(zone))
    } catch (error) {
      if (error instanceof ListError) return error
      throw error
    }
  }, [layout, choices])
  const request = useMemo(
    (): ImportRequest | null =>
      list instanceof ListError ? null : { members: list.members, answers, keepsOthers },
    [list, answers, keepsOthers, attempt],
  )
  const [shown, show] = useState<{ of: ImportRequest; preview: Preview } | null>(null)
  useEffect(() => {
    if (!request) return
    let isLatest = true
    call('POST', '/members/import', request).then(
      (preview) => isLatest && show({ of: request, preview }),
      (error: unknown) => isLatest && setFault(explainList(error)),
    )
    return () => void (isLatest = false)
  }, [request])

  const preview = request && shown?.preview
  const isLoading = request !== null && shown?.of !== request && fault === null
  useAwaiting(isLoading && shown === null)
  const asked =
    list instanceof ListError ? [] : list.questions.filter(({ column }) => !answered.includes(column))
  const statuses = list instanceof ListError ? [] : list.statuses
  const open =
    undecided(statuses).length +
    (preview?.open.length ?? 0) +
    asked.filter(({ needsAnswer }) => needsAnswer).length
  const isReady = preview && shown?.of === request && open === 0 && !isSending
  async function send(): Promise<void> {
    setFault(null)
    if (open > 0) document.querySelector('[data-open], .doubt')?.scrollIntoView({ block: 'center' })
    if (!isReady) return setAttempt(attempt + Number(fault !== null))
    setSending(true)
    try {
      const { added, changed, gone } = await call('POST', '/members/import', {
        ...request,
        stamp: preview.stamp,
      })
      await onDone(t('imported', { added: added.count, changed: changed.count, gone: gone.count }))
    } catch (error) {
      setFault(explainList(error))
      setSending(false)
      setAttempt(attempt + 1)
    }
  }
  const code =
    list instanceof ListError
      ? list.remark.code
      : list.remarks.some((one) => one.code === 'birthOrder' || one.code === 'joiningOrder')
        ? 'whichDateOrder'
        : null
  const options = code === 'whichDateOrder' || code === 'whichDecimalMark' ? questions[code] : []

  return (
    <>
      <Statuses statuses={statuses} choices={choices} onChange={setChoices} />
      <Columns
        sheet={sheet}
        layout={layout}
        isOpen={guessed.header === null || !hasName(guessed.columns)}
        onChange={setLayout}
      />
      <Questions
        questions={asked}
        onAnswer={(question, isUsed) => {
          setAnswered([...answered, question.column])
          if (isUsed) setLayout({ ...layout, columns: withAnswer(layout.columns, question) })
        }}
      />
      {!(list instanceof ListError) && <Remarks list={list} choices={choices} onChange={setChoices} />}
      {preview && <Doubts preview={preview} onAnswer={(more) => setAnswers({ ...answers, ...more })} />}
      {preview && <Changes preview={preview} />}
      {!isFirst && request && (
        <label class="tick">
          <input
            type="checkbox"
            checked={keepsOthers}
            onChange={(event) => setKeepsOthers(event.currentTarget.checked)}
          />
          {t('keepOthers')}
        </label>
      )}
      <Footer class="foot">
        <Fault>{list instanceof ListError ? explainList(list) : fault}</Fault>
        {options.map(([words, choice]) => (
          <button key={words} type="button" onClick={() => setChoices({ ...choices, ...choice })}>
            {t(words)}
          </button>
        ))}
        {request && (
          <button
            type="button"
            class="main"
            aria-disabled={!isReady && fault === null}
            aria-busy={isLoading || isSending}
            onClick={() => void send()}
          >
            {open > 0
              ? t('questionsOpen', { count: open })
              : t('importMembers', { count: request.members.filter(isInvited).length })}
          </button>
        )}
        <button type="button" onClick={onCancel}>
          {t('cancel')}
        </button>
      </Footer>
    </>
  )
}
