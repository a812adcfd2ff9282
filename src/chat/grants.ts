import type { ISql } from 'postgres'
import { quoteName } from '../db/schema.ts'

const argumentTypes = 'integer, timestamp with time zone, text, text'
export const signature = `new_message(${argumentTypes})`

/** What is null does not exist yet. */
type Rights = Readonly<{
  role: string
  mayCreateSchema: boolean
  mayCreateTables: boolean | null
  usable: boolean | null
  sessions: boolean | null
  reads: boolean | null
  writes: boolean | null
  calls: boolean | null
  /** The sequence of the lines' ids, if the role may not use it. */
  sequence: string | null
}>

/** The statements that the role lacks to make the chat's tables, or to use those that are there. */
export async function missingGrants(sql: ISql, schema: string): Promise<string[]> {
  // It goes by the catalog, because a qualified name fails in a schema that the role may not use.
  const [found] = await sql<[Rights]>`
    select current_user role, has_database_privilege(current_database(), 'CREATE') "mayCreateSchema",
      has_schema_privilege(n.oid, 'CREATE') "mayCreateTables", has_schema_privilege(n.oid, 'USAGE') usable,
      has_table_privilege(s.oid, 'SELECT') sessions, has_table_privilege(l.oid, 'SELECT') reads,
      p.prosecdef or has_table_privilege(l.oid, 'INSERT') writes, has_function_privilege(p.oid, 'EXECUTE') calls,
      (select q.oid::regclass::text from pg_depend d
          join pg_attrdef a on a.oid = d.objid and d.classid = 'pg_attrdef'::regclass and a.adrelid = l.oid
          join pg_class q on q.oid = d.refobjid and d.refclassid = 'pg_class'::regclass and q.relkind = 'S'
        where case when q.relkind = 'S' then not p.prosecdef and not has_sequence_privilege(q.oid, 'USAGE') end limit 1) sequence
    from (values (1)) one left join pg_namespace n on n.nspname = ${schema}
      left join pg_class s on s.relnamespace = n.oid and s.relname = 'sessions'
      left join pg_class l on l.relnamespace = n.oid and l.relname = 'log'
      left join pg_proc p on p.pronamespace = n.oid and p.proname = 'new_message'
        and oidvectortypes(p.proargtypes) = ${argumentTypes}`
  const name = quoteName(schema)
  const role = quoteName(found.role)
  if (found.usable === null)
    return found.mayCreateSchema ? [] : [`CREATE SCHEMA ${name} AUTHORIZATION ${role};`]
  const rights: [isGranted: boolean | null, right: string][] = [
    [found.usable, `USAGE ON SCHEMA ${name}`],
    [found.reads !== null || found.mayCreateTables, `CREATE ON SCHEMA ${name}`],
    [found.sessions, `SELECT ON ${name}.sessions`],
    [found.reads, `SELECT ON ${name}.log`],
    [found.writes, `INSERT ON ${name}.log`],
    [found.calls, `EXECUTE ON FUNCTION ${name}.${signature}`],
    [found.sequence === null, `USAGE ON SEQUENCE ${found.sequence}`],
  ]
  return rights.filter(([isGranted]) => isGranted === false).map(([, right]) => `GRANT ${right} TO ${role};`)
}
