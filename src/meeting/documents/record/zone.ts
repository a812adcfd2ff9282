import type { Sql } from 'postgres'
import type { Retry } from '../../../db/contention.ts'
import { localIn } from '../../minutes/zone.ts'
import type { MeetingRecord } from '../../store/record.ts'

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
