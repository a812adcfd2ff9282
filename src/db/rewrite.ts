// A row that is deleted or changed stays readable in its table's file, until `VACUUM FULL` writes a new one.
// This module stores which tables are owed that, and does it.

import type { ISql } from 'postgres'
import { SetupError } from './schema.ts'

/** Call it in the transaction that deletes a secret from these tables. */
export async function oweRewrite(tx: ISql, ...tables: string[]): Promise<void> {
  await tx`insert into plenum.owed_rewrite (table_name) select unnest(${tables}::text[])`
}

export type OwedRewrite = Readonly<{
  id: number
  table: string
  ageMs: number
  /** `held`: a snapshot can still see the deleted rows, so a rewrite would copy them. `done`: the table has a new file. */
  state: 'held' | 'ready' | 'done'
}>

export async function readOwedRewrites(sql: ISql): Promise<OwedRewrite[]> {
  return await sql<OwedRewrite[]>`
    select id, table_name "table", extract(epoch from now() - owed_at)::float8 * 1000 "ageMs",
      case when relation is null then 'done' when old_file is null then 'held'
        when old_file = pg_relation_filenode(relation) then 'ready' else 'done' end state
    from plenum.owed_rewrite, to_regclass(table_name) relation order by id`
}

/**
 * Notes the table's file once no snapshot is as old as the deletion. Any later file is free of the deleted rows, whoever
 * has written it. This statement's own snapshot stands for the transactions that are still writing, in any database.
 */
export async function releaseRewrites(sql: ISql): Promise<void> {
  await sql`
    update plenum.owed_rewrite owed set old_file = pg_relation_filenode(to_regclass(table_name))
    where old_file is null and not exists (
      select from (
        select backend_xmin from pg_stat_activity where datname is null or datname = current_database()
        union all select xmin from pg_replication_slots
        union all select catalog_xmin from pg_replication_slots where starts_with(table_name, 'pg_catalog.')) snapshots (oldest)
      where age(oldest) >= age(owed.xmin))`
}

/** With its indexes. A rewrite needs no more room than this for the new files. */
export async function bytesOf(sql: ISql, table: string): Promise<number> {
  const [{ bytes }] = await sql<
    [{ bytes: number }]
  >`select pg_total_relation_size(to_regclass(${table})) bytes`
  return bytes
}

/** Never queues for the lock, as every other use of the table would queue behind it. `sql` must have no time limit. */
export async function rewriteTable(sql: ISql, table: string): Promise<void> {
  await sql`vacuum (full, skip_locked) ${sql(table)}`
}

/** `VACUUM` skips the tables of other roles with only a warning. PostgreSQL 17 has a right for it. */
export async function mayRewrite(sql: ISql, table: string): Promise<boolean> {
  const allowed = await sql`
    select from pg_class, pg_database where pg_class.oid = to_regclass(${table}) and datname = current_database()
      and (pg_has_role(relowner, 'usage') or pg_has_role(datdba, 'usage')
        or case when current_setting('server_version_num')::int >= 170000 then has_table_privilege(pg_class.oid, 'maintain') end)`
  return allowed.length > 0
}

export async function settleRewrites(sql: ISql, done: readonly OwedRewrite[]): Promise<void> {
  await sql`delete from plenum.owed_rewrite where id = any(${done.map(({ id }) => id)}::bigint[])`
}

/**
 * Has PostgreSQL delete every segment of its write-ahead log that exists now. It takes a superuser. A segment that was
 * recycled lies ahead of the log's end with its old contents, so the log is moved past those too.
 */
export async function clearWriteAheadLog(sql: ISql): Promise<void> {
  const [{ recycles }] = await sql<
    [{ recycles: boolean }]
  >`select current_setting('wal_recycle')::boolean recycles`
  if (recycles)
    throw new SetupError('PostgreSQL was started by an older Plenum, and keeps its log: restart Plenum')
  const segments = async (): Promise<string[]> =>
    (await sql<{ name: string }[]>`select name from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'`).map(
      ({ name }) => name,
    )
  const old = await segments()
  for (let current = ''; old.some((name) => name >= current);) {
    await sql`select pg_switch_wal()`
    // Nothing is switched while the segment is empty.
    const [written] = await sql<[{ name: string }]>`
      select pg_walfile_name(pg_logical_emit_message(false, 'plenum', '')) as name`
    current = written.name
  }
  await sql`checkpoint`
  if ((await segments()).some((name) => old.includes(name)))
    throw new SetupError('PostgreSQL keeps its write-ahead log, as for an archive or a replica')
}
