import type { JSX } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { ImportRequest, Preview } from '../../../../association/members/data.ts'
import { countQuestions } from '../../../../association/list/columns.ts'
import { todayIn } from '../../../../association/list/dates.ts'
import { withKnownRows } from '../../../../association/list/known-rows.ts'
import { likeliestSheet } from '../../../../association/list/layout.ts'
import { choicesToRemember, recallSetup } from '../../../../association/list/remembered.ts'
import type { RememberedColumn, Sheet } from '../../../../association/list/types.ts'
import { columnName } from '../../../../association/members/words.ts'
import { type Answers, isInvited } from '../../../../association/members/match.ts'
import { call, useLoaded } from '../api.ts'
import { isUnnamedBoard } from '../board-name.ts'
import { TouchedLinks } from '../touched.tsx'
import { Fault, Field } from '../controls.tsx'
import { Columns, HeaderRow } from './columns.tsx'
import { Changes, Doubts, Rights } from './preview.tsx'
import { Remarks } from './remarks.tsx'
import { faultCode, previewSteps, useReading } from './reading.ts'
import { explainList, t } from './texts.ts'
import { Footer } from '../../ballot/footer.tsx'
import { withSharedAnswer } from '../../../../association/list/choosing.ts'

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
  const remembered = useLoaded('/import/choices')
  const groups = useLoaded('/groups')
  const sample = useLoaded('/import/sample')
  // The sample is loaded again when the person returns to the tab, which must not change a reading that they have checked.
  const sheet = useMemo(
    () =>
      sample.data && withKnownRows(sheets[chosen] ?? { name: '', rows: [], delimiter: null }, sample.data),
    [sheets, chosen, sample.data === null],
  )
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
      {remembered.data && sheet ? (
        <SheetImport
          key={chosen}
          sheet={sheet}
          remembered={remembered.data}
          groups={groups.data?.flatMap((one) => (isUnnamedBoard(one) ? [] : one.name)) ?? []}
          {...props}
        />
      ) : (
        <Footer class="foot sticky">
          <Fault>{remembered.fault ?? sample.fault}</Fault>
          <button type="button" onClick={props.onCancel}>
            {t('cancel')}
          </button>
        </Footer>
      )}
    </section>
  )
}

const decimalMarks = [
  ['decimalComma', ','],
  ['decimalPoint', '.'],
] as const

type SheetProps = Omit<Props, 'sheets'> & {
  sheet: Sheet
  remembered: readonly RememberedColumn[]
  groups: readonly string[]
}

