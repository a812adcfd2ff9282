// The site's backup is a `pg_dump` by the site's role, which fails unless that role may read every table.

import type { ISql } from 'postgres'
import type { Log } from '../edge/log/log.ts'

type Reader = { role: string; schema: string }

const findReaders = (sql: ISql, mayRead: boolean): Promise<Reader[]> => sql<Reader[]>`
  select distinct reader::text as role, schema_name::text as schema from plenum.site_rights()
  where may_read = ${mayRead} order by 1, 2`

/** An operator has to know who else can read the keys. */
export async function logSiteReaders(sql: ISql, log: Log): Promise<void> {
  for (const { role, schema } of await findReaders(sql, true)) {
    const reason = `the role ${role} may read schema ${schema}, so that the site's backup works`
    log({ level: 'warn', event: 'siteMayRead', reason })
  }
}

/** Finds the grants that have failed, or were revoked. */
export async function findBrokenDumps(sql: ISql): Promise<string[]> {
  return (await findReaders(sql, false)).map(
    ({ role, schema }) =>
      `pg_dump by the role ${role} fails and writes nothing, because it may not read schema ${schema}; dump as a superuser, or run as one: SELECT plenum.let_site_read('${schema.replaceAll("'", "''")}');`,
  )
}
