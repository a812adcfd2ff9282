import type { ISql, Sql, TransactionSql } from 'postgres'
import { codeOf } from './pool.ts'

/** The namespace of Plenum's advisory locks: the first of the two integers that name one ("Plen"). */
export const lockSpace = 0x506c656e

/**
 * The second integer. `lease` is held by the process that owns the rooms, or by all nodes that share them; `fence` around
 * each write; `stage` by a command that starts its own servers; `upgrade` by a process that tries to upgrade the tables.
 */
export const locks = { migration: 0, lease: 1, fence: 2, stage: 4, certificate: 7, upgrade: 8 } as const

/** The namespace of the nodes' liveness locks. The second integer is the node's number. */
export const nodeLockSpace = lockSpace + 3

/** The namespace of the locks that record the nodes' protocol version. The second integer is that version. */
export const wireLockSpace = lockSpace + 5

/** The namespace of the locks by which each server shows itself, also a standby. The second integer is drawn at its start. */
export const serverLockSpace = lockSpace + 6

/** SQLSTATE that `plenum.fence` raises when another process has taken the lease. */
export const fencedState = 'PL001'

/** SQLSTATE that `plenum.fence` raises when the room was reloaded after the write was decided. */
export const outdatedState = 'PL002'

/**
 * SQLSTATE that `plenum.require_rows` raises when fewer rows were stored than expected. It counts as a
 * refusal.
 */
export const leftOutState = 'PL003'

/** SQLSTATE that `plenum.require_owner` raises when another node has taken over the room. */
export const movedState = 'PL004'

/**
 * Migrations of schema `plenum`, keyed by target version. Version numbers are shared by all doors. Never
 * change a released migration: add one with the next number.
 */
export type Migrations = Readonly<Record<number, string>>

