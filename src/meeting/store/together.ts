import type { Sql } from 'postgres'
import { codeOf } from '../../db/pool.ts'
import { isSchemaFault } from '../../db/failure.ts'
import { Batcher } from '../../hub/batcher.ts'
import type { LineWrite, StoredLine, Together } from './commit.ts'
import { serverStart } from './load.ts'

/** So many meetings have their lines written by one statement, and so many statements are under way. */
const [maxTogether, statementsAtOnce] = [500, 2]

/** How long the lines of many meetings wait for what somebody else has locked of one. */
const defaultLockTimeoutMs = 20

/** SQLSTATE of what was undone because somebody else holds a lock: `lock_timeout`, and a deadlock. */
const lockedStates = ['55P03', '40P01']

/** For all meetings of a process: the lines of one go at once, and what comes meanwhile goes together. */
export function writeTogether(sql: Sql): Together {
  const batcher = new Batcher<LineWrite, StoredLine[] | null>(
    (writes) => insertTogether(sql, writes),
    maxTogether,
    statementsAtOnce,
  )
  return (write) => batcher.ask(write)
}

/**
 * Writes the lines of several meetings in one statement: the stored ones of each, or null where they are to be written alone. That
 * is so of a meeting that has been read anew since, which is not written, and of all of them where something is locked, or where the
 * table refuses what may be for one meeting only. Each of them hears then what it would have heard without the others. Rejects
 * with what concerns all: another process has taken over, the outcome is not known; and with a refusal, which is for one of them.
 *
 * A meeting's fence is here the row that has its generation. Whoever reads the meeting anew changes this row: they wait for this
 * statement, or it finds the row changed, also while it waits for them.
 */
export async function insertTogether(
  sql: Sql,
  writes: readonly LineWrite[],
  lockTimeoutMs = defaultLockTimeoutMs,
): Promise<readonly (StoredLine[] | null)[]> {
  // A room that was closed while it wrote may have a successor by now, and lines are told apart by their meetings.
  const last = new Map(writes.map((write) => [write.fence.meeting, write]))
  try {
    const rows = await insertAll(sql, [...last.values()], lockTimeoutMs)
    const stored = new Map<number, StoredLine[]>()
    for (const { meeting, ...line } of rows) {
      const others = stored.get(meeting)
      if (others) others.push(line)
      else stored.set(meeting, [line])
    }
    return writes.map((write) => {
      const { meeting } = write.fence
      return (last.get(meeting) === write && stored.get(meeting)) || null
    })
  } catch (error) {
    if (!isSchemaFault(error) && !lockedStates.includes(codeOf(error) ?? '')) throw error
    return writes.map(() => null)
  }
}

type MeetingLine = StoredLine & { meeting: number }

/**
 * Writes the lines of those whose fences hold: one of each meeting at most. The fence stands there twice, as each part that is put
 * into a statement costs postgres.js another query object.
 */
async function insertAll(
  sql: Sql,
  writes: readonly LineWrite[],
  lockTimeoutMs: number,
): Promise<MeetingLine[]> {
  const lines = writes.flatMap(({ fence, lines, lastTime }) =>
    lines.map((line) => ({ ...line, fence, lastTime })),
  )
  const done = writes.flatMap(({ fence, done }) => done.map((command) => ({ ...command, fence })))
  return await sql<MeetingLine[]>`
    with fence as materialized (
      select set_config('lock_timeout', ${String(lockTimeoutMs)}, true), ${serverStart(sql)} server,
        plenum.fence(${writes[0]?.fence.epoch ?? ''}::bigint) held),
    line as materialized (
      select n, meeting, sender, message,
        greatest(now(), coalesce(last_time::timestamptz, '-infinity') + interval '1 microsecond')
          + (n - 1) * interval '1 microsecond' t
      from fence cross join unnest(${lines.map(({ fence }) => fence.meeting)}::bigint[],
          ${lines.map(({ fence }) => fence.generation)}::bigint[], ${lines.map(({ fence }) => fence.server)}::text[],
          ${lines.map(({ lastTime }) => lastTime)}::text[], ${lines.map(({ text }) => text)}::text[],
          ${lines.map(({ sender }) => sender)}::bigint[])
          with ordinality named(meeting, generation, server, last_time, message, sender, n)
        join plenum.lease on door = 'meeting ' || meeting and epoch = generation
      where held and named.server = fence.server
      for share of lease),
    command as materialized (
      select meeting, member, id
      from fence cross join unnest(${done.map(({ fence }) => fence.meeting)}::bigint[],
          ${done.map(({ fence }) => fence.generation)}::bigint[], ${done.map(({ fence }) => fence.server)}::text[],
          ${done.map(({ member }) => member)}::bigint[], ${done.map(({ id }) => id)}::text[])
          named(meeting, generation, server, member, id)
        join plenum.lease on door = 'meeting ' || meeting and epoch = generation
      where held and named.server = fence.server
      for share of lease),
    remembered as (
      insert into plenum.command (meeting_id, member_id, id) select meeting, member, id from command
      on conflict (meeting_id, member_id, id) do update set done_at = excluded.done_at
      returning id),
    stored as (
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select t, message, meeting, sender from line order by n
      returning id, t, message, meeting_id),
    whole as materialized (
      select plenum.require_rows('plenum.command', (select count(*) from remembered), (select count(*) from command)),
        plenum.require_rows('membership_meetingmessagelog',
          (select count(*) from stored), (select count(*) from line)))
    select meeting_id::bigint meeting, id, t::text, to_char(t, 'HH24:MI:SS') as time, to_char(t, 'YYYY-MM-DD') as date,
      message
    from whole left join stored on true order by id`
}
