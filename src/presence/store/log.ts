import type { ISql } from 'postgres'
import { eventColumns, type PresenceEvent } from './store.ts'

/** How many events are read at once. */
export const pageLength = 500

/** Reads up to `max` events after the event `after`, in order. */
export async function readEvents(
  sql: ISql,
  domain: string,
  after: number,
  max = pageLength,
): Promise<PresenceEvent[]> {
  return await sql<PresenceEvent[]>`
    select ${eventColumns(sql)} from plenum.presence_event
    where domain = ${domain} and seq > ${after}::bigint order by seq limit ${max}`
}

/** The numbers of the first retained event and of the last one; 0 if there are no events. */
export async function readBounds(sql: ISql, domain: string): Promise<{ first: number; last: number }> {
  const [bounds] = await sql<{ first: number; last: number }[]>`
    select coalesce(min(seq), 0)::float8 first, coalesce(max(seq), 0)::float8 last
    from plenum.presence_event where domain = ${domain}`
  return bounds ?? { first: 0, last: 0 }
}

/** Reads which of these people are online, and as of which event. */
export async function readOnline(
  sql: ISql,
  domain: string,
  users: readonly string[],
): Promise<{ seq: number; online: string[] }> {
  const [found] = await sql<{ seq: number; online: string[] }[]>`
    select (select coalesce(max(seq), 0)::float8 from plenum.presence_event where domain = ${domain}) seq,
      array(select distinct user_id from plenum.presence
        where domain = ${domain} and user_id = any(${users as string[]}::text[])) online`
  return found ?? { seq: 0, online: [] }
}

/** Deletes a batch of events older than `days`, keeping each domain's last one. Returns the count. */
export async function forgetEvents(sql: ISql, days: number): Promise<number> {
  const { count } = await sql`
    delete from plenum.presence_event e where (e.domain, e.seq) in (
      select o.domain, o.seq from plenum.presence_event o
      where o.at < now() - ${days} * interval '1 day'
        and o.seq < (select max(seq) from plenum.presence_event last where last.domain = o.domain)
      order by o.at limit 10000)`
  return count
}
