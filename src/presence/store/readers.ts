import type { ISql } from 'postgres'

/** How long a process has the turn to tell the application, if it does not say that it goes on. */
const turnSeconds = 30

/**
 * Makes a cursor for each domain that has none. Where there is none at all nobody was told before: then it begins with what comes
 * from now on.
 */
export async function beginReading(sql: ISql, defaultDomain: string): Promise<void> {
  await sql`
    insert into plenum.presence_reader (domain, seq)
    select domain, case when exists (select from plenum.presence_reader) then 0 else max(seq) end
    from plenum.presence_event group by domain on conflict do nothing`
  await sql`insert into plenum.presence_reader (domain, seq) values (${defaultDomain}, 0) on conflict do nothing`
}

/** The domains of which the application is to be told something, and nobody else is at it. */
export async function findUnread(sql: ISql, me: string): Promise<string[]> {
  const rows = await sql<{ domain: string }[]>`
    select r.domain from plenum.presence_reader r
    where (r.holder = ${me} or r.held_until is null or r.held_until < now())
      and exists (select from plenum.presence_event e where e.domain = r.domain and e.seq > r.seq)`
  return rows.map(({ domain }) => domain)
}

/**
 * Takes the turn to tell of a domain. Gives the last event that was told, 0 for a domain that is new; null where another process has
 * the turn.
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

/** The application has been told all up to the event `seq`. Returns whether this process still had the turn, and has it now. */
export async function finishTurn(sql: ISql, domain: string, me: string, seq: number): Promise<boolean> {
  const { count } = await sql`
    update plenum.presence_reader set seq = ${seq}::bigint, held_until = now() + ${turnSeconds} * interval '1 second'
    where domain = ${domain} and holder = ${me}`
  return count > 0
}

/** Keeps the turn for so many seconds more than it would be, while the application does not answer. */
export async function keepTurn(sql: ISql, domain: string, me: string, seconds: number): Promise<void> {
  await sql`
    update plenum.presence_reader set held_until = now() + ${seconds + turnSeconds} * interval '1 second'
    where domain = ${domain} and holder = ${me}`
}

/** Lets others have the turns of this process. */
export async function giveTurns(sql: ISql, me: string): Promise<void> {
  await sql`update plenum.presence_reader set held_until = null where holder = ${me}`
}
