import type { ISql } from 'postgres'
import { openBackup } from '../db/backup/file.ts'

/** Whose data a database or a backup holds. */
export type Contents = Readonly<{
  /** Drawn when the database got its tables. A restore keeps it. */
  id: string | null
  /** Whether it has neither members nor meetings. */
  isEmpty: boolean
}>

const filled = ['membership_member', 'membership_meeting']

export async function contentsOf(sql: ISql): Promise<Contents> {
  const tables = await sql<{ name: string }[]>`
    select name from unnest(${[...filled, 'plenum.cluster']}::text[]) name where to_regclass(name) is not null`
  const has = (table: string): boolean => tables.some(({ name }) => name === table)
  const [contents] = await sql<[Contents]>`
    select ${has('plenum.cluster') ? sql`(select id from plenum.cluster limit 1)` : sql`null`} id,
      true ${filled.map((table) => (has(table) ? sql`and not exists (select from ${sql(table)})` : sql``))} "isEmpty"`
  return contents
}

/** Reads a backup to its end. Throws `BadBackup` unless it is whole. */
export async function readContents(bytes: AsyncIterable<Uint8Array>): Promise<Contents> {
  const { entries } = await openBackup(bytes)
  const found = { id: null as string | null, isEmpty: true }
  let [table, idAt] = ['', -1]
  for await (const entry of entries) {
    if ('table' in entry) {
      const { schema, name, columns } = entry.table
      table = schema === null ? name : `${schema}.${name}`
      idAt = columns.indexOf('id')
    } else if ('rows' in entry) {
      if (filled.includes(table)) found.isEmpty = false
      if (table === 'plenum.cluster') found.id = (JSON.parse(entry.rows) as string[][])[0]?.[idAt] ?? null
    }
  }
  return found
}
