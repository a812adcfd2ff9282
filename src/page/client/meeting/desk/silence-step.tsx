import type { JSX } from 'preact'
import type { SilenceData } from '../../../../meeting/parts/sittings/data.ts'
import { t } from '../../forms/terms/texts.ts'
import { wallNow } from '../../kit/clock.ts'
import { Heading } from './heading.tsx'

const minuteMs = 60_000

/** The value of a field for this instant, in the browser's zone. */
const fieldValue = (instant: number): string =>
  new Date(instant - new Date(instant).getTimezoneOffset() * minuteMs).toISOString().slice(0, 16)

type Props = {
  silence: Exclude<SilenceData, null>
  /** From the last business to the adjournment; null while the field has no such time. */
  minutes: number | null
  onMinutes: (minutes: number | null) => void
}

/** Asks a chair who may have forgotten to adjourn. */
export function SilenceStep({ silence: { since, checkedIn }, minutes, onMinutes }: Props): JSX.Element {
  const time = new Date(since).toLocaleString(t.language === 'en' ? 'en-GB' : t.language, {
    dateStyle: 'long',
    timeStyle: 'short',
  })
  const start = Math.floor(since / minuteMs)
  function read(value: string): void {
    const typed = Date.parse(value) / minuteMs - start
    onMinutes(typed >= 0 && since + typed * minuteMs <= wallNow() ? typed : null)
  }
  return (
    <>
      <Heading over={[]} title={t('silence.title')} />
      <p>{t('silence.about', { time, n: checkedIn })}</p>
      <label class="field">
        <span>{t('silence.when')}</span>
        <input
          type="datetime-local"
          defaultValue={fieldValue((start + (minutes ?? 0)) * minuteMs)}
          aria-invalid={minutes === null}
          onInput={(event) => read(event.currentTarget.value)}
        />
      </label>
      {minutes === null && <p role="alert">{t('silence.fault', { time })}</p>}
    </>
  )
}
