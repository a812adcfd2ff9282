import { type JSX, render } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Header } from '../kit/header.tsx'
import { type Answer, answerFor, keptIn, nothingKept } from './answer.ts'
import { Choice, Recounted } from './recounted.tsx'
import { chosen, fetched, isAtMeeting, type Source } from './source.ts'
import { t } from './texts.ts'
import { HelpLink } from '../kit/help.tsx'

// A code in the fragment does not reach the server, which must not learn whose ballot it is.
const given = new URLSearchParams(location.hash.slice(1))
addEventListener('hashchange', () => location.reload())

const marks = { good: '✓', bad: '✗', neither: '?' }
const toneOf = (ok: boolean | null): Answer['tone'] => (ok === null ? 'neither' : ok ? 'good' : 'bad')

/** Checks a source whenever it or the code changes. The answer is null until then, and `onProgress` gets the share that is done. */
function useAnswer(
  source: Promise<Source> | null,
  code: string,
  onProgress: (done: number) => void,
): (Answer & Pick<Source, 'name'>) | null {
  const [last, setLast] = useState<{
    source: Promise<Source>
    code: string
    answer: Answer & Pick<Source, 'name'>
  }>()
  useEffect(() => {
    if (!source) return
    let isWanted = true
    const report = (done: number): boolean => {
      if (isWanted) onProgress(done)
      return isWanted
    }
    report(0)
    void source.then(async (read) => {
      const answer = await answerFor(read, keptIn(code) ?? nothingKept, report).catch((): Answer => ({
        tone: 'bad',
        sentence: t('bad.form'),
        advice: t('report'),
      }))
      if (isWanted) setLast({ source, code, answer: { ...answer, name: read.name } })
    })
    return () => void (isWanted = false)
  }, [source, code])
  return last?.source === source && last.code === code ? last.answer : null
}

/** Takes a file that is dropped anywhere on the page. */
function useDrop(take: (files: FileList | null) => void): void {
  useEffect(() => {
    const accept = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return
      event.preventDefault()
      if (event.type === 'drop') take(event.dataTransfer.files)
    }
    const stop = new AbortController()
    for (const type of ['dragover', 'drop'] as const) addEventListener(type, accept, { signal: stop.signal })
    return () => stop.abort()
  }, [])
}

function Page(): JSX.Element {
  const [source, setSource] = useState(() => (isAtMeeting() ? fetched(given.get('poll')) : null))
  const [typed, setTyped] = useState(given.get('code') ?? '')
  const [code, setCode] = useState(typed)
  const [done, setDone] = useState(0)
  const answer = useAnswer(source, code, setDone)
  const picker = useRef<HTMLInputElement>(null)
  const field = useRef<HTMLInputElement>(null)
  const take = (list: FileList | null): void => {
    const files = Array.from(list ?? []).slice(0, 3)
    if (files.length === 0) return
    setSource((before) => chosen(files, before))
    setCode(field.current?.value ?? '')
  }
  useDrop(take)
  const isBad = keptIn(code) === null
  const fault = isBad ? t('badCode') : !source && code !== '' ? t('fileFirst') : ''
  // A green answer beside a mistyped code would pass for that code's.
  const shown = isBad ? null : answer
  const { findings, open = [] } = shown ?? {}
  const lines = findings?.checks ?? shown?.lines
  const fingerprint = findings?.fingerprint ?? shown?.fingerprint
  const about = [(findings?.facts ?? findings?.extract)?.meeting.name, answer?.name].filter(
    (one) => typeof one === 'string',
  )
  return (
    <>
      <Header title={t('title')} tools={isAtMeeting() && <a href="minutes?form=short">{t('toMinutes')}</a>}>
        <HelpLink to="member/verify" />
      </Header>
      <main>
        {!source && <p class="intro">{t('intro')}</p>}
        <div class={source ? 'file' : 'file empty'}>
          <p dir="auto">{source ? about.join(' · ') : t('whichFile')}</p>
          <button type="button" class={source ? '' : 'main'} onClick={() => picker.current?.click()}>
            {t(source ? 'chooseOther' : 'choose')}
          </button>
          <input
            ref={picker}
            type="file"
            multiple
            hidden
            onChange={({ currentTarget }) => {
              take(currentTarget.files)
              currentTarget.value = ''
            }}
          />
        </div>
        <form
          onSubmit={(event) => {
            event.preventDefault()
            setCode(typed)
          }}
        >
          <label for="code">{t('code')}</label>
          <input
            ref={field}
            id="code"
            value={typed}
            autocomplete="off"
            spellcheck={false}
            aria-invalid={isBad}
            aria-describedby="fault"
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
          <button class={source ? 'main' : ''}>{t('check')}</button>
          <p id="fault" class="fault" role="alert">
            {fault}
          </p>
        </form>
        <div role="status">
          {shown ? <Verdict answer={shown} /> : source && !isBad && <p class="verdict">{t('checking')}</p>}
        </div>
        {!answer && done > 0 && <progress value={done} aria-label={t('checking')} />}
        {fingerprint && (
          <p class="fingerprint">
            {t('archive.fingerprint')} <code translate={false}>{fingerprint}</code>
          </p>
        )}
        {findings?.ballot && shown?.tone === 'good' && <Choice ballot={findings.ballot} />}
        {findings && shown?.open && !shown.lacksArchive && <Recounted findings={findings} />}
        {findings?.extract && shown?.open && (
          <section>
            <h2>{t('extract.says')}</h2>
            <pre class="extract" lang={findings.extract.language}>
              {findings.extract.text}
            </pre>
          </section>
        )}
        {open.length > 0 && (
          <section>
            <h2>{t('notChecked')}</h2>
            <ul class="open">
              {open.map((point) => (
                <li key={point}>{point}</li>
              ))}
            </ul>
          </section>
        )}
        {lines && <Details checks={lines} isOpen={!findings} />}
      </main>
    </>
  )
}

const Verdict = ({ answer: { tone, sentence, advice } }: { answer: Answer }): JSX.Element => (
  <div class={`verdict ${tone}`}>
    <span aria-hidden="true">{marks[tone]}</span>
    <p>
      <strong>{sentence}</strong> {advice}
    </p>
  </div>
)

/** The lines of "plenum verify". */
const Details = ({
  checks,
  isOpen,
}: {
  checks: NonNullable<Answer['lines']>
  isOpen: boolean
}): JSX.Element => (
  <details open={isOpen}>
    <summary>{t('details')}</summary>
    <ul class="findings" lang="en">
      {checks.map(({ ok, text }, n) => (
        <li key={n} class={toneOf(ok)}>
          {marks[toneOf(ok)]} {text}
        </li>
      ))}
    </ul>
  </details>
)

document.documentElement.lang = t.language
document.title = `${t('title')} – Plenum`
const page = document.getElementById('page')
if (page) render(<Page />, page)
