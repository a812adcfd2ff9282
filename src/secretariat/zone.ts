// PostgreSQL turns a typed time into an instant, so its rules also turn that back. The runtime's own may be older.
import { LRUCache } from 'lru-cache'
import type { ISql } from 'postgres'
import { withoutZeroOffset } from '../texts/zone-name.ts'

/** From `since` on, the zone is `ahead` of UTC. Both are in milliseconds. */
type Change = Readonly<{ since: number; ahead: number }>

export type Zone = Readonly<{ name: string; changes: readonly Change[] }>

export const utc: Zone = { name: 'UTC', changes: [] }

/** Every mail needs its zone, whose rules change only when the database is updated. */
const zones = new LRUCache<string, Zone>({ max: 50, ttl: 3_600_000 })

/** The rules from 2000 to 2110. PostgreSQL lists no changes, so this finds their days, and then their quarters of an hour. */
export async function readZone(sql: ISql, name: string): Promise<Zone> {
  const known = zones.get(name)
  if (known) return known
  const changes = await sql<Change[]>`
    with own as materialized (select coalesce(plenum.known_zone(${name}), current_setting('timezone')) zone),
      days as (
        select zone, day, ahead, lag(ahead) over (order by day) before
        from own, generate_series(timestamptz '2000-01-01Z', '2110-01-01Z', '24 hours') day,
          lateral (select (day at time zone zone) - (day at time zone 'UTC') ahead) a)
    select date_part('epoch', ahead) * 1000 ahead, date_part('epoch', (
        select min(at) from generate_series(day - interval '24 hours', day, '15 minutes') at
        where (at at time zone zone) - (at at time zone 'UTC') = ahead)) * 1000 since
    from days where ahead is distinct from before order by day`
  const zone = { name, changes: [...changes] }
  zones.set(name, zone)
  return zone
}

const aheadAt = ({ changes }: Zone, at: Date): number =>
  (changes.findLast(({ since }) => since <= at.getTime()) ?? changes[0])?.ahead ?? 0

/** What the zone's clocks show at a moment, as a date that is to be formatted in UTC. */
export const clockIn = (zone: Zone, at: Date): Date => new Date(at.getTime() + aheadAt(zone, at))

/** An offset as Intl writes it in English: GMT-7, or GMT+5:30. */
function offsetText(ahead: number): string {
  const time = new Date(Math.abs(ahead)).toISOString().slice(11, 16)
  return `GMT${ahead < 0 ? '-' : '+'}${time.replace(/^0|:00$/g, '')}`
}

/** The usual short name of a zone at a moment, such as CET. If the runtime has another offset, its name would be wrong. */
export function shortNameOf(zone: Zone, at: Date, locale: string): string {
  const offset = withoutZeroOffset(offsetText(aheadAt(zone, at)))
  const nameIn = (language: string, timeZoneName: 'short' | 'shortOffset'): string =>
    withoutZeroOffset(
      new Intl.DateTimeFormat(language, { timeZone: zone.name, timeZoneName })
        .formatToParts(at)
        .find(({ type }) => type === 'timeZoneName')?.value ?? offset,
    )
  try {
    return nameIn('en', 'shortOffset') === offset ? nameIn(locale, 'short') : offset
  } catch {
    // The runtime does not know the zone.
    return offset
  }
}
