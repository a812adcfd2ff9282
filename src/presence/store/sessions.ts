import { hkdfSync, randomBytes } from 'node:crypto'
import type { ISql } from 'postgres'
import { hashOf } from '../../edge/tokens/secret.ts'
import type { Key } from './store.ts'

/** A session's cookies: `token` is HttpOnly, and `domestic` is readable by pages of its origin. */
export type SessionSecrets = Readonly<{ token: string; domestic: string }>

/** An `active` session authenticates its user; an `idle` one is still known, but no longer does. */
export type Session = Key &
  Readonly<{
    id: number
    state: 'active' | 'idle'
    /** The hash of the `domestic` secret that belongs to this token. */
    domesticHash: string
    /** Whether a renewal has replaced this token. */
    isReplaced: boolean
    remember: boolean
    /** The time until its absolute expiry. */
    leftMs: number
  }>

/** A session becomes idle after `idleDays` without activity, or `loginDays` after login. */
const idleDays = 3
export const loginDays = 14
/** How long the old token stays valid after a renewal, for requests still in flight. */
const oldSeconds = 60
/** How long old sessions are kept, so that they are reported as idle rather than unknown. */
const forgetDays = 30

const tokenBytes = 33
const secretBytes = tokenBytes + 18

const secretsOf = (bytes: Buffer): SessionSecrets => ({
  token: bytes.subarray(0, tokenBytes).toString('base64url'),
  domestic: bytes.subarray(tokenBytes).toString('base64url'),
})

/** Logs somebody in on a device. */
export async function createSession(sql: ISql, key: Key, remember: boolean): Promise<SessionSecrets> {
  const secrets = secretsOf(randomBytes(secretBytes))
  await sql`
    insert into plenum.presence_session (domain, user_id, client, hash, domestic_hash, remember)
    values (${key.domain}, ${key.user}, ${key.client}, ${hashOf(secrets.token)}, ${hashOf(secrets.domestic)}, ${remember})`
  return secrets
}

/** Looks up sessions by token hash. */
export async function findSessions(sql: ISql, hashes: readonly string[]): Promise<Map<string, Session>> {
  const rows = await sql<(Session & { asked: string })[]>`
    select s.id::float8 id, s.domain, s.user_id "user", s.client, s.remember, asked, s.hash <> asked "isReplaced",
      case when s.hash = asked then s.domestic_hash else s.old_domestic_hash end "domesticHash",
      case when s.ended_at is null and s.active_at > now() - ${idleDays} * interval '1 day'
        and s.login_at > now() - ${loginDays} * interval '1 day' then 'active' else 'idle' end state,
      (extract(epoch from s.login_at - now()) * 1000 + ${loginDays * 86_400_000}::float8)::float8 "leftMs"
    from unnest(${hashes as string[]}::text[]) asked join plenum.presence_session s
      on s.hash = asked or (s.old_hash = asked and s.renewed_at > now() - ${oldSeconds} * interval '1 second')`
  return new Map(rows.map(({ asked, ...session }) => [asked, session]))
}

/**
 * Rotates an active session's secrets. Requests with the same token get the same result, because a browser
 * sends several concurrently and keeps the last response. Returns null if the token is neither the current
 * nor the previous one.
 */
export async function renewSession(sql: ISql, id: number, token: string): Promise<SessionSecrets | null> {
  const next = (salt: string): SessionSecrets =>
    secretsOf(Buffer.from(hkdfSync('sha256', token, salt, 'session', secretBytes)))
  const salt = randomBytes(32).toString('base64url')
  const secrets = next(salt)
  const { count } = await sql`
    update plenum.presence_session set old_hash = hash, old_domestic_hash = domestic_hash, salt = ${salt},
      hash = ${hashOf(secrets.token)}, domestic_hash = ${hashOf(secrets.domestic)}, renewed_at = now(), active_at = now()
    where id = ${id}::bigint and hash = ${hashOf(token)}`
  if (count > 0) return secrets
  const [renewed] = await sql<{ salt: string }[]>`
    select salt from plenum.presence_session where id = ${id}::bigint and old_hash = ${hashOf(token)}`
  return renewed ? next(renewed.salt) : null
}

type Renewal = Readonly<{ id: number; hash: string; domesticHash: string }>

/** The current hashes of those sessions that were renewed within the last `seconds`, by id. */
export async function findRenewed(
  sql: ISql,
  ids: readonly number[],
  seconds: number,
): Promise<Map<number, Renewal>> {
  const rows = await sql<Renewal[]>`
    select id::float8 id, hash, domestic_hash "domesticHash" from plenum.presence_session
    where id = any(${ids as number[]}::bigint[]) and renewed_at > now() - ${seconds} * interval '1 second'`
  return new Map(rows.map((row) => [row.id, row]))
}

/** Updates the activity time of these sessions. */
export async function touchSessions(sql: ISql, ids: readonly number[]): Promise<void> {
  await sql`
    update plenum.presence_session set active_at = now()
    where id = any(${ids as number[]}::bigint[]) and active_at < now() - interval '5 minutes'`
}

/** Ends a user's sessions on one device or all, and revokes the JWTs issued so far. */
export async function logOut(
  sql: ISql,
  { domain, user, client }: Omit<Key, 'client'> & { client: string | null },
): Promise<void> {
  await sql`
    with ended as (
      update plenum.presence_session set ended_at = now()
      where domain = ${domain} and user_id = ${user} and client = coalesce(${client}::text, client) and ended_at is null)
    insert into plenum.presence_cutoff (domain, user_id, client) values (${domain}, ${user}, ${client ?? ''})
    on conflict (domain, user_id, client) do update set at = excluded.at`
}

/** Revokes a device's JWTs issued before `at` (Unix seconds). A null `client` means all devices. */
export type Cutoff = Readonly<{ domain: string; user: string; client: string | null; at: number }>

const cutoffColumns = (sql: ISql) =>
  sql`c.domain, c.user_id "user", nullif(c.client, '') client, extract(epoch from c.at)::float8 at`

/** Reads these users' JWT cutoffs. */
export async function findCutoffs(sql: ISql, keys: readonly Key[]): Promise<Cutoff[]> {
  return await sql<Cutoff[]>`
    select ${cutoffColumns(sql)} from plenum.presence_cutoff c
    where (c.domain, c.user_id) in (select * from unnest(
      ${keys.map(({ domain }) => domain)}::text[], ${keys.map(({ user }) => user)}::text[]))`
}

/** The ids of sessions ended, and the cutoffs set, within the last `seconds`. */
export async function findEnded(
  sql: ISql,
  seconds: number,
): Promise<Readonly<{ sessions: ReadonlySet<number>; cutoffs: readonly Cutoff[] }>> {
  const since = sql`now() - ${seconds} * interval '1 second'`
  const [sessions, cutoffs] = await Promise.all([
    sql<{ id: number }[]>`select id::float8 id from plenum.presence_session where ended_at > ${since}`,
    sql<Cutoff[]>`select ${cutoffColumns(sql)} from plenum.presence_cutoff c where c.at > ${since}`,
  ])
  return { sessions: new Set(sessions.map(({ id }) => id)), cutoffs }
}

/** Deletes sessions that ended long ago. */
export async function forgetSessions(sql: ISql): Promise<void> {
  await sql`
    delete from plenum.presence_session
    where login_at < now() - ${forgetDays} * interval '1 day' or ended_at < now() - ${forgetDays} * interval '1 day'`
}
