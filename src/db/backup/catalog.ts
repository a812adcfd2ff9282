import type { ISql } from 'postgres'
import { quoteName } from '../schema.ts'
import type { Named } from './file.ts'

/** Tables that a door makes outside schema plenum. A null schema is the database's default one. */
export type OutsideTables = Readonly<{
  /** The groups of them that this database has, and that are Plenum's own. */
  find(sql: ISql): Promise<readonly Readonly<{ schema: string | null; tables: readonly string[] }>[]>
  /** Makes one group, empty. */
  create(sql: ISql, schema: string | null): Promise<unknown>
}>

export type Column = Readonly<{ name: string; type: string }>

export type Table = Readonly<{
  schema: string
  name: string
  /** Whether `schema` is the database's default one. */
  isDefault: boolean
  /** Without those that PostgreSQL computes. */
  columns: readonly Column[]
  /** The columns of the primary key. */
  key: readonly string[]
}>

export const qualified = ({ schema, name }: Named): string =>
  schema === null ? quoteName(name) : `${quoteName(schema)}.${quoteName(name)}`

/** All tables of the database that are neither PostgreSQL's nor an extension's. */
export async function listTables(sql: ISql): Promise<Table[]> {
  return await sql<Table[]>`
    select n.nspname as schema, c.relname as name, coalesce(n.nspname = current_schema(), false) as "isDefault",
      (select coalesce(json_agg(json_build_object('name', attname, 'type', format_type(atttypid, atttypmod)) order by attnum), '[]')
        from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = '') as columns,
      (select coalesce(json_agg(attname order by array_position(k.conkey, attnum)), '[]')
        from pg_constraint k join pg_attribute on attrelid = c.oid and attnum = any(k.conkey)
        where k.conrelid = c.oid and k.contype = 'p') as key
    from pg_class c join pg_namespace n on n.oid = c.relnamespace
    where c.relkind in ('r', 'p') and not c.relispartition and n.nspname !~ '^(pg_|information_schema$)'
      and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
    order by 1, 2`
}

/** All sequences, each with the table that owns it, if one does. */
export async function listSequences(
  sql: ISql,
): Promise<{ schema: string; name: string; owner: string | null }[]> {
  return await sql<{ schema: string; name: string; owner: string | null }[]>`
    select n.nspname as schema, s.relname as name, t.relname as owner
    from pg_class s join pg_namespace n on n.oid = s.relnamespace
      left join pg_depend d on d.classid = 'pg_class'::regclass and d.objid = s.oid
        and d.refclassid = 'pg_class'::regclass and d.deptype in ('a', 'i')
      left join pg_class t on t.oid = d.refobjid
    where s.relkind = 'S' order by 1, 2`
}
