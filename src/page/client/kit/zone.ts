/** A time zone: how far it is ahead of UTC at an instant. All times are in milliseconds. */
export type Zone = { name: string; offsetAt: (instant: number) => number }

const dayMs = 86_400_000

/** Returns the named zone, or a fixed offset if the browser does not know the name. */
export function zoneOf(name: string, utcOffsetSeconds: number): Zone {
  try {
    const format = new Intl.DateTimeFormat('en', { timeZone: name, timeZoneName: 'longOffset' })
    const offsetAt = (instant: number): number =>
      0 - Date.parse(`1970-01-01T00:00${/[+-]\d\d:\d\d/.exec(format.format(instant))?.[0] ?? 'Z'}`)
    return { name, offsetAt }
  } catch {
    return { name, offsetAt: () => utcOffsetSeconds * 1000 }
  }
}

/**
 * Converts a zone's wall-clock times to instants. A record's times ascend, which resolves the ambiguous hour when
 * clocks go back.
 */
export class WallClock {
  readonly zone: Zone
  /** Caches the offset of days that have only one, because formatting is slow. */
  readonly #days = new Map<string, number | null>()

  constructor(zone: Zone) {
    this.zone = zone
  }

  instant(date: string, time: string, notBefore = -Infinity): number {
    const wall = Date.parse(`${date}T${time}Z`)
    if (Number.isNaN(wall)) return notBefore
    let offset = this.#days.get(date)
    if (offset === undefined) {
      const midnight = Date.parse(`${date}T00:00:00Z`)
      const offsets = [-dayMs / 2, dayMs / 2, dayMs * 1.5].map((ms) => this.zone.offsetAt(midnight + ms))
      offset = offsets.every((one) => one === offsets[0]) ? (offsets[0] ?? 0) : null
      this.#days.set(date, offset)
    }
    if (offset !== null) return wall - offset
    const instants = [-dayMs, dayMs]
      .map((ms) => wall - this.zone.offsetAt(wall + ms))
      .filter((instant) => wall - this.zone.offsetAt(instant) === instant)
      .sort((a, b) => a - b)
    // Wall-clock times are truncated to seconds.
    const fitting = instants.find((instant) => instant > notBefore - 1000)
    return fitting ?? instants.at(-1) ?? wall - this.zone.offsetAt(wall)
  }
}
