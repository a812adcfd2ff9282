// Pages import this file.

/**
 * The time by which an end is named. People read "Saturday, 00:00" as leaving them Saturday, so midnight becomes the last
 * moment of the day before. Without a zone it is that of this device.
 */
export function lastMoment(end: string | Date, timeZone?: string): string {
  const at = new Date(end)
  const before = new Date(at.getTime() - 1)
  const dayOf = (time: Date): string => time.toLocaleDateString('en', { timeZone })
  return (dayOf(before) === dayOf(at) ? at : before).toISOString()
}

/** The same for a time that begins with YYYY-MM-DDTHH:MM in its own zone. */
export const lastMinute = (local: string): string =>
  lastMoment(`${local.slice(0, 16)}Z`, 'UTC').slice(0, 16) + local.slice(16)
