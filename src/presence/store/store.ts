import type { ISql, Sql } from 'postgres'

/** A device of somebody: what is online or not. */
export type Key = Readonly<{ domain: string; user: string; client: string }>

/** Why somebody is offline: by their own wish, by a lost connection, by that of their node, or because they were put out. */
export type Why = 'left' | 'lost' | 'node' | 'kick'

/** A device that a node has no longer. */
export type Departure = Key & Readonly<{ node: number; why: Why }>

export type EventKind = 'userOnline' | 'clientOnline' | 'clientOffline' | 'userOffline'

/** Somebody or their device has come or gone. `at`: ISO 8601. */
export type PresenceEvent = Readonly<{
  domain: string
  seq: number
  at: string
  kind: EventKind
  user: string
  /** Null where it is about the user. */
  client: string | null
  /** Null where they have come. */
  why: Why | null
}>

/** What has changed in the whole cluster. `closed`: the tokens of links that have ended, for a side of them is gone. */
export type Changes = Readonly<{ events: readonly PresenceEvent[]; closed: readonly string[] }>

/** How long who was on a dead node may take to come back, in seconds. */
const deathGraceSeconds = 10

/** Gives this process a number among those that have connections. `member`: its number among the nodes; null where it serves alone. */
export async function register(sql: Sql, member: number | null): Promise<number> {
  const [node] = await sql<{ number: number }[]>`
    insert into plenum.presence_node (member) values (${member}::integer) returning number`
  if (!node) throw new Error('the node was not written')
  return node.number
}

/**
 * Records arrivals at and departures from node `me` in one transaction, and returns the cluster-wide changes. All
 * belong to one domain, and each device appears once. Rejects with `fencedState` if the node was taken for dead.
 */
export async function applyChanges(
  sql: ISql,
  me: number,
  domain: string,
  arrived: readonly Key[],
  gone: readonly Departure[],
): Promise<Changes> {
  const of = <Name extends keyof Departure>(name: Name): Departure[Name][] => gone.map((each) => each[name])
  const rows = await sql<(PresenceEvent & { link: string | null })[]>`
    select ${eventColumns(sql)}, link from plenum.presence_apply(${me}::integer, ${domain},
      ${arrived.map(({ user }) => user)}::text[], ${arrived.map(({ client }) => client)}::text[],
      ${of('user')}::text[], ${of('client')}::text[], ${of('node')}::integer[], ${of('why')}::text[])`
  return {
    events: rows.flatMap(({ link, ...event }) => (link === null ? [event] : [])),
    closed: rows.flatMap(({ link }) => link ?? []),
  }
}

/** The columns of an event; times as text, for the driver would drop the microseconds. */
export const eventColumns = (sql: ISql) => sql`
  domain, seq::float8 seq, to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') at,
  kind, user_id "user", client, why`

/**
 * Says that the node `me` lives, and looks after those that do not. Returns who was there and has not come back in time: somebody
 * has to take note that they are gone. Rejects with `fencedState` where the node was taken for dead itself.
 */
export async function sweep(sql: ISql, me: number): Promise<Departure[]> {
  const rows = await sql<(Key & { node: number })[]>`
    select domain, user_id "user", client, node
    from plenum.presence_sweep(${me}::integer, ${deathGraceSeconds} * interval '1 second')`
  return rows.map((row) => ({ ...row, why: 'node' }))
}

/** These could not be said to be gone: that is tried again in a minute. */
export async function postpone(sql: Sql, departures: readonly Departure[]): Promise<void> {
  const of = <Name extends keyof Departure>(name: Name): Departure[Name][] =>
    departures.map((each) => each[name])
  await sql`
    update plenum.presence p set expires_at = now() + interval '1 minute'
    from unnest(${of('domain')}::text[], ${of('user')}::text[], ${of('client')}::text[], ${of('node')}::integer[])
      d (domain, user_id, client, node)
    where (p.domain, p.user_id, p.client, p.node) = (d.domain, d.user_id, d.client, d.node) and p.expires_at is not null`
}

/** The node `me` ends: its people have some time to come back elsewhere. */
export async function leave(sql: Sql, me: number): Promise<void> {
  await sql`select plenum.presence_leave(${me}::integer, ${deathGraceSeconds} * interval '1 second')`
}
