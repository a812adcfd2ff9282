import type { JSX } from 'preact'
import { useNow } from '../live/hooks.ts'
import { clockText, isCountedDown, secondsLeft } from '../live/results.ts'
import { t } from './texts.ts'

/** The time that is left to vote. `endsAt` is on the page's monotonic clock. */
export function Countdown({ endsAt, isShort }: { endsAt: number; isShort?: true }): JSX.Element | null {
  const left = secondsLeft(endsAt, useNow(250))
  if (!isCountedDown(left)) return null
  return (
    <span class={`vote-clock${left <= 15 ? ' urgent' : ''}`} role="timer">
      {left === 0 ? t('time.up') : isShort ? clockText(left) : t('time.left', { time: clockText(left) })}
    </span>
  )
}
