import type { ISql } from 'postgres'
import type { Target } from '../endpoint.ts'

/** A page of online users after `after`, in bytewise order of their names. */
export async function findUsers(sql: ISql, domain: string, after: string, limit: number): Promise<string[]> {
  const rows = await sql<{ user: string }[]>`
    select distinct user_id "user" from plenum.presence
    where domain = ${domain} and user_id > ${after} order by user_id limit ${limit}`
  return rows.map(({ user }) => user)
}

/** `nodes` counts the nodes at which the device is connected. A dead node counts only if there is no other. */
export type Device = { user: string; client: string; since: string; nodes: number }

/** These users' online devices, oldest first. */
export async function findDevices(sql: ISql, domain: string, users: readonly string[]): Promise<Device[]> {
  return await sql<Device[]>`
    select user_id "user", client, to_char(min(since) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') since,
      greatest(1, count(*) filter (where expires_at is null))::int nodes
    from plenum.presence where domain = ${domain} and user_id = any(${users as string[]}::text[])
    group by user_id, client order by min(since), client`
}

/** The recipients of one event. */
export type Audience = Readonly<{ domain: string; targets: readonly Target[] }>

/**
 * The nodes that have rows for each audience. It is null if a row belongs to a node that was declared dead: that node
 * has lost its number, but may still have the connections.
 */
export async function findNodes(sql: ISql, audiences: readonly Audience[]): Promise<(number[] | null)[]> {
  const all = audiences.flatMap(({ domain, targets }, place) =>
    targets.map(({ user, client = '' }) => ({ place, domain, user, client })),
  )
  const of = (name: keyof (typeof all)[0]): (string | number)[] => all.map((target) => target[name])
  const rows = await sql<{ place: number; member: number | null }[]>`
    select distinct t.place, n.member
    from unnest(${of('place')}::integer[], ${of('domain')}::text[], ${of('user')}::text[], ${of('client')}::text[])
      t (place, domain, user_id, client)
    join plenum.presence p on p.domain = t.domain and p.user_id = t.user_id and t.client in ('', p.client)
    left join plenum.presence_node n on n.number = p.node`
  const nodes = audiences.map((): number[] | null => [])
  for (const { place, member } of rows)
    if (member === null) nodes[place] = null
    else nodes[place]?.push(member)
  return nodes
}