function SheetImport({
  sheet,
  remembered,
  groups,
  zone,
  isFirst,
  onDone,
  onCancel,
}: SheetProps): JSX.Element {
  const today = todayIn(zone)
  const [setup, setSetup] = useState(() => recallSetup(sheet, remembered))
  const [answers, setAnswers] = useState<Answers>({})
  const [keepsOthers, setKeepsOthers] = useState(false)
  const [endedNominees, endNominees] = useState('')
  const [attempt, setAttempt] = useState(0)
  const [fault, setFault] = useState<string | null>(null)
  const [isSending, setSending] = useState(false)
  const { reading, step } = useReading({ sheet, setup, today, onProposal: setSetup })
  const { list = null, columns = [] } = reading ?? {}
  const request = useMemo(
    (): ImportRequest | null =>
      list && { members: list.members, leftOut: list.leftOut, answers, keepsOthers },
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
  const isLoading = reading?.of !== setup || (request !== null && shown?.of !== request && fault === null)
  // The first preview would push the columns aside, so they wait for it.
  const isDrawn = useRef(false)
  isDrawn.current ||= !isLoading
  const nominees = t.list([...new Set(preview?.touched.flatMap((one) => one.nominees ?? []))])
  const asksAboutNominees = nominees !== '' && nominees !== endedNominees
  const open = countQuestions(columns) + Number(asksAboutNominees) + (preview?.open.length ?? 0)
  const isReady = preview && shown?.of === request && open === 0 && !isLoading && !isSending
  async function send(): Promise<void> {
    setFault(null)
    if (open > 0) document.querySelector('[data-open]')?.scrollIntoView()
    if (!isReady) return setAttempt(attempt + Number(fault !== null))
    setSending(true)
    try {
      const { added, changed, gone } = await call('POST', '/members/import', {
        ...request,
        stamp: preview.stamp,
        mailsLinks: true,
        choices: choicesToRemember(sheet, setup, columns),
      })
      await onDone(t('imported', { added: added.count, changed: changed.count, gone: gone.count }))
    } catch (error) {
      setFault(explainList(error))
      setSending(false)
      setAttempt(attempt + 1)
    }
  }
  const progress = (isLoading || isSending) && (
    <progress
      class="list-progress"
      aria-label={t(`step.${step}`)}
      max={previewSteps.length + 1}
      value={previewSteps.indexOf(step) + 1}
    />
  )
  const cancel = (
    <button type="button" onClick={onCancel}>
      {t('cancel')}
    </button>
  )
  if (!isDrawn.current)
    return (
      <div class="stack" aria-busy="true">
        <p>{t(`step.${step}`)}</p>
        {progress}
        <div class="row">{cancel}</div>
      </div>
    )
  const code = faultCode(reading)
  const repeated = code === 'numberTwice' && columns.find(({ role }) => role === 'number')
  const advice = repeated ? ` ${t('skipNumbers', { column: columnName(repeated, t) })}` : ''

  return (
    <>
      {preview && (
        <>
          <h3>{t('afterImport', { members: preview.rights.members, voters: preview.rights.voters })}</h3>
          <TouchedLinks touched={preview.touched} />
          {nominees !== '' && (
            <label class="tick" data-open={asksAboutNominees || undefined}>
              <input
                type="checkbox"
                checked={!asksAboutNominees}
                onChange={() => endNominees(asksAboutNominees ? nominees : '')}
              />
              {t('endNominations', { names: nominees })}
            </label>
          )}
          <Doubts preview={preview} onAnswer={(more) => setAnswers({ ...answers, ...more })} />
          {!isFirst && <Rights rights={preview.rights} />}
        </>
      )}
      <Columns
        key={reading?.of.layout.header}
        columns={columns}
        sheet={sheet}
        today={today}
        groups={groups}
        setup={setup}
        onChange={(changed) => setSetup(withSharedAnswer(changed, columns))}
      />
      {setup.layout.header !== null && <p class="hint">{t('columnsHint')}</p>}
      {!sheet.accountList && (
        <HeaderRow
          sheet={sheet}
          layout={setup.layout}
          onChange={(header) => setSetup(recallSetup(sheet, remembered, header))}
        />
      )}
      {list && (
        <Remarks
          list={list}
          choices={setup.choices}
          onChange={(choices) => setSetup({ ...setup, choices })}
        />
      )}
      {preview && <Changes preview={preview} />}
      <Footer class="foot sticky">
        {progress}
        <Fault>{list ? fault : explainList(reading?.error) + advice}</Fault>
        {code === 'whichDecimalMark' &&
          decimalMarks.map(([words, decimal]) => (
            <button
              key={words}
              type="button"
              onClick={() => setSetup({ ...setup, choices: { ...setup.choices, decimal } })}
            >
              {t(words)}
            </button>
          ))}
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
        {(request || open > 0) && (
          <button
            type="button"
            class="main"
            aria-disabled={!isReady && open === 0 && fault === null}
            aria-busy={isLoading || isSending}
            onClick={() => void send()}
          >
            {open > 0
              ? t('questionsOpen', { count: open })
              : t('importMembers', {
                  count: request?.members.filter(isInvited).length ?? 0,
                  gone: preview?.gone.count ?? 0,
                })}
          </button>
        )}
        {cancel}
      </Footer>
    </>
  )
}
