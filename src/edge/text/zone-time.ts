// Pages import this file, so it must import nothing server-only.

const dayMs = 86_400_000

/** How far a zone is ahead of UTC at an instant, in milliseconds. It throws if this runtime does not know the zone. */
export function offsetsIn(timeZone: string): (instant: number) => number {
  const format = new Intl.DateTimeFormat('en-US', {
    timeZone,
    hourCycle: 'h23',
    year: 'numeric',
    month: 'numeric',
    day: 'numeric',
    hour: 'numeric',
    minute: 'numeric',
    second: 'numeric',
  })
  return (instant) => {
    const part: Record<string, number> = {}
    for (const { type, value } of format.formatToParts(instant)) part[type] = Number(value)
    const { year = 0, month = 1, day, hour, minute, second } = part
    return Date.UTC(year, month - 1, day, hour, minute, second) - Math.floor(instant / 1000) * 1000
  }
}

/** The same time of day in a zone, so many days later. Of a time that comes twice it takes the second, as PostgreSQL does. */
export function addDays(instant: string, days: number, zone: string): string {
  const from = Date.parse(instant)
  const plain = from + days * dayMs
  if (days === 0) return new Date(from).toISOString()
  try {
    const offsetAt = offsetsIn(zone)
    const wall = plain + offsetAt(from)
    const after = offsetAt(wall + dayMs)
    return new Date(wall - (offsetAt(wall - after) === after ? after : offsetAt(wall - dayMs))).toISOString()
  } catch {
    return new Date(plain).toISOString()
  }
}
