import type { ISql } from 'postgres'

/** The duration of a webhook delivery lease (a turn), unless it is renewed. */
const turnSeconds = 30

/**
 * Creates a cursor for each domain that lacks one. On the very first run, cursors start at the end of the
 * log.
 */
export async function createCursors(sql: ISql, defaultDomain: string): Promise<void> {
  await sql`
    insert into plenum.presence_reader (domain, seq)
    select domain, case when exists (select from plenum.presence_reader) then 0 else max(seq) end
    from plenum.presence_event group by domain on conflict do nothing`
  await sql`insert into plenum.presence_reader (domain, seq) values (${defaultDomain}, 0) on conflict do nothing`
}

/** The domains with undelivered events whose lease no other process holds. */
export async function findUnread(sql: ISql, me: string): Promise<string[]> {
  const rows = await sql<{ domain: string }[]>`
    select r.domain from plenum.presence_reader r
    where (r.holder = ${me} or r.held_until is null or r.held_until < now())
      and exists (select from plenum.presence_event e where e.domain = r.domain and e.seq > r.seq)`
  return rows.map(({ domain }) => domain)
}

/**
 * Acquires a domain's delivery lease. Returns the last delivered event (0 for a new domain), or null if
 * another process holds it.
 */
export async function takeTurn(sql: ISql, domain: string, me: string): Promise<number | null> {
  const [reader] = await sql<{ seq: number }[]>`
    insert into plenum.presence_reader as reader (domain, seq, holder, held_until)
    values (${domain}, 0, ${me}, now() + ${turnSeconds} * interval '1 second')
    on conflict (domain) do update set holder = excluded.holder, held_until = excluded.held_until
    where reader.holder = excluded.holder or reader.held_until is null or reader.held_until < now()
    returning seq::float8 seq`
  return reader?.seq ?? null
}

/** Advances the cursor to `seq` and renews the lease. Returns false if this process no longer holds it. */
export async function finishTurn(sql: ISql, domain: string, me: string, seq: number): Promise<boolean> {
  const { count } = await sql`
    update plenum.presence_reader set seq = ${seq}::bigint, held_until = now() + ${turnSeconds} * interval '1 second'
    where domain = ${domain} and holder = ${me}`
  return count > 0
}

/** Renews the lease with `seconds` extra, to cover the backoff after a failed delivery. */
export async function keepTurn(sql: ISql, domain: string, me: string, seconds: number): Promise<void> {
  await sql`
    update plenum.presence_reader set held_until = now() + ${seconds + turnSeconds} * interval '1 second'
    where domain = ${domain} and holder = ${me}`
}

/** Releases this process's delivery leases. */
export async function giveTurns(sql: ISql, me: string): Promise<void> {
  await sql`update plenum.presence_reader set held_until = null where holder = ${me}`
}
