import type { ISql, Sql, TransactionSql } from 'postgres'
import { codeOf } from '../db/pool.ts'
import { lockSpace, locks, type Migrations, quoteName, requireGrants, SetupError } from '../db/schema.ts'
import type { DoorSchema } from '../hub/door.ts'
import type { ChatConfig } from './flags.ts'
import { missingGrants, signature } from './grants.ts'

/** The namespace of the per-room write locks. The second integer is the room. */
const chatLockSpace = lockSpace + 2

const migrations: Migrations = {
  // The idempotency keys of stored chat lines.
  5: `
  create table plenum.chat_command (
    room integer not null,
    id text not null,
    done_at timestamptz not null default now(),
    primary key (room, id)
  );
  create index chat_command_done on plenum.chat_command (done_at)`,
  // Rows stored by "new_message" are visible only to a later statement, hence these functions. With a
  // third-party "new_message", concurrent writers' lines are counted too.
  9: `
  create function plenum.begin_lines(log regclass, room integer) returns bigint language plpgsql volatile as $$
  declare
    last bigint;
  begin
    perform pg_advisory_xact_lock(${chatLockSpace}, room);
    execute format('select coalesce(max(message_id), 0) from %s', log) into last;
    return last;
  end $$;
  create function plenum.require_lines(log regclass, in_room integer, after bigint, wanted bigint, ids text[])
  returns boolean language plpgsql volatile as $$
  declare
    stored bigint;
  begin
    execute format('select count(*) from %s where room = $1 and message_id > $2', log)
      into stored using in_room, after;
    perform plenum.require_rows(log::text, stored, wanted);
    select count(*) into stored from plenum.chat_command where room = in_room and id = any(ids);
    return plenum.require_rows('plenum.chat_command', stored, cardinality(ids));
  end $$`,
}

const columns: Readonly<Record<'sessions' | 'log', readonly string[]>> = {
  sessions: ['key', 'user', 'room'],
  log: ['message_id', 'room', 'time', 'user', 'message'],
}

/**
 * Creates the chat's tables in `schema` if they are missing, under the migration lock. Existing nodejschat
 * tables are used unchanged. Returns whether anything was created. Throws `SetupError` on missing privileges
 * or incomplete tables.
 */
async function migrateChat(sql: Sql, schema: string): Promise<boolean> {
  try {
    return await sql.begin(async (tx) => {
      await tx`select pg_advisory_xact_lock(${lockSpace}, ${locks.migration})`
      if (await isThere(tx, schema)) return false
      const [there] = await tx`select from pg_namespace where nspname = ${schema}`
      if (!there) await tx.unsafe(`create schema ${quoteName(schema)}`)
      await tx.unsafe(statements(quoteName(schema)))
      await tx`select plenum.let_site_read(${schema})`
      return true
    })
  } catch (error) {
    if (codeOf(error) !== '42501') throw error
    requireGrants(await missingGrants(sql, schema))
    throw error
  }
}

async function isThere(tx: TransactionSql, schema: string): Promise<boolean> {
  const rows = await tx<{ name: string; found: string[] | null }[]>`
    select c.relname as name, array_agg(a.attname::text) found
    from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
    where c.relnamespace = to_regnamespace(${quoteName(schema)}) and c.relname in ('sessions', 'log')
    group by c.relname`
  const [written] = await tx<{ name: string | null }[]>`
    select to_regprocedure(${`${quoteName(schema)}.${signature}`})::text as name`
  const missing = Object.entries(columns).flatMap(([table, wanted]) => {
    const found = rows.find(({ name }) => name === table)?.found
    return wanted.filter((column) => !found?.includes(column)).map((column) => `${table}.${column}`)
  })
  if (!written?.name) missing.push(signature)
  if (missing.length === 0) return true
  if (rows.length === 0 && !written?.name) return false
  throw new SetupError(
    `schema ${schema} has tables like the chat's, but not all of it: missing ${missing.join(', ')}. Name another by -chat-schema`,
  )
}

/**
 * Names and types are those of nodejschat, for the applications that use them. Two things differ: `new_message` lets
 * one transaction at a time write to a room, so that ids are committed in order and a reader misses none; and times are
 * UTC, whatever the session's zone is.
 */
const statements = (schema: string): string => `
  create sequence ${schema}.message_id_sequence as integer;
  create table ${schema}.sessions (
    key text not null unique,
    "user" text not null,
    room integer not null
  );
  create table ${schema}.log (
    message_id integer not null unique default nextval('${schema}.message_id_sequence'),
    room integer not null,
    "time" timestamp not null,
    "user" text not null,
    message text not null
  );
  alter sequence ${schema}.message_id_sequence owned by ${schema}.log.message_id;
  create index log_room on ${schema}.log (room, message_id);
  create function ${schema}.new_message(room integer, message_time timestamp with time zone, message_user text,
    message text) returns void language plpgsql as $$
  declare
    id integer;
  begin
    perform pg_advisory_xact_lock(${chatLockSpace}, new_message.room);
    insert into ${schema}.log (room, "time", "user", message)
    values (new_message.room, message_time at time zone 'UTC', message_user, new_message.message)
    returning message_id into id;
    perform pg_notify('nodejschat', id::text);
  end $$`

/** Returns statements that are not needed, but would make the chat faster. */
async function adviseIndex(sql: ISql, schema: string): Promise<string[]> {
  const log = `${quoteName(schema)}.log`
  const indexes = await sql`
    select from pg_index join pg_attribute on attrelid = indrelid and attname = 'room'
    where indrelid = to_regclass(${log}) and indkey[0] = attnum and indpred is null`
  return indexes.length > 0 ? [] : [`CREATE INDEX CONCURRENTLY ON ${log} (room, message_id);`]
}

/** The chat's schema: the nodejschat-compatible tables in their own schema, and one table in ours. */
export const chatSchema: DoorSchema<ChatConfig> = {
  migrations,
  make: async (sql, { schema }) =>
    (await migrateChat(sql, schema)) ? `the chat's tables were made in schema ${schema}` : null,
  outside: {
    async find(sql) {
      const found = await sql<{ schema: string }[]>`
        select nspname as schema from pg_namespace n join pg_proc on pronamespace = n.oid and proname = 'new_message'
        where (select count(*) from pg_class where relnamespace = n.oid and relname in ('sessions', 'log')) = 2
        group by nspname`
      return found.map(({ schema }) => ({ schema, tables: Object.keys(columns) }))
    },
    async create(sql, schema) {
      const name = quoteName(schema ?? '')
      const [there] = await sql`select where to_regnamespace(${name}) is not null`
      await sql.unsafe(`${there ? '' : `create schema ${name};`} ${statements(name)}`)
    },
  },
  makeManual: "With -chat it also creates the chat's tables if they do not exist.",
  missingGrants: (sql, { schema }) => missingGrants(sql, schema),
  check: (sql, { schema }) => adviseIndex(sql, schema),
  trial: (_tx, attempt, { schema }) =>
    attempt(
      `a line of the chat (${schema}.log)`,
      (tx) => tx`insert into ${tx(schema)}.log select * from ${tx(schema)}.log where false`,
    ),
}
