import type { ISql } from 'postgres'
import { quoteName } from '../db/schema.ts'

type Closed = { role: string; schemas: string[]; owner: string }

/**
 * Warns of each role of the site whose `pg_dump` fails because of Plenum's tables, and offers the ways out. `pg_dump`
 * locks every table, and owning a database gives no right on the tables of another role. The site's roles are the
 * owners of the database and of `siteTables`.
 */
export async function findBrokenDumps(sql: ISql, siteTables: readonly string[]): Promise<string[]> {
  const closed = await sql<Closed[]>`
    select r.rolname::text as role, array_agg(distinct n.nspname::text) as schemas,
      pg_get_userbyid(c.relowner)::text as owner
    from pg_roles r, pg_class c join pg_namespace n on n.oid = c.relnamespace
    where r.oid in (
        select datdba from pg_database where datname = current_database()
        union select relowner from unnest(${siteTables as string[]}::text[]) name join pg_class on oid = to_regclass(name))
      and c.relkind in ('r', 'p', 'S') and c.relpersistence <> 't'
      -- The chat's tables are in a schema of their own. What a superuser owns there is not told from the site's.
      and (n.nspname = 'plenum' or n.nspowner = (select oid from pg_roles where rolname = current_user and not rolsuper))
      and not (has_schema_privilege(r.oid, n.oid, 'USAGE') and has_table_privilege(r.oid, c.oid, 'SELECT'))
    group by 1, 3 order by 1, 3`
  return closed.map(describe)
}

function describe({ role, schemas, owner }: Closed): string {
  const [names, reader] = [schemas.map(quoteName).join(', '), quoteName(role)]
  const grants = [
    `GRANT USAGE ON SCHEMA ${names} TO ${reader};`,
    ...['TABLES', 'SEQUENCES'].flatMap((kind) => [
      `GRANT SELECT ON ALL ${kind} IN SCHEMA ${names} TO ${reader};`,
      `ALTER DEFAULT PRIVILEGES FOR ROLE ${quoteName(owner)} IN SCHEMA ${names} GRANT SELECT ON ${kind} TO ${reader};`,
    ]),
  ]
  return [
    `pg_dump by the role ${role} fails and writes nothing, because it may not read schema ${schemas.join(' and ')}; if the site's backup runs as that role, choose one:`,
    '  dump as a superuser (postgres), which keeps everything',
    `  leave out votes and minutes: pg_dump ${schemas.map((name) => `--exclude-schema=${name}`).join(' ')}`,
    `  let that role read them, and also the keys of running secret votes and of the nodes: ${grants.join(' ')}`,
  ].join('\n')
}
