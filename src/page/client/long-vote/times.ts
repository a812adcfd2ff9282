import { readersTag } from '../kit/language.ts'
import { t } from './texts.ts'
import { lastMoment } from '../../../secretariat/last-moment.ts'
import { withoutZeroOffset } from '../../../texts/zone-name.ts'

const format = new Intl.DateTimeFormat(readersTag(), {
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  year: 'numeric',
  hour: 'numeric',
  minute: '2-digit',
  timeZoneName: 'short',
})

/** A time in the zone of this device, which is named. */
export const timeOf = (instant: string): string => withoutZeroOffset(format.format(new Date(instant)))

export const endOf = (instant: string): string => timeOf(lastMoment(instant))

/** The time that is left, rounded down so that nobody comes too late. */
export function leftText(leftMs: number): string {
  if (leftMs <= 0) return t('left.none')
  const minutes = Math.floor(leftMs / 60_000)
  const hours = Math.floor(minutes / 60)
  if (hours >= 48) return t('left.days', { n: Math.floor(hours / 24) })
  return hours >= 2 ? t('left.hours', { n: hours }) : t('left.minutes', { n: minutes })
}
