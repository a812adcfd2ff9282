import type { Sql } from 'postgres'
import type { Retry } from '../../../db/contention.ts'
import type { MeetingRecord, Moment } from '../../store/record.ts'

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

/** The record in the zone of the meeting's place, if it has one, so that its times are those of the minutes. */
export async function inOwnZone(sql: Sql, read: Retry, record: MeetingRecord): Promise<MeetingRecord> {
  const { head } = record
  const [details] = await read(
    () => sql<{ timezone: string }[]>`select timezone from plenum.details where meeting_id = ${head.meeting}`,
  )
  const local = localIn(details?.timezone)
  if (!details || !local) return record
  return {
    head: {
      ...head,
      timezone: details.timezone,
      scheduled: local(head.scheduled),
      asOf: local(head.asOf),
      opened: head.opened && local(head.opened),
      finished: head.finished && local(head.finished),
    },
    attendees: record.attendees,
    async *polls() {
      for await (const polls of record.polls())
        yield polls.map((poll) => ({
          ...poll,
          opened: local(poll.opened),
          closes: local(poll.closes),
          ended: poll.ended && local(poll.ended),
        }))
    },
    async *lines() {
      for await (const lines of record.lines())
        yield lines.map((line) => ({ ...line, time: local(line.time) }))
    },
  }
}