export const ownMigrations: Migrations = {
  1: `
  create table plenum.lease (
    door text primary key,
    epoch bigint not null
  );
  create function plenum.fence(expected bigint) returns boolean language plpgsql volatile as $$
  begin
    -- Whoever takes over raises the epoch under the exclusive form of this lock: it waits for the writes that are
    -- under way, and all later ones of the old holder fail here.
    perform pg_advisory_xact_lock_shared(${lockSpace}, ${locks.fence});
    if not exists (select from plenum.lease where door = 'meetings' and epoch = expected) then
      raise exception 'another Plenum process serves the meetings now' using errcode = '${fencedState}';
    end if;
    return true;
  end $$`,
  // A trigger or policy of the site can drop rows silently. Rows that were not stored must not be broadcast,
  // so each write asserts its row count.
  8: `
  create function plenum.require_rows(table_name text, stored bigint, wanted bigint) returns boolean
  language plpgsql volatile as $$
  begin
    if stored < wanted then
      raise exception '%: a trigger or policy has left out rows, % of % are stored', table_name, stored, wanted
        using errcode = '${leftOutState}', table = table_name;
    end if;
    return true;
  end $$`,
  // Cluster support: each process has a node number and holds a lock on it while it runs. plenum.room records
  // each room's owner; a room whose node is dead has none.
  11: `
  -- One row: by what nodes of this database encrypt what they tell each other, and how they find it among what others do.
  create table plenum.cluster (
    id uuid not null default gen_random_uuid(),
    secret bytea not null default uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())
  );
  insert into plenum.cluster default values;
  create table plenum.node (
    number integer generated always as identity primary key,
    name text not null,
    started_at timestamptz not null default now()
  );
  create table plenum.room (
    name text primary key,
    node integer not null,
    -- How often it has been taken over: what a former owner still says counts no more.
    term bigint not null default 1
  );
  create index room_node on plenum.room (node);
  -- Epochs of the one node that serves the rooms which nodes do not share are below 0, those of all others above.
  create or replace function plenum.fence(expected bigint) returns boolean language plpgsql volatile as $$
  begin
    perform pg_advisory_xact_lock_shared(${lockSpace}, ${locks.fence});
    if not exists (select from plenum.lease where door in ('meetings', 'unshared') and epoch = expected) then
      raise exception 'another Plenum process serves the meetings now' using errcode = '${fencedState}';
    end if;
    return true;
  end $$;
  create function plenum.node_lives(node integer) returns boolean language sql volatile as $$
    select not pg_try_advisory_xact_lock_shared(${nodeLockSpace}, node)
  $$;
  create function plenum.claim_room(room text, claimant integer, forced boolean, out owner integer, out term bigint)
  language plpgsql volatile as $$
  begin
    insert into plenum.room (name, node) values (room, claimant) on conflict do nothing;
    select r.node, r.term into owner, term from plenum.room r where r.name = room for update;
    if owner = claimant or (not forced and plenum.node_lives(owner)) then
      return;
    end if;
    update plenum.room r set node = claimant, term = r.term + 1 where r.name = room
      returning r.node, r.term into owner, term;
  end $$;
  create function plenum.require_owner(room text, claimant integer) returns boolean
  language plpgsql volatile as $$
  begin
    -- It waits for a claim that is under way, and later ones wait for what this transaction reads.
    perform from plenum.room r where r.name = room and r.node = claimant for share;
    if not found then
      raise exception 'another node has this room now' using errcode = '${movedState}';
    end if;
    return true;
  end $$`,
  41: `
  -- With -domain and without a data folder: the ACME account, the certificate with its key, and the last failure.
  create table plenum.acme (
    name text primary key,
    body text not null
  )`,
  68: `
  -- A restore that no organiser has dealt with yet. is_copy: nobody has said that this is the real server.
  create table plenum.restore (
    lost_since timestamptz not null,
    is_copy boolean not null
  )`,
  69: `
  -- Where encrypted backups are sent. region: of S3, or null for WebDAV. recipient: the public half of the key.
  create table plenum.offsite (
    one boolean primary key default true check (one),
    url text not null,
    region text,
    login text not null,
    password text not null,
    recipient text not null,
    -- When the last one that arrived was made, and what had been voted by then.
    copied_at timestamptz,
    activity text,
    -- No node tries before this time.
    next_at timestamptz not null default now(),
    failure text
  )`,
  92: `
  -- milestone: which invitations had gone out at the last backup. inventory: what is known of the files at the place.
  alter table plenum.offsite add milestone text, add inventory jsonb not null default '{}'`,
  94: `
  -- takeover_url: a valid link that arrives at this address makes a copy real. real_at: when it became real.
  -- is_reviewed: an organiser has dealt with it.
  alter table plenum.restore add takeover_url text, add real_at timestamptz, add is_reviewed boolean not null default false`,
  // pg_dump locks every table, and owning a database gives no right on the tables of another role.
  166: `
  -- Whether the site's roles, which own the database or the site's tables, can dump the schemas of Plenum's role.
  create function plenum.site_rights(out reader name, out schema_name name, out owner name, out may_read boolean)
  returns setof record language sql stable as $$
    select r.rolname, n.nspname, pg_get_userbyid(c.relowner),
      bool_and(has_schema_privilege(r.oid, n.oid, 'USAGE') and has_table_privilege(r.oid, c.oid, 'SELECT'))
    from pg_roles r, pg_class c join pg_namespace n on n.oid = c.relnamespace
    where r.oid in (
        select datdba from pg_database where datname = current_database()
        union select relowner from pg_class where starts_with(relname, 'membership_') and pg_table_is_visible(oid))
      and not r.rolsuper and r.oid <> c.relowner and c.relkind in ('r', 'p', 'S') and c.relpersistence <> 't'
      -- The chat's tables are in a schema of their own. What a superuser owns there is not told from the site's.
      and (n.nspname = 'plenum' or n.nspowner in (
        select nspowner from pg_namespace own join pg_roles o on o.oid = nspowner where own.nspname = 'plenum' and not o.rolsuper))
    group by 1, 2, 3
  $$;
  create function plenum.let_site_read(wanted name) returns void language plpgsql volatile as $$
  declare
    closed record;
  begin
    for closed in select * from plenum.site_rights() where schema_name = wanted loop
      begin
        execute format($grants$
          grant usage on schema %1$I to %2$I;
          grant select on all tables in schema %1$I to %2$I;
          grant select on all sequences in schema %1$I to %2$I;
          alter default privileges for role %3$I in schema %1$I grant select on tables to %2$I;
          alter default privileges for role %3$I in schema %1$I grant select on sequences to %2$I$grants$,
          wanted, closed.reader, closed.owner);
      exception when others then
        raise warning 'the role % cannot dump schema %: %', closed.reader, wanted, sqlerrm;
      end;
    end loop;
  end $$;
  select plenum.let_site_read(schema_name) from plenum.site_rights() where not may_read`,
  180: `
  -- The tables whose files still hold deleted secrets.
  create table plenum.owed_rewrite (
    id bigint generated always as identity primary key,
    table_name text not null,
    owed_at timestamptz not null default now(),
    -- The table's file when the last snapshot that could see them had ended.
    old_file oid
  );
  -- The automatic backups that may hold a vote's secrets, until they are known to be gone.
  create table plenum.secret_backup (
    name text primary key,
    place text not null check (place in ('local', 'offsite')),
    -- The folder, or the address.
    location text not null,
    made timestamptz not null
  )`,
}

