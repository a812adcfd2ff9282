import type { Moment } from '../../store/record.ts'
import { withoutZeroOffset } from '../../../texts/zone-name.ts'
import type { Words } from './words.ts'
import { localIn } from '../../minutes/zone.ts'

export const dayOf = (moment: Moment): string => moment.slice(0, 10)
export const minuteOf = (moment: Moment): string => moment.slice(0, 16)
export const timeOf = (moment: Moment): string => moment.slice(11, 16)
export const clockOf = (moment: Moment): string => moment.slice(11, 19)

/** How a language writes numbers and times. */
export type Formats = {
  number: (count: number) => string
  percent: (share: number) => string
  day: (moment: Moment) => string
  /** Formats the day without its weekday. */
  date: (moment: Moment) => string
  /** Formats the time without the date. */
  clock: (moment: Moment) => string
  moment: (moment: Moment) => string
  /** What follows a time of day in running text, with its space. */
  oClock: string
  /** The usual short name of a zone at a moment, such as CET. */
  zone: (zone: string, at: Moment) => string
  /** Formats the date and time with seconds. */
  exactMoment: (moment: Moment) => string
}

export function formatsOf({ language }: Pick<Words, 'language'>): Formats {
  // Put the day before the month, as the other languages do.
  const locale = language === 'en' ? 'en-GB' : language
  const numbers = new Intl.NumberFormat(locale)
  const percents = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 1 })
  const longDays = new Intl.DateTimeFormat(locale, { dateStyle: 'full', timeZone: 'UTC' })
  const days = new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeZone: 'UTC' })
  // The moment is in the record's zone already.
  const dateOf = (moment: Moment): Date => new Date(`${dayOf(moment)}T00:00:00Z`)
  return {
    number: (count) => numbers.format(count),
    percent: (share) => percents.format(share),
    clock: timeOf,
    oClock: language === 'de' ? ' Uhr' : '',
    zone(timeZone, at) {
      // PostgreSQL reads an offset the other way round, and may know places that this runtime does not.
      if (!timeZone.includes('/') || !localIn(timeZone)) return timeZone
      const parts = new Intl.DateTimeFormat(locale, { timeZone, timeZoneName: 'short' }).formatToParts(
        new Date(at),
      )
      return withoutZeroOffset(parts.find(({ type }) => type === 'timeZoneName')?.value ?? timeZone)
    },
    day: (moment) => longDays.format(dateOf(moment)),
    date: (moment) => days.format(dateOf(moment)),
    moment: (moment) => `${days.format(dateOf(moment))}, ${timeOf(moment)}`,
    exactMoment: (moment) => `${days.format(dateOf(moment))}, ${clockOf(moment)}`,
  }
}
