import type { Sql } from 'postgres'
import { withAdvice } from '../../../db/advice.ts'
import type { DatabaseOptions } from '../../../db/conninfo.ts'
import { codeOf, describeError, openPool } from '../../../db/pool.ts'
import { lockSpace, locks, quoteName } from '../../../db/schema.ts'
import { siteTables } from '../../../secretariat/site-tables.ts'
import { Fault } from './fault.ts'

/** A temporary database for one rehearsal. */
export type Scratch = Readonly<{
  name: string
  /** A single connection to the scratch database. */
  sql: Sql
  /** Removes everything the rehearsal created, and the database itself unless the operator supplied it. */
  remove(): Promise<void>
}>

const prefix = 'plenum_rehearsal_'
/** Longer than any rehearsal takes. */
const staleSeconds = 3600
/** Creating or dropping a database copies or syncs files. */
const statementTimeoutMs = 60_000
/** This marks the contents of an operator-supplied database as a rehearsal's. */
const mark = 'plenum_rehearsal'
const open = (options: DatabaseOptions): Sql =>
  openPool(options, { max: 1, timezone: null, statementTimeoutMs })

/**
 * Opens the site's own database for `work`, which only reads from it or runs statements about other
 * databases.
 */
export async function withSite<T>(options: DatabaseOptions, work: (sql: Sql) => Promise<T>): Promise<T> {
  const sql = open(options)
  try {
    return await work(sql)
  } catch (error) {
    throw withAdvice(error, options)
  } finally {
    await sql.end({ timeout: 1 })
  }
}

/** The names of the meetings that are open now. */
export async function openMeetings(sql: Sql): Promise<string[]> {
  const rows = await sql<{ name: string }[]>`
    select name from membership_meeting where state = 1 and meetingtype = 1 order by id`
  return rows.map(({ name }) => name)
}

/** Throws `Fault` if PostgreSQL has fewer than `wanted` connections left for this role. */
export async function checkConnections(sql: Sql, wanted: number): Promise<void> {
  const [row] = await sql<{ role: string; max: number; used: number; limit: number; own: number }[]>`
    select current_user as role,
      current_setting('max_connections')::integer - current_setting('superuser_reserved_connections')::integer
        - coalesce(current_setting('reserved_connections', true), '0')::integer as max,
      (select sum(numbackends)::integer from pg_stat_database) used,
      (select rolconnlimit from pg_roles where rolname = current_user) as limit,
      (select count(*)::integer from pg_stat_activity where usename = current_user) own`
  if (!row) return
  const { role, max, used, limit, own } = row
  if (limit >= 0 && limit - own < wanted)
    throw new Fault(
      `the role ${role} may have ${limit} connections to PostgreSQL and has ${own}; the rehearsal needs ${wanted} more: ALTER ROLE ${quoteName(role)} CONNECTION LIMIT ${own + wanted};`,
    )
  if (max - used < wanted)
    throw new Fault(
      `PostgreSQL takes ${max} connections and has ${used}; the rehearsal needs ${wanted} more: raise max_connections in postgresql.conf and restart it, or end some`,
    )
}

/** Creates the rehearsal's database, or uses the given empty one. Throws `Fault` if that is not possible. */
export async function openScratch(options: DatabaseOptions, given: string | null): Promise<Scratch> {
  const name = given ?? (await withSite(options, createDatabase))
  const sql = open({ ...options, database: name })
  const drop = async (): Promise<void> => {
    await sql.end({ timeout: 1 })
    if (given === null) await withSite(options, (site) => dropDatabase(site, name))
  }
  try {
    // A role that may create a database may still be unable to connect to it (pg_hba.conf).
    await (given === null ? sql`select 1` : takeGiven(sql, given))
  } catch (error) {
    await drop()
    throw withAdvice(error, { ...options, database: name })
  }
  return {
    name,
    sql,
    async remove() {
      if (given !== null) await clear(sql)
      await drop()
    },
  }
}

/**
 * Drops databases left by killed rehearsals: those with a matching name, owned by this role, and older than any run.
 */
export async function removeStale(site: Sql, now = Date.now()): Promise<string[]> {
  const rows = await site<{ name: string }[]>`
    select datname as name from pg_database
    where datname ~ ${`^${prefix}[0-9a-f]{8}$`}
      and datdba = (select oid from pg_roles where rolname = current_user)`
  const stale = rows.filter(
    ({ name }) => now / 1000 - Number.parseInt(name.slice(prefix.length), 16) > staleSeconds,
  )
  for (const { name } of stale) await dropDatabase(site, name)
  return stale.map(({ name }) => name)
}

/** The name encodes the creation time: seconds since 1970 take eight hexadecimal digits until 2106. */
export const databaseName = (seconds: number): string => `${prefix}${seconds.toString(16).padStart(8, '0')}`

async function createDatabase(site: Sql): Promise<string> {
  for (let seconds = Math.floor(Date.now() / 1000); ; seconds++) {
    const name = databaseName(seconds)
    try {
      await site.unsafe(`create database ${name} template template0`)
      return name
    } catch (error) {
      // Another rehearsal started in the same second, or is starting concurrently.
      if (/^(42P04|23505)$/.test(codeOf(error) ?? '')) continue
      if (codeOf(error) !== '42501') throw error
      const role = await roleOf(site)
      throw new Fault(
        `the role ${role} may not create a database for the rehearsal; as a superuser (sudo -u postgres psql) run one of these:
  ALTER ROLE ${quoteName(role)} CREATEDB;
  CREATE DATABASE rehearsal OWNER ${quoteName(role)};   and from then on: plenum rehearse -database rehearsal`,
        { cause: error },
      )
    }
  }
}

async function roleOf(sql: Sql): Promise<string> {
  const [row] = await sql<{ role: string }[]>`select current_user as role`
  return row?.role ?? ''
}

async function dropDatabase(site: Sql, name: string): Promise<void> {
  await site.unsafe(`drop database if exists ${quoteName(name)} with (force)`)
}

async function takeGiven(sql: Sql, name: string): Promise<void> {
  const [lock] = await sql<{ free: boolean }[]>`
    select pg_try_advisory_lock(${lockSpace}, ${locks.stage}) free`
  if (!lock?.free) throw new Fault(`another rehearsal uses the database ${name} now`)
  const [found] = await sql<{ tables: number; ours: boolean }[]>`
    select count(*)::integer tables, to_regclass(${mark}) is not null ours from pg_class c
    where c.relnamespace not in (select oid from pg_namespace where nspname ~ '^pg_|^information_schema$')`
  if (found?.ours) await clear(sql)
  else if (found && found.tables > 0)
    throw new Fault(
      `the database ${name} is not empty: give one that is, as a rehearsal leaves nothing in it`,
    )
  try {
    await sql.unsafe(`create table ${mark} ()`)
  } catch (error) {
    if (codeOf(error) !== '42501') throw error
    const role = await roleOf(sql)
    throw new Fault(
      `the role ${role} may not make tables in the database ${name}: ALTER DATABASE ${quoteName(name)} OWNER TO ${quoteName(role)};`,
      { cause: error },
    )
  }
}

async function clear(sql: Sql): Promise<void> {
  await sql.begin(async (tx) => {
    await tx`drop schema if exists plenum cascade`
    await tx.unsafe(`drop table if exists ${[...siteTables, mark].join(', ')}`)
  })
}

/** Explains that the database could not be removed, and how to remove it. */
export const notRemoved = ({ name }: Scratch, error: unknown): string =>
  `the database ${name} could not be removed (${describeError(error)}): run dropdb ${name}, or plenum rehearse again in an hour`
