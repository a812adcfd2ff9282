// PostgreSQL turns a typed time into an instant, and minutes and members' devices turn that back by other zone data. If these differ, one is out of date.
import type { ISql } from 'postgres'

/** `typed` and `shown` are times of day, as 19:00. */
type ShiftedTime = Readonly<{
  meeting: number
  zone: string
  typed: string
  shown: string
}>

/** Returns null if the runtime does not know the zone. */
function timeOfDay(instant: number, timeZone: string): string | null {
  try {
    return new Date(instant).toLocaleTimeString('en-GB', { timeStyle: 'short', timeZone })
  } catch {
    return null
  }
}

/** For each unfinished meeting or vote, the next of its times about which the two disagree. */
export async function findShiftedTimes(sql: ISql): Promise<ShiftedTime[]> {
  const times = await sql<(Omit<ShiftedTime, 'shown'> & { instant: Date })[]>`
    select m.id::int meeting, d.timezone zone, instant, to_char(instant at time zone known, 'HH24:MI') typed
    from membership_meeting m join plenum.details d on d.meeting_id = m.id
      left join plenum.long_vote l on l.meeting_id = m.id,
      plenum.known_zone(d.timezone) known, unnest(array[m.dateandtime, l.until]) instant
    where m.state < 2 and known is not null and instant > now() order by instant`
  const shifted = new Map<number, ShiftedTime>()
  for (const { instant, ...time } of times) {
    const shown = timeOfDay(instant.getTime(), time.zone)
    if (shown !== null && shown !== time.typed && !shifted.has(time.meeting))
      shifted.set(time.meeting, { ...time, shown })
  }
  return [...shifted.values()]
}
