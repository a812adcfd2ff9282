import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { type Floor, markPassed, type RequestKind } from '../../live/assembly/floor.ts'
import type { Command } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { MainButton } from '../../ballot/step.tsx'
import { useSpoken } from '../../proceedings/quorum.tsx'
import { useGive } from '../../live/send.ts'
import { t } from '../../proceedings/texts.ts'
import { TimeLeft, useSecondsLeft } from '../../proceedings/time-left.tsx'

export const hasFloor = ({ floor, you }: State): boolean => you !== null && floor?.speaker?.user === you.id

/** What the user can ask for besides a speech. A point of order is taken even when the list is closed. */
export const requestsIn = (state: State, { yourKinds, open, speaker }: Floor): RequestKind[] =>
  (['order', 'question', 'reply'] as const).filter(
    (kind) =>
      !yourKinds.includes(kind) &&
      (open || kind === 'order') &&
      (kind !== 'reply' || (speaker && !hasFloor(state))),
  )

/** `isSecond`: it stands beside the main button. */
type HandProps = { state: State; floor: Floor; isSlim?: boolean; isSecond?: boolean }

/** Raises or lowers the user's hand, or ends their speech. */
export function HandButton({ state, floor, isSlim, isSecond }: HandProps): JSX.Element {
  const give = useGive(state)
  const [label, command]: [string, Command | null] = hasFloor(state)
    ? [t('floor.done'), { type: 'endspeech' }]
    : floor.yourPlace !== null
      ? [t('floor.lower'), { type: 'lower' }]
      : floor.open
        ? [t('floor.raise'), { type: 'raise', kind: 'speak', note: '' }]
        : [t('floor.closed'), null]
  const look = isSlim
    ? hasFloor(state)
      ? 'slim'
      : 'quiet'
    : isSecond || command?.type === 'lower'
      ? 'other'
      : 'main'
  return <MainButton look={look} label={label} onPress={command && give(command)} />
}

/** Who speaks, how many wait, and the user's place among them. */
export function Speaking({ floor }: { floor: Floor }): JSX.Element {
  const { speaker, waiting, yourPlace, called } = floor
  return (
    <div class="speaking-now">
      {speaker && (
        <p class="spread">
          <b dir="auto">{t(`floor.speaks.${speaker.kind}`, { name: speaker.name })}</b>{' '}
          <TimeLeft floor={floor} />
        </p>
      )}
      <p class="hint">
        {yourPlace !== null && <span class="badge">{t('floor.place', { n: yourPlace })}</span>}{' '}
        {waiting > 0 && t('floor.waiting', { n: waiting })} {called && t('floor.called')}
      </p>
    </div>
  )
}

/** The floor above the talk, for those who debate in writing, and for a point of order during a vote. */
export function FloorBar({ state }: { state: State }): JSX.Element | null {
  const give = useGive(state)
  const { floor, meeting, poll } = state
  if (!floor || meeting?.state !== 'open') return null
  const raise = give({ type: 'raise', kind: 'order', note: '' })
  return (
    <div class="floor-bar">
      <Speaking floor={floor} />
      {poll && !floor.yourKinds.includes('order') && (
        <button type="button" class="slim" aria-disabled={!raise} onClick={() => raise?.()}>
          {t('request.order')}
        </button>
      )}
      <HandButton state={state} floor={floor} isSlim />
    </div>
  )
}

/** A show of hands, which decides nothing. */
export function ShowOfHands({ state }: { state: State }): JSX.Element | null {
  const give = useGive(state)
  const { floor, meeting } = state
  if (!floor?.hands || meeting?.state !== 'open') return null
  const { question, yes, no } = floor.hands
  return (
    <div class="notice" role="group" aria-label={t('hands.title')}>
      <div>
        <p class="strong" dir="auto">
          {question}
        </p>
        <p class="hint">{t('hands.soFar', { yes, no })}</p>
      </div>
      {[true, false].map((isYes) => (
        <button
          key={String(isYes)}
          type="button"
          class={floor.yourHand === isYes ? 'slim main' : 'slim'}
          aria-pressed={floor.yourHand === isYes}
          aria-disabled={state.phase.type !== 'in'}
          onClick={() => give({ type: 'hands', yes: isYes })?.()}
        >
          {t(isYes ? 'hands.yes' : 'hands.no')}
        </button>
      ))}
    </div>
  )
}

/** Changes of place are announced only this near the front of the queue. */
const nearPlace = 3

/** Announces, once each, that time is running out, that the user is called, that their turn is near, and a show of hands. */
export function FloorAnnouncer({ floor, you }: { floor: Floor; you: number | undefined }): JSX.Element {
  const [region, speak] = useSpoken()
  const left = useSecondsLeft(floor, 1000)
  const { yourPlace, speaker } = floor
  const now = {
    left,
    speech: speaker?.number,
    isYou: speaker?.user === you,
    yourPlace,
    asked: floor.hands?.question,
  }
  const before = useRef(now)
  useEffect(() => {
    const known = before.current
    before.current = now
    const mark = known.speech === now.speech ? markPassed(known.left, left) : null
    if (now.isYou && !known.isYou) speak(t('floor.yours'))
    else if (now.asked !== undefined && now.asked !== known.asked) speak(`${t('hands.title')}: ${now.asked}`)
    else if (mark !== null) speak(t(mark === 0 ? 'floor.tellOver' : 'floor.tellLeft'))
    else if (yourPlace !== null && yourPlace !== known.yourPlace && yourPlace <= nearPlace)
      speak(t('floor.place', { n: yourPlace }))
  }, Object.values(now))
  return region
}
