import type { Sql } from 'postgres'
import { codeOf } from '../../db/pool.ts'
import { isSchemaFault } from '../../db/failure.ts'
import { Batcher } from '../../hub/batcher.ts'
import type { LineWrite, StoredLine, Together } from './commit.ts'
import { serverStart } from './load.ts'

/** Limits of the meetings in one statement, and of concurrent statements. */
const [maxTogether, statementsAtOnce] = [500, 2]

/** How long a shared statement waits for a foreign lock on one of its meetings. */
const defaultLockTimeoutMs = 20

/** The SQLSTATEs of a rollback caused by a foreign lock: `lock_timeout`, and a deadlock. */
const lockedStates = ['55P03', '40P01']

/** Creates the writer for all meetings of a process: a write starts at once, and those that queue up are batched. */
export function writeTogether(sql: Sql): Together {
  const batcher = new Batcher<LineWrite, StoredLine[] | null>(
    (writes) => insertTogether(sql, writes),
    maxTogether,
    statementsAtOnce,
  )
  return (write) => batcher.ask(write)
}

/**
 * Writes the lines of several meetings in one statement. Returns each meeting's stored lines, or null if they must be
 * written separately: for a meeting that has been reloaded since, and for all after a lock or a schema fault, which may
 * concern only one. Each then gets the result that it would have had alone. Rejects if another process has taken over,
 * if the outcome is unknown, or if the database refuses one of the writes.
 *
 * A meeting's fence here is the row with its generation, which a reload updates. Either the reload waits for this
 * statement, or this statement sees the changed row, even after waiting for it.
 */
export async function insertTogether(
  sql: Sql,
  writes: readonly LineWrite[],
  lockTimeoutMs = defaultLockTimeoutMs,
): Promise<readonly (StoredLine[] | null)[]> {
  // One write per meeting, as results are matched by meeting: a room closed while writing may have a successor.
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
 * Writes the lines of the writes whose fences hold; there is at most one write per meeting. The fence is spelled out
 * twice, because each embedded fragment costs postgres.js another query object.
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
