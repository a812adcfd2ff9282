import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { useNow, useTools } from '../hooks.ts'
import { clockText } from '../results.ts'
import { isChair, isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { endOf, markPassed } from './floor.ts'
import type { Floor, RequestKind, SpeechEnd } from './floor.ts'
import { words } from './words.ts'

/** Shows the speaker and their remaining time, the member's own hand, and any show of hands. */
export function FloorBar({ state }: { state: State }): JSX.Element | null {
  const { floor, meeting, you, phase } = state
  if (!floor || meeting?.state !== 'open') return null
  const { speaker, waiting } = floor
  const isYou = speaker !== null && speaker.user === you?.id
  return (
    <section class={`floor${isYou ? ' yours' : ''}`} aria-label={words.floor}>
      <p class={`speaking${speaker || waiting > 0 || floor.called ? '' : ' idle'}`}>
        {speaker ? (
          <>
            <bdi>{isYou ? words.youHaveFloor : words.hasFloor(speaker.name)}</bdi>{' '}
            {speaker.kind !== 'speak' && <span class="tag">{words.kinds[speaker.kind]}</span>}{' '}
            <TimeLeft floor={floor} />
          </>
        ) : (
          <span class="hint">{words.nobody}</span>
        )}
        {waiting > 0 && <span class="hint"> · {words.waiting(waiting)}</span>}
        {floor.called && !isYou && !isChair(state) && <span class="hint"> · {words.calledOnly}</span>}
      </p>
      {floor.hands && <Hands floor={floor} hands={floor.hands} canSend={phase.type === 'in'} />}
      <YourHand state={state} floor={floor} isYou={isYou} />
      <Spoken floor={floor} isYou={isYou} />
    </section>
  )
}

/** Returns the speaker's remaining seconds: negative in overtime, null without a limit. */
function useSecondsLeft(floor: Floor, everyMs: number): number | null {
  const now = useNow(everyMs)
  const end = useRef<SpeechEnd>(null)
  end.current = endOf(floor, end.current)
  const left = end.current ? end.current.endsAt - now : (floor.speaker?.left ?? null)
  return left === null ? null : Math.ceil(left / 1000)
}

/** The time that is left, as everybody sees it. */
export function TimeLeft({ floor }: { floor: Floor }): JSX.Element | null {
  const left = useSecondsLeft(floor, 250)
  if (left === null) return null
  return (
    <span class={`time${left <= 15 ? ' urgent' : ''}`} role="timer" aria-label={words.left}>
      {left <= 0 ? words.overtime : clockText(left)}
      {floor.speaker?.paused && <span class="hint"> ({words.paused})</span>}
    </span>
  )
}

const kinds = ['order', 'reply', 'question'] as const satisfies readonly RequestKind[]

type HandProps = { state: State; floor: Floor; isYou: boolean }

function YourHand({ state, floor, isYou }: HandProps): JSX.Element {
  const { client } = useTools()
  const [note, write] = useState('')
  const more = useRef<HTMLDetailsElement>(null)
  const { yourPlace, yourKinds, open, speaker } = floor
  const canSend = state.phase.type === 'in' && !isUnderWay(state, 'raise') && !isUnderWay(state, 'lower')
  const raise = (kind: RequestKind): void => {
    if (!canSend) return
    client.give({ type: 'raise', kind, note: kind === 'speak' ? '' : note.trim() })
    write('')
    if (!more.current?.open) return
    more.current.open = false
    more.current.querySelector('summary')?.focus()
  }
  const offered = kinds.filter(
    (kind) =>
      !yourKinds.includes(kind) && (open || kind === 'order') && (kind !== 'reply' || (speaker && !isYou)),
  )
  return (
    <div class="hand">
      {yourPlace !== null && <b>{words.place(yourPlace)}</b>}
      {isYou ? (
        <button
          type="button"
          aria-disabled={!canSend}
          onClick={() => canSend && client.give({ type: 'endspeech' })}
        >
          {words.done}
        </button>
      ) : yourPlace !== null ? (
        <button
          type="button"
          aria-disabled={!canSend}
          onClick={() => canSend && client.give({ type: 'lower' })}
        >
          {words.lower}
        </button>
      ) : open ? (
        <button type="button" aria-disabled={!canSend} onClick={() => raise('speak')}>
          {words.raise}
        </button>
      ) : (
        <span class="hint">{words.closed}</span>
      )}
      {offered.length > 0 && (
        <details ref={more}>
          <summary>{words.more}</summary>
          <label>
            {words.note} <span class="hint">({words.noteMore})</span>
            <input
              value={note}
              maxLength={200}
              autocomplete="off"
              onInput={({ currentTarget }) => write(currentTarget.value)}
            />
          </label>
          <div class="row">
            {offered.map((kind) => (
              <button key={kind} type="button" aria-disabled={!canSend} onClick={() => raise(kind)}>
                {words.ask[kind]}
              </button>
            ))}
          </div>
        </details>
      )}
    </div>
  )
}

type HandsProps = { floor: Floor; hands: Exclude<Floor['hands'], null>; canSend: boolean }

/** Shows the question of a show of hands. */
function Hands({ floor, hands, canSend }: HandsProps): JSX.Element {
  const { client } = useTools()
  return (
    <div class="hands" role="group" aria-label={words.hands}>
      <b dir="auto">{hands.question}</b>
      {[true, false].map((yes) => (
        <button
          key={String(yes)}
          type="button"
          aria-pressed={floor.yourHand === yes}
          aria-disabled={!canSend}
          onClick={() => canSend && client.give({ type: 'hands', yes })}
        >
          {yes ? words.yes : words.no}
        </button>
      ))}
      <span class="hint">{words.handsSoFar(hands.yes, hands.no)}</span>
    </div>
  )
}

const spokenMs = 8000
/** Changes of place are announced only this near the front of the queue. */
const nearPlace = 3

/** Announces, once each, that time is running out, that the user is called, and that their turn is near. */
function Spoken({ floor, isYou }: { floor: Floor; isYou: boolean }): JSX.Element {
  const [spoken, speak] = useState('')
  const left = useSecondsLeft(floor, 1000)
  const { yourPlace, speaker } = floor
  const before = useRef({ left, speech: speaker?.number, isYou, yourPlace })
  useEffect(() => {
    const known = before.current
    before.current = { left, speech: speaker?.number, isYou, yourPlace }
    const mark = known.speech === speaker?.number ? markPassed(known.left, left) : null
    if (isYou && !known.isYou) speak(words.youHaveFloor)
    else if (mark !== null) speak(mark === 0 ? words.tellOver : words.tellLeft)
    else if (yourPlace !== null && yourPlace !== known.yourPlace && yourPlace <= nearPlace)
      speak(words.place(yourPlace))
  }, [left, speaker?.number, isYou, yourPlace])
  useEffect(() => {
    const timer = setTimeout(() => speak(''), spokenMs)
    return () => clearTimeout(timer)
  }, [spoken])
  return (
    <p class="hidden" role="status">
      {spoken}
    </p>
  )
}
