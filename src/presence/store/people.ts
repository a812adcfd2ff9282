import type { ISql } from 'postgres'

/** Finds which of these people are online. */
export async function findOnline(sql: ISql, domain: string, users: readonly string[]): Promise<string[]> {
  const rows = await sql<{ user: string }[]>`
    select distinct user_id "user" from plenum.presence
    where domain = ${domain} and user_id = any(${users as string[]}::text[])`
  return rows.map(({ user }) => user)
}

/** People who are online, in the order of their names' bytes, from behind `after` on. */
export async function findUsers(sql: ISql, domain: string, after: string, limit: number): Promise<string[]> {
  const rows = await sql<{ user: string }[]>`
    select distinct user_id "user" from plenum.presence
    where domain = ${domain} and user_id > ${after} order by user_id limit ${limit}`
  return rows.map(({ user }) => user)
}

/** The devices by which somebody is online, and since when; the first one first. */
export async function findDevices(
  sql: ISql,
  domain: string,
  user: string,
): Promise<{ client: string; since: string }[]> {
  return await sql<{ client: string; since: string }[]>`
    select client, to_char(min(since) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') since
    from plenum.presence where domain = ${domain} and user_id = ${user} group by client order by min(since), client`
}
