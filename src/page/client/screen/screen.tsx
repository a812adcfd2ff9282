import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { AssociationName, Logo } from '../kit/brand.tsx'
import { wallNow } from '../kit/clock.ts'
import { obstacleText } from '../kit/door-errors.ts'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { Announcer } from '../live/announcer.tsx'
import { useNow, useTools } from '../live/hooks.ts'
import { nameOf } from '../proceedings/items.tsx'
import { elsewhereCode, kickedForGoodCode } from '../live/protocol.ts'
import { refusalText } from '../live/refusals.ts'
import { clockText, isCountedDown, secondsLeft, sumOf } from '../live/results.ts'
import { currentResult } from '../live/state.ts'
import type { Phase } from '../live/state.ts'
import { t as ofMeeting } from '../live/texts.ts'
import { spokenAnswers } from '../ballot/terms.ts'
import { spokenResult } from '../ballot/verdict.ts'
import { goneWords } from '../live/words.ts'
import { asDebated } from '../ballot/words.ts'
import { useFit } from './fit.ts'
import { Attendance, Debate, Decided, hasMatter, Overview, Vote } from './assembly.tsx'
import { HandsView, SpeakerFigure, SpeakerView } from './floor.tsx'
import { awaitsOnlyHall } from './hall-only.ts'
import { PlainPoll, PlainResult } from './poll.tsx'
import { t } from './texts.ts'

/** The display for a hall: the agenda, the text under debate, the speaker, the turnout and the result. It names no voter. */
export function Screen(): JSX.Element {
  const { client } = useTools()
  const [state, set] = useState(client.state)
  useEffect(() => {
    client.watch(set)
    set(client.state)
  }, [])
  const { phase, meeting, poll, pollEndsAt, here, assembly, agenda } = state
  const result = currentResult(state)
  const isOpen = meeting?.state === 'open'
  const isAdjourned = isOpen && state.sitting?.isAdjourned
  const item = isOpen && !isAdjourned ? agenda.find((one) => one.state === 'now') : undefined
  const floor = isOpen ? state.floor : null
  const speaker = floor?.speaker ?? null
  const isSpeechNewer = useSince(speaker?.number, result?.id)
  const stage = useRef<HTMLElement>(null)
  useFit(stage, [
    phase.type,
    meeting,
    poll,
    result,
    floor,
    isSpeechNewer,
    agenda,
    assembly,
    state.declarations,
    isAdjourned,
  ])
  const isOver = phase.type === 'ended'
  // The last result stays visible until the next question, item or speech.
  const last = poll || floor?.hands || isSpeechNewer ? null : result
  // The text under debate counts for more than the speaker, who then stands below it.
  const isSpeakerLarge = !poll && !floor?.hands && !last && !(item && hasMatter(item))
  const isPlain = poll ? !poll.kind : last !== null && !last.kind
  const isDemanded = state.declarations.some((one) => one.poll === last?.id && one.demandedBy.length > 0)
  const tally = poll?.tally ?? last?.tally
  const votes = isPlain ? (poll?.cast ?? (tally ? sumOf(tally) : null)) : null

  function step(): JSX.Element {
    if (phase.type === 'ended') return <Over phase={phase} />
    if (!meeting || !state.wasIn)
      return (
        <Standing>
          {state.obstacle
            ? obstacleText(state.obstacle)
            : phase.type === 'waiting'
              ? ofMeeting('unreached')
              : ofTalk('connecting')}
        </Standing>
      )
    if (isAdjourned) return <Standing>{t('standing.adjourned')}</Standing>
    if (poll) return isPlain ? <PlainPoll poll={poll} /> : <Vote state={state} poll={poll} />
    if (floor?.hands) return <HandsView hands={floor.hands} />
    if (last)
      return isPlain ? (
        <PlainResult result={last} />
      ) : (
        <Decided result={last} agenda={agenda} isDemanded={isDemanded} />
      )
    if (floor && speaker && isSpeakerLarge) return <SpeakerView floor={floor} speaker={speaker} />
    if (item) return <Debate agenda={agenda} item={asDebated(agenda, item)} />
    const hasOverview = agenda.some(({ outcome }) => outcome || isOpen || meeting.state === 'pending')
    return hasOverview ? <Overview state={state} /> : <Standing>{t(`standing.${meeting.state}`)}</Standing>
  }

  return (
    <div class="hall">
      <header>
        <Logo />
        <div class="title">
          <AssociationName />
          <h1 dir="auto">{meeting?.name ?? ofMeeting('meeting')}</h1>
          {item && !isOver && (
            <p class="item" dir="auto">
              {nameOf(item)}
            </p>
          )}
        </div>
        <FullScreen label={t('fullScreen')} />
        <TimeOfDay />
      </header>
      <main ref={stage} class={poll ? 'asks' : ''}>
        {step()}
      </main>
      {!isOver && state.wasIn && (
        <footer>
          {poll &&
            !poll.manner &&
            !awaitsOnlyHall(poll) &&
            poll.phase !== 'papers' &&
            poll.phase !== 'closed' && <TimeLeft endsAt={pollEndsAt} label={t('left')} />}
          {votes !== null && <Figure value={votes} label={t('cast', { n: votes })} />}
          {floor && speaker && !isSpeakerLarge && <SpeakerFigure floor={floor} speaker={speaker} />}
          {assembly ? (
            <Attendance assembly={assembly} />
          ) : (
            <Figure value={here} label={t('present', { n: here })} />
          )}
          {last && meeting && !assembly && <p class="note">{t(`standing.${meeting.state}`)}</p>}
        </footer>
      )}
      {!isOver && state.wasIn && phase.type !== 'in' && (
        <p class="lost" role="status">
          {t('lost')}
        </p>
      )}
      <Announcer readsLines={false} wording={{ spokenAnswers, spokenResult }} />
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

const Standing = ({ children }: { children: string }): JSX.Element => (
  <p class="standing" role="status">
    {children}
  </p>
)

/** Explains why the display has ended. */
function Over({ phase }: { phase: Phase & { type: 'ended' } }): JSX.Element {
  const refusedCode = 4500
  const own: Record<number, readonly [string, string]> = {
    [refusedCode]: [t('refused'), t('refusedMore')],
    [kickedForGoodCode]: [t('refused'), ''],
    [elsewhereCode]: [t('taken'), t('takenMore')],
  }
  const [title, more] = own[phase.code] ?? goneWords(phase.code) ?? [refusalText({ text: phase.text }), '']
  return (
    <section role="alert">
      <h2 class="standing">{title}</h2>
      {more !== '' && <p class="ending">{more}</p>}
    </section>
  )
}

function Figure({ value, label }: { value: number; label: string }): JSX.Element {
  return (
    <p class="figure">
      <b>{t.number(value)}</b> <span>{label}</span>
    </p>
  )
}

function TimeLeft({ endsAt, label }: { endsAt: number; label: string }): JSX.Element | null {
  const left = secondsLeft(endsAt, useNow(250))
  if (!isCountedDown(left)) return null
  return (
    <p class={`figure${left <= 15 ? ' urgent' : ''}`} role="timer" aria-label={ofMeeting('timeLeft')}>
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
