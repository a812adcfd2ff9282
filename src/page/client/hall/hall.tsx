import type { JSX, RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { AssociationName, Logo } from '../kit/brand.tsx'
import { wallNow } from '../kit/clock.ts'
import { originRefused } from '../kit/door-errors.ts'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { nameOf, nowAndNext } from './agenda.ts'
import { Announcer } from '../meeting/announcer.tsx'
import { candidatesOf } from '../meeting/election/names.ts'
import { useNow, useTools } from '../meeting/hooks.ts'
import { elsewhereCode, kickedForGoodCode } from '../meeting/protocol.ts'
import type { Meeting, Poll, Result } from '../meeting/protocol.ts'
import { refusalText } from '../meeting/refusals.ts'
import { clockText, cutPart, secondsLeft, sharesOf, sumOf } from '../meeting/results.ts'
import { currentResult } from '../meeting/state.ts'
import type { Phase } from '../meeting/state.ts'
import { t } from '../meeting/texts.ts'
import { goneWords } from '../meeting/words.ts'
import { candidatesTitle, Decided, numbered, QuorumFigure, Rule, spokenResult } from './assembly.tsx'
import { HandsView, SpeakerFigure, SpeakerView } from './floor.tsx'
import type { HallTexts } from './texts.ts'

/** The display for a hall: the speaker, the question, the time, the turnout and the result. It names no voter. */
export function Hall({ words }: { words: HallTexts }): JSX.Element {
  const { client } = useTools()
  const [state, set] = useState(client.state)
  useEffect(() => {
    client.watch(set)
    set(client.state)
  }, [])
  const { phase, meeting, poll, pollEndsAt, here, assembly } = state
  const result = currentResult(state)
  const item = nowAndNext(state.agenda).now
  const floor = meeting?.state === 'open' ? state.floor : null
  const speaker = floor?.speaker ?? null
  const isSpeakerShown = useSince(speaker?.number, result?.id)
  const candidates = item?.kind === 'election' ? candidatesOf(item).standing : []
  const isItemShown = useSince(item?.id, result?.id) && candidates.length > 0
  const stage = useRef<HTMLElement>(null)
  useFit(stage, [phase.type, meeting, poll?.id, result?.id, floor, isSpeakerShown, candidates.length])
  const isOver = phase.type === 'ended'
  // The last result stays visible until the next question or item.
  const last = poll || floor?.hands || isSpeakerShown || isItemShown ? null : result
  const tally = poll?.tally ?? last?.tally
  // An election paper may have several marks, and not all of them are shown.
  const papers = last?.election && last.outcome?.of
  const votes = poll?.cast ?? papers ?? (tally ? sumOf(tally) : null)
  return (
    <div class="hall">
      <header>
        <Logo />
        <div class="title">
          <AssociationName />
          <h1 dir="auto">{meeting?.name ?? t('meeting')}</h1>
          {item && !isOver && (
            <p class="item" dir="auto">
              {nameOf(item)}
            </p>
          )}
        </div>
        <FullScreen label={words.fullScreen} />
        <TimeOfDay />
      </header>
      <main ref={stage} class={poll ? 'asks' : ''}>
        {isOver ? (
          <Over phase={phase} words={words} />
        ) : !meeting || !state.wasIn ? (
          <p class="standing" role="status">
            {state.isOriginRefused
              ? originRefused()
              : phase.type === 'waiting'
                ? t('unreached')
                : ofTalk('connecting')}
          </p>
        ) : poll ? (
          <Question poll={poll} eyebrow={words.poll} />
        ) : floor?.hands ? (
          <HandsView hands={floor.hands} />
        ) : floor && speaker && isSpeakerShown ? (
          <SpeakerView floor={floor} speaker={speaker} />
        ) : last ? (
          <Outcome result={last} />
        ) : item && candidates.length > 0 ? (
          <section aria-labelledby="question">
            <p class="eyebrow">{candidatesTitle}</p>
            <Asked question={item.title} />
            <Names names={candidates} />
          </section>
        ) : (
          <Standing meeting={meeting} words={words} />
        )}
      </main>
      {!isOver && state.wasIn && (
        <footer>
          {poll && poll.phase !== 'papers' && poll.phase !== 'closed' && (
            <TimeLeft endsAt={pollEndsAt} label={words.left} />
          )}
          {votes !== null && <Figure value={votes} label={words.cast} />}
          {floor && speaker && (poll || last || floor.hands) && (
            <SpeakerFigure floor={floor} speaker={speaker} />
          )}
          {assembly ? <QuorumFigure assembly={assembly} /> : <Figure value={here} label={words.present} />}
          {last && meeting && <p class="note">{words.standing[meeting.state]}</p>}
        </footer>
      )}
      {!isOver && state.wasIn && phase.type !== 'in' && (
        <p class="lost" role="status">
          {words.lost}
        </p>
      )}
      <Announcer readsLines={false} spokenResult={spokenResult} />
    </div>
  )
}

/** Whether something, such as a speech, began after the last result. If not, the result stays on screen. */
function useSince(begun: number | undefined, result: number | undefined): boolean {
  const [isSince, set] = useState(false)
  const before = useRef({ begun, result })
  useEffect(() => {
    const known = before.current
    before.current = { begun, result }
    if (begun !== known.begun) set(begun !== undefined)
    else if (result !== known.result) set(false)
  }, [begun, result])
  return isSince
}

/** More answers than this, as in an election, are laid out in columns. */
const fewAnswers = 5

const Names = ({ names }: { names: readonly string[] }): JSX.Element => (
  <ul class={names.length > fewAnswers ? 'answers many' : 'answers'}>
    {names.map((name) => (
      <li key={name} dir="auto">
        {name}
      </li>
    ))}
  </ul>
)

function Question({ poll, eyebrow }: { poll: Poll; eyebrow: string }): JSX.Element {
  return (
    <section aria-labelledby="question">
      <p class="eyebrow">{poll.number === undefined ? eyebrow : numbered(poll.number)}</p>
      <Asked question={poll.question} />
      <Rule poll={poll} />
      <Names names={poll.answers} />
    </section>
  )
}

const longQuestion = 120

const Asked = ({ question }: { question: string }): JSX.Element => (
  <h2 id="question" class={question.length > longQuestion ? 'long' : ''} dir="auto">
    {question}
  </h2>
)

function Outcome({ result }: { result: Result }): JSX.Element {
  const { question, answers, tally, ending, outcome, kind } = result
  const max = Math.max(...(tally ?? []).map((votes) => votes ?? 0))
  return (
    <section aria-labelledby="question">
      <p class="eyebrow">{t('result')}</p>
      <Asked question={question} />
      {outcome && <Decided result={result} />}
      {tally && !(outcome && kind !== 'choice') && (
        <ul class="shares">
          {sharesOf(answers, tally).map(({ answer, votes, part }) => (
            <li key={answer} class={votes > 0 && votes === max ? 'most' : ''}>
              <span class="answer" dir="auto">
                {answer}
              </span>{' '}
              <span class="votes">
                <b>{t.number(votes)}</b>{' '}
                {sumOf(tally) > 0 && <span>{t.percent(outcome ? cutPart(votes, sumOf(tally)) : part)}</span>}
              </span>
              <span class="bar">
                <span style={{ transform: `scaleX(${part})` }} />
              </span>
            </li>
          ))}
        </ul>
      )}
      <p class="ending">{t(`endings.${ending}`)}</p>
    </section>
  )
}

function Standing({ meeting, words }: { meeting: Meeting; words: HallTexts }): JSX.Element {
  return (
    <p class="standing" role="status">
      {words.standing[meeting.state]}
    </p>
  )
}

/** Explains why the display has ended. */
function Over({ phase, words }: { phase: Phase & { type: 'ended' }; words: HallTexts }): JSX.Element {
  const refusedCode = 4500
  const own: Record<number, readonly [string, string]> = {
    [refusedCode]: [words.refused, words.refusedMore],
    [kickedForGoodCode]: [words.refused, ''],
    [elsewhereCode]: [words.taken, words.takenMore],
  }
  const [title, more] = own[phase.code] ?? goneWords(phase.code) ?? [refusalText({ text: phase.text }), '']
  return (
    <section role="alert">
      <h2 class="standing">{title}</h2>
      {more !== '' && <p class="ending">{more}</p>}
    </section>
  )
}

function Figure({ value, label }: { value: number; label: (n: number) => string }): JSX.Element {
  return (
    <p class="figure">
      <b>{t.number(value)}</b> <span>{label(value)}</span>
    </p>
  )
}

function TimeLeft({ endsAt, label }: { endsAt: number; label: string }): JSX.Element {
  const left = secondsLeft(endsAt, useNow(250))
  return (
    <p class={`figure${left <= 15 ? ' urgent' : ''}`} role="timer" aria-label={t('timeLeft')}>
      <b>{clockText(left)}</b> <span>{label}</span>
    </p>
  )
}

function TimeOfDay(): JSX.Element {
  const { language } = useTools()
  useNow(1000)
  const format = new Intl.DateTimeFormat(language, { hour: '2-digit', minute: '2-digit' })
  return <p class="clock">{format.format(wallNow())}</p>
}

/** The page's only button. It disappears once the page is in full screen. */
function FullScreen({ label }: { label: string }): JSX.Element | null {
  const [isFull, set] = useState(false)
  useEffect(() => {
    const change = (): void => set(document.fullscreenElement !== null)
    document.addEventListener('fullscreenchange', change)
    return () => document.removeEventListener('fullscreenchange', change)
  }, [])
  if (isFull || !document.fullscreenEnabled) return null
  const fill = (): void => void document.documentElement.requestFullscreen().catch(() => undefined)
  return (
    <button type="button" onClick={fill}>
      {label}
    </button>
  )
}

/** These sizes are percentages. */
const smallest = 40
const step = 2

/** Shrinks an element's text until it fits, whenever `what` changes. */
function useFit(element: RefObject<HTMLElement | null>, what: readonly unknown[]): void {
  const fit = (): void => {
    const { current } = element
    if (!current) return
    for (let scale = 100; scale >= smallest; scale -= step) {
      current.style.setProperty('--fit', String(scale / 100))
      if (current.scrollHeight <= current.clientHeight && current.scrollWidth <= current.clientWidth) return
    }
  }
  useLayoutEffect(fit, what)
  useEffect(() => {
    window.addEventListener('resize', fit)
    return () => window.removeEventListener('resize', fit)
  }, [])
}