/**
 * The operator must fix something before Plenum can use this database. `message` has the instructions, one
 * statement or alternative per line.
 */
export class SetupError extends Error {}

type MigrationOptions = Readonly<{
  /** The last version to apply. */
  upTo?: number
  /** Limits waiting for a table's lock, and idling. Both hold up other programs that use the tables. */
  maxWaitMs?: number
  onStep?: (step: number, steps: number) => void
}>

/**
 * Applies the common and the doors' migrations to schema `plenum`, under an advisory lock so that processes
 * can start concurrently. Returns the number of steps applied. Throws `SetupError` if the role lacks
 * privileges.
 */
export async function migrate(
  sql: Sql,
  ofDoors: readonly Migrations[] = [],
  options: MigrationOptions = {},
): Promise<number> {
  const { role, toUse } = await rightsOnOwnSchema(sql)
  requireGrants(toUse)
  try {
    return await sql.begin((tx) => applyMigrations(tx, ofDoors, options))
  } catch (error) {
    if (codeOf(error) !== '42501') throw error
    throw new SetupError(
      `the role ${role} may not write Plenum's schema; run "plenum migrate" as the role that owns it`,
    )
  }
}

/** Applies the missing migrations up to a version, and returns their number. */
export async function applyMigrations(
  tx: TransactionSql,
  ofDoors: readonly Migrations[],
  { upTo = Infinity, maxWaitMs, onStep }: MigrationOptions = {},
): Promise<number> {
  const steps = inOrder([ownMigrations, ...ofDoors])
  const latest = steps.at(-1)?.version ?? 0
  await tx`select pg_advisory_xact_lock(${lockSpace}, ${locks.migration})`
  if (maxWaitMs !== undefined)
    await tx`
      select set_config('lock_timeout', ${String(maxWaitMs)}, true),
        set_config('idle_in_transaction_session_timeout', ${String(maxWaitMs)}, true)`
  const [there] = await tx<{ schema: boolean; migration: boolean }[]>`
    select to_regnamespace('plenum') is not null as schema,
      to_regclass('plenum.migration') is not null migration`
  if (!there?.schema) await tx`create schema plenum`
  if (!there?.migration)
    await tx`
      create table plenum.migration (
        version integer primary key, applied_at timestamptz not null default now())`
  const rows = await tx<{ version: number }[]>`select version from plenum.migration`
  const done = new Set(rows.map(({ version }) => version))
  const version = Math.max(0, ...done)
  if (version > latest) throw tooNew(version, latest)
  const missing = steps.filter(({ version }) => !done.has(version) && version <= upTo)
  for (const [index, { version, statements }] of missing.entries()) {
    onStep?.(index + 1, missing.length)
    for (const text of statements) await tx.unsafe(text)
    await tx`insert into plenum.migration (version) values (${version})`
  }
  return missing.length
}

const tooNew = (version: number, latest: number): SetupError =>
  new SetupError(
    `schema plenum is at version ${version}, newer than the ${latest} this Plenum knows; run the newer Plenum`,
  )

/** Throws `SetupError` if a newer Plenum has migrated the database. */
export async function refuseNewerSchema(sql: Sql, ofDoors: readonly Migrations[]): Promise<void> {
  const latest = Math.max(...[ownMigrations, ...ofDoors].flatMap((steps) => Object.keys(steps).map(Number)))
  const [{ version }] = await sql<[{ version: number }]>`select max(version) as version from plenum.migration`
  if (version > latest) throw tooNew(version, latest)
}

