import { t } from './texts.ts'
import { ownZone, zoneName } from './zone-field.tsx'

/** The reader's own way to write dates in the page's language. */
const locale = t.language === 'en' && navigator.language !== 'en-US' ? 'en-GB' : t.language

/** A meeting's time in its own zone, which is named if it is not the reader's. */
export function timeOf(
  { when, zone }: { when: string; zone: string },
  dateStyle: 'full' | 'long' = 'full',
): string {
  const time = new Date(`${when}Z`).toLocaleString(locale, {
    dateStyle,
    timeStyle: 'short',
    timeZone: 'UTC',
  })
  return zone === ownZone() ? time : `${time} (${zoneName(zone)})`
}

export const momentOf = (instant: string): string =>
  new Date(instant).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' })

/** A day that is given as YYYY-MM-DD. */
export const dayOf = (day: string): string =>
  new Date(day).toLocaleDateString(locale, { dateStyle: 'long', timeZone: 'UTC' })
