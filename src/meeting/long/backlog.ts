// A vote that reaches any node in time counts, however long it waits there. So around a closing time each node reports
// when its oldest unfinished request arrived, and no node closes the vote before all have passed its end.

import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { ISql } from 'postgres'
import { isOnlyServer } from '../../db/lease.ts'
import { arrivedBefore, type State } from './phases.ts'
import type { Instant } from './data.ts'

/** A node that has not reported for this long is taken for dead. It has confirmed none of the requests that it held. */
const deadSeconds = 15
/** Beside another server the closing waits at least this long after the end. That allows for the delay of its report. */
const graceSeconds = 1
const standbyReportMs = 500

const node = randomUUID()
/** For each unfinished request, the time since it arrived. */
const unfinished = new Set<() => number>()

/** Works on a request that has just begun. `clock` stands still while its sender keeps it waiting for the body. */
export async function inBacklog<T>(
  clock: () => number,
  work: (waitedMs: () => number) => Promise<T>,
): Promise<T> {
  const arrived = clock()
  const waitedMs = (): number => clock() - arrived
  unfinished.add(waitedMs)
  try {
    return await work(waitedMs)
  } finally {
    unfinished.delete(waitedMs)
  }
}

const longestWaitMs = (): number => [...unfinished].reduce((most, waitedMs) => Math.max(most, waitedMs()), 0)

export async function reportBacklog(sql: ISql): Promise<void> {
  await sql`
    with dead as (delete from plenum.long_backlog where node in (
      select node from plenum.long_backlog where node <> ${node} and seen_at < now() - interval '1 day' for update skip locked))
    insert into plenum.long_backlog (node, oldest_at, seen_at)
    values (${node}, now() - make_interval(secs => ${longestWaitMs() / 1000}), now())
    on conflict (node) do update set oldest_at = excluded.oldest_at, seen_at = excluded.seen_at`
}

let isReporting = false

/** A standby takes ballots too, but has no clock. So it reports while it holds requests, and then withdraws its report. */
export async function reportUntilIdle(sql: ISql): Promise<void> {
  if (isReporting) return
  isReporting = true
  while (unfinished.size > 0) {
    // The requests themselves tell of a database that fails, and a report that stays behind expires.
    await reportBacklog(sql).catch(() => undefined)
    await wait(standbyReportMs)
    if (unfinished.size === 0)
      await sql`delete from plenum.long_backlog where node = ${node}`.catch(() => undefined)
  }
  isReporting = false
}

/** Whether a node may still hold a request that arrived before the end. This one knows its own, and needs no report. */
export async function hasBacklog(sql: ISql, vote: Pick<State, 'now'>, until: Instant): Promise<boolean> {
  if (unfinished.size > 0 && arrivedBefore(vote, longestWaitMs(), until)) return true
  const isInGrace = Math.abs(Date.parse(vote.now) - Date.parse(until)) < graceSeconds * 1000
  if (isInGrace && !(await isOnlyServer(sql))) return true
  const behind = await sql`
    select from plenum.long_backlog where node <> ${node} and seen_at > now() - make_interval(secs => ${deadSeconds})
      and oldest_at < ${until}::text::timestamptz + make_interval(secs => ${graceSeconds})`
  return behind.count > 0
}