/** Throws `SetupError` unless schema `plenum` has exactly the common and the doors' migrations. */
export async function requireMigrated(sql: Sql, ofDoors: readonly Migrations[]): Promise<void> {
  const steps = inOrder([ownMigrations, ...ofDoors])
  const latest = steps.at(-1)?.version ?? 0
  const advice = 'run "plenum migrate" with the same settings, or restart the server'
  const [there] = await sql`select where to_regclass('plenum.migration') is not null`
  if (!there) throw new SetupError(`this database has no tables of Plenum yet; ${advice}`)
  const done = await sql<{ version: number }[]>`select version from plenum.migration`
  const version = Math.max(0, ...done.map(({ version }) => version))
  if (version > latest) throw tooNew(version, latest)
  if (done.length < steps.length)
    throw new SetupError(`schema plenum is at version ${version}, and this Plenum needs ${latest}; ${advice}`)
}

/** Whether schema `plenum` is there, but lacks some of the common and the doors' migrations. */
export async function lacksMigrations(sql: Sql, ofDoors: readonly Migrations[]): Promise<boolean> {
  const [there] = await sql`select where to_regclass('plenum.migration') is not null`
  if (!there) return false
  return (await sql`select from plenum.migration`).length < inOrder([ownMigrations, ...ofDoors]).length
}

/** Groups migrations by ascending version. Within a version they keep the given order. */
export function inOrder(migrations: readonly Migrations[]): { version: number; statements: string[] }[] {
  const versions = new Set(migrations.flatMap((steps) => Object.keys(steps).map(Number)))
  return Array.from(versions)
    .sort((one, other) => one - other)
    .map((version) => ({ version, statements: migrations.flatMap((steps) => steps[version] ?? []) }))
}

type OwnRights = Readonly<{
  role: string
  /** The statements that the role lacks to make or use the schema. */
  toUse: string[]
  /** Those that it lacks to serve from it, which include the others. */
  toServe: string[]
}>

export async function rightsOnOwnSchema(sql: ISql): Promise<OwnRights> {
  const [{ role, owner, mayCreate, mayUse, hasClosedTables }] = await sql<
    [{ role: string; owner: string | null; mayCreate: boolean; mayUse: boolean; hasClosedTables: boolean }]
  >`
    select current_user role, pg_get_userbyid(n.nspowner) as owner,
      has_database_privilege(current_database(), 'CREATE') "mayCreate",
      coalesce(has_schema_privilege(n.oid, 'USAGE'), false) "mayUse",
      exists (select from pg_class where relnamespace = n.oid and relkind = 'r'
        and not (has_table_privilege(oid, 'SELECT') and has_table_privilege(oid, 'INSERT')
          and has_table_privilege(oid, 'UPDATE') and has_table_privilege(oid, 'DELETE'))) "hasClosedTables"
    from (values (1)) one left join pg_namespace n on n.nspname = 'plenum'`
  if (owner === null) {
    const creation = mayCreate ? [] : [`CREATE SCHEMA plenum AUTHORIZATION ${quoteName(role)};`]
    return { role, toUse: creation, toServe: creation }
  }
  const grants = grantsOnSchema(role, owner)
  return { role, toUse: mayUse ? [] : grants, toServe: mayUse && !hasClosedTables ? [] : grants }
}

function grantsOnSchema(role: string, owner: string): string[] {
  const to = `TO ${quoteName(role)};`
  return [
    `GRANT USAGE ON SCHEMA plenum ${to}`,
    `GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA plenum ${to}`,
    `ALTER DEFAULT PRIVILEGES FOR ROLE ${quoteName(owner)} IN SCHEMA plenum GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES ${to}`,
  ]
}

/** Throws `SetupError` with these statements, if there are any. */
export function requireGrants(missing: readonly string[]): void {
  if (missing.length > 0)
    throw new SetupError(['rights are missing; as a superuser run:', ...missing].join('\n  '))
}

/** Quotes an SQL identifier. */
export const quoteName = (name: string): string => `"${name.replaceAll('"', '""')}"`
