import type { ISql } from 'postgres'

/** Finds which of these people are online. */
export async function findOnline(sql: ISql, domain: string, users: readonly string[]): Promise<string[]> {
  const rows = await sql<{ user: string }[]>`
    select distinct user_id "user" from plenum.presence
    where domain = ${domain} and user_id = any(${users as string[]}::text[])`
  return rows.map(({ user }) => user)
}

/** A page of online users after `after`, in bytewise order of their names. */
export async function findUsers(sql: ISql, domain: string, after: string, limit: number): Promise<string[]> {
  const rows = await sql<{ user: string }[]>`
    select distinct user_id "user" from plenum.presence
    where domain = ${domain} and user_id > ${after} order by user_id limit ${limit}`
  return rows.map(({ user }) => user)
}

/** A user's online devices with their start times, oldest first. */
export async function findDevices(
  sql: ISql,
  domain: string,
  user: string,
): Promise<{ client: string; since: string }[]> {
  return await sql<{ client: string; since: string }[]>`
    select client, to_char(min(since) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') since
    from plenum.presence where domain = ${domain} and user_id = ${user} group by client order by min(since), client`
}
