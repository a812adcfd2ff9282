import type { ISql } from 'postgres'
import { quoteName, SetupError } from './schema.ts'

/** Requirements on another program's tables that a door reads or writes. Plenum never alters their schema. */
export type ForeignTables = Readonly<{
  /** The name of the program that owns them. */
  of: string
  /** Advice for an operator whose database has none of them. */
  alternative: string
  needs: readonly Readonly<{ object: string; privilege: string; columns?: string }>[]
  /** Tables that only some uses read. Their grants are named only beside others that are missing. */
  sometimesRead?: readonly string[]
  /** Id columns, whose values clients receive as numbers. */
  ids: readonly (readonly [table: string, column: string])[]
  /** Columns that may be filled from a sequence, which needs its own privilege. */
  serials: readonly (readonly [table: string, column: string])[]
}>

/** Returns the GRANTs that the role lacks on these tables. Throws `SetupError` if one is missing or unsuitable. */
export async function missingOnForeign(sql: ISql, tables: ForeignTables): Promise<string[]> {
  const needed = await missingGrants(sql, tables)
  await checkIds(sql, tables)
  needed.push(...(await missingOnSequences(sql, tables)))
  if (needed.length === 0) return []
  const closed = await sql<{ object: string; role: string }[]>`
    select object, current_user as role from unnest(${tables.sometimesRead ?? []}::text[]) object
    where not has_table_privilege(to_regclass(object), 'SELECT')`
  return [...needed, ...closed.map(({ object, role }) => `GRANT SELECT ON ${object} TO ${quoteName(role)};`)]
}

/** Whether the database has none of these tables. */
export async function lacksAll(sql: ISql, { needs }: ForeignTables): Promise<boolean> {
  const objects = needs.map(({ object }) => object)
  const found = await sql`select from unnest(${objects}::text[]) object where to_regclass(object) is not null`
  return found.length === 0
}

async function missingGrants(sql: ISql, { of, alternative, needs }: ForeignTables): Promise<string[]> {
  const rows = await sql<{ n: number; role: string; there: boolean; granted: boolean | null }[]>`
    select n::int, current_user as role, to_regclass(object) is not null as there,
      case when columns <> '' then has_column_privilege(to_regclass(object), columns, privilege)
        else has_table_privilege(to_regclass(object), privilege) end as granted
    from unnest(${needs.map((need) => need.object)}::text[], ${needs.map((need) => need.privilege)}::text[],
      ${needs.map((need) => need.columns ?? '')}::text[]) with ordinality need(object, privilege, columns, n)
    order by n`
  const missing = rows.filter(({ there }) => !there)
  if (missing.length > 0) {
    const advice = missing.length === rows.length ? `\n  ${alternative}` : ''
    const names = new Set(missing.map(({ n }) => needs[n - 1]?.object))
    throw new SetupError(
      `this is not the database of ${of}, or its tables are not in the search_path: missing ${[...names].join(', ')}${advice}`,
    )
  }
  return rows.flatMap(({ granted, n, role }) => {
    const need = needs[n - 1]
    if (granted || !need) return []
    return `GRANT ${need.privilege}${need.columns ? ` (${need.columns})` : ''} ON ${need.object} TO ${quoteName(role)};`
  })
}

/** Throws `SetupError` if an id column is missing or not of an integer type. */
async function checkIds(sql: ISql, { ids }: ForeignTables): Promise<void> {
  const rows = await sql<{ name: string; type: string | null }[]>`
    select col.tab || '.' || col.name as name, format_type(a.atttypid, null) as type
    from unnest(${ids.map(([table]) => table)}::text[], ${ids.map(([, name]) => name)}::text[])
        col(tab, name)
      left join pg_attribute a on a.attrelid = to_regclass(col.tab) and a.attname = col.name and not a.attisdropped`
  const wrong = rows.filter(({ type }) => type === null || !['smallint', 'integer', 'bigint'].includes(type))
  if (wrong.length === 0) return
  const list = wrong.map(({ name, type }) =>
    type === null ? `${name} is missing` : `${name} is of type ${type}`,
  )
  throw new SetupError(
    `ids of the site have to be smallint, integer or bigint: ${list.join(', ')}; this Plenum cannot work with that`,
  )
}

/** An identity column needs no privilege on its sequence; the serial column of an older Django does. */
async function missingOnSequences(sql: ISql, { serials }: ForeignTables): Promise<string[]> {
  const rows = await sql<{ sequence: string; role: string }[]>`
    select pg_get_serial_sequence(attrelid::regclass::text, attname) sequence, current_user as role
    from unnest(${serials.map(([table]) => table)}::text[], ${serials.map(([, name]) => name)}::text[]) col(tab, name)
      join pg_attribute on attrelid = to_regclass(col.tab) and attname = col.name and attidentity = ''
    where not has_sequence_privilege(pg_get_serial_sequence(attrelid::regclass::text, attname), 'USAGE')`
  return rows.map(({ sequence, role }) => `GRANT USAGE ON SEQUENCE ${sequence} TO ${quoteName(role)};`)
}
