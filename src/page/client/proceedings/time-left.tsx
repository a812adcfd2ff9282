import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { endOf, type Floor, type SpeechEnd } from '../live/assembly/floor.ts'
import { useNow } from '../live/hooks.ts'
import { clockText } from '../live/results.ts'
import { t } from '../ballot/texts.ts'

/** Returns the speaker's remaining seconds: negative in overtime, null without a limit. */
export function useSecondsLeft(floor: Floor, everyMs: number): number | null {
  const now = useNow(everyMs)
  const end = useRef<SpeechEnd>(null)
  end.current = endOf(floor, end.current)
  const left = end.current ? end.current.endsAt - now : (floor.speaker?.left ?? null)
  return left === null ? null : Math.ceil(left / 1000)
}

/** The time that is left to speak, as everybody sees it. */
export function TimeLeft({ floor }: { floor: Floor }): JSX.Element | null {
  const left = useSecondsLeft(floor, 250)
  if (left === null) return null
  const time = left <= 0 ? t('time.up') : clockText(left)
  return (
    <b class={`vote-clock${left <= 15 ? ' urgent' : ''}`} role="timer">
      {floor.speaker?.paused ? t('time.paused', { time }) : time}
    </b>
  )
}
