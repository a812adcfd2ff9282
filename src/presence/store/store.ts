import type { ISql, Sql } from 'postgres'

/** A user's device, the unit of presence. */
export type Key = Readonly<{ domain: string; user: string; client: string }>

/** Why a device went offline: it left, its connection was lost, its node died, or it was kicked. */
export type Why = 'left' | 'lost' | 'node' | 'kick'

/** A device that has left a node. */
export type Departure = Key & Readonly<{ node: number; why: Why }>

export type EventKind = 'userOnline' | 'clientOnline' | 'clientOffline' | 'userOffline'

/** A user or device went online or offline. `at` is ISO 8601. */
export type PresenceEvent = Readonly<{
  domain: string
  seq: number
  at: string
  kind: EventKind
  user: string
  /** Null for user-level events. */
  client: string | null
  /** Null for online events. */
  why: Why | null
}>

/** Cluster-wide changes. `closed` has the tokens of links that ended because one side went offline. */
export type Changes = Readonly<{ events: readonly PresenceEvent[]; closed: readonly string[] }>

/** How long a dead node's clients have to reconnect, in seconds. */
const deathGraceSeconds = 10
/**
 * The sweep counts the grace period from 2 s after the last heartbeat, which was at most 1 s before the node died. This
 * much of the difference is used for writing the departures, which are due within 13 s of the node's death.
 */
const sweepAheadSeconds = 0.75

/**
 * Registers this process for presence and returns its registration number. `member` is its node number, or
 * null without a cluster.
 */
export async function register(sql: Sql, member: number | null): Promise<number> {
  const [node] = await sql<{ number: number }[]>`
    insert into plenum.presence_node (member) values (${member}::integer) returning number`
  if (!node) throw new Error('the node was not written')
  return node.number
}

/**
 * Records arrivals at and departures from node `me` in one transaction, and returns the cluster-wide changes. All
 * belong to one domain, and each device appears once. Rejects with `fencedState` if the node was declared dead.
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

/** An event's columns. Times are text, because the driver would drop the microseconds. */
export const eventColumns = (sql: ISql) => sql`
  domain, seq::float8 seq, to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') at,
  kind, user_id "user", client, why`

/**
 * Records the heartbeat of node `me` and removes dead nodes. Returns their devices whose grace period has
 * expired; the caller must record those departures. Rejects with `fencedState` if this node was itself
 * declared dead.
 */
export async function sweep(sql: ISql, me: number): Promise<Departure[]> {
  const rows = await sql<(Key & { node: number })[]>`
    select domain, user_id "user", client, node
    from plenum.presence_sweep(${me}::integer, ${deathGraceSeconds - sweepAheadSeconds}::float8 * interval '1 second')`
  return rows.map((row) => ({ ...row, why: 'node' }))
}

/** Retries these departures in a minute, because recording them failed. */
export async function postpone(sql: Sql, departures: readonly Departure[]): Promise<void> {
  const of = <Name extends keyof Departure>(name: Name): Departure[Name][] =>
    departures.map((each) => each[name])
  await sql`
    update plenum.presence p set expires_at = now() + interval '1 minute'
    from unnest(${of('domain')}::text[], ${of('user')}::text[], ${of('client')}::text[], ${of('node')}::integer[])
      d (domain, user_id, client, node)
    where (p.domain, p.user_id, p.client, p.node) = (d.domain, d.user_id, d.client, d.node) and p.expires_at is not null`
}

/** Unregisters node `me`. Its clients get a grace period to reconnect elsewhere. */
export async function leave(sql: Sql, me: number): Promise<void> {
  await sql`select plenum.presence_leave(${me}::integer, ${deathGraceSeconds} * interval '1 second')`
}
