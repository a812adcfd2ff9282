import type { Moment } from '../store/record.ts'

/** Rewrites moments into a zone. Null if there is none, or this runtime does not know it. */
export function localIn(zone: string | undefined): ((moment: Moment) => Moment) | null {
  if (!zone) return null
  try {
    const offsets = new Intl.DateTimeFormat('en', { timeZone: zone, timeZoneName: 'longOffset' })
    return (moment) => {
      const instant = Date.parse(moment)
      const [offset = '+00:00'] = /[+-]\d\d:\d\d/.exec(offsets.format(instant)) ?? []
      const ahead = -Date.parse(`1970-01-01T00:00:00${offset}`)
      return new Date(instant + ahead).toISOString().slice(0, 19) + offset
    }
  } catch {
    return null
  }
}
