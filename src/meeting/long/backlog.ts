// A vote that reaches any node in time counts, however long it waits there. So around a closing time each node reports
// when its oldest unfinished request arrived, and no node closes the vote before all have passed its end.

import { randomUUID } from 'node:crypto'
import type { ISql } from 'postgres'
import { graceSeconds } from './phases.ts'
import type { Instant } from './data.ts'

/** A node that has not reported for this long is taken for dead. It has confirmed none of the requests that it held. */
const deadSeconds = 15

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

export async function reportBacklog(sql: ISql): Promise<void> {
  const oldestMs = [...unfinished].reduce((most, waitedMs) => Math.max(most, waitedMs()), 0)
  await sql`
    with dead as (delete from plenum.long_backlog where node in (
      select node from plenum.long_backlog where node <> ${node} and seen_at < now() - interval '1 day' for update skip locked))
    insert into plenum.long_backlog (node, oldest_at, seen_at)
    values (${node}, now() - make_interval(secs => ${oldestMs / 1000}), now())
    on conflict (node) do update set oldest_at = excluded.oldest_at, seen_at = excluded.seen_at`
}

/** Whether a node may still hold a request that arrived before the end. The grace allows for the delay of its report. */
export async function hasBacklog(sql: ISql, until: Instant): Promise<boolean> {
  const behind = await sql`
    select from plenum.long_backlog where seen_at > now() - make_interval(secs => ${deadSeconds})
      and oldest_at < ${until}::text::timestamptz + make_interval(secs => ${graceSeconds})`
  return behind.count > 0
}
