import { randomUUID } from 'node:crypto'
import type { ISql, Sql } from 'postgres'
import { machineName } from '../../edge/process/machine-name.ts'
import { asDriver } from '../driver.ts'
import { type ForeignTables, lacksAll } from '../rights.ts'
import { lockSpace, locks, type Migrations, quoteName, SetupError } from '../schema.ts'
import { listSequences, listTables, type OutsideTables, qualified, type Table } from './catalog.ts'
import { type End, format, type Head, type Named, pack } from './file.ts'

/** By table and column, the SQL that stands in for a secret which only the operator may have. The row is `t`. */
export type Withheld = Readonly<Record<string, Readonly<Record<string, string>>>>

/** What holds the secrets at hand. An automatic backup has these tables without rows, and stand-ins for these columns. */
export type Fleeting = Readonly<{ tables: readonly string[]; columns: Withheld }>

/** Who gets a backup. The server's own go to its `shelf`, where they stay for longer than a meeting's ballot does. */
export type Reader = 'operator' | 'organiser' | 'shelf'

/** What backups need to know of a door. */
export type StoredDoor = Readonly<{
  name: string
  schema: Readonly<{
    migrations: Migrations
    foreign?: ForeignTables
    outside?: OutsideTables
    withheld?: Withheld
    fleeting?: Fleeting
    secretsAtHand?(sql: ISql): Promise<string | null>
  }>
}>

/** No backup is made of this database, or not at this moment. */
export class BackupRefused extends SetupError {}

export type Backup = Readonly<{
  /** The time of its snapshot, by the database's clock. */
  made: Date
  /** Tables that Plenum did not make, and could not make again. */
  leftOut: readonly string[]
  /** Why the database holds more secrets than at other times. A backup for the shelf lacks those. */
  warnings: readonly string[]
  bytes: AsyncGenerator<Buffer>
}>

/** About this much is read from the database at a time. */
const fetchBytes = 500_000
const maxFetch = 5000

const ownWithheld: Withheld = {
  'plenum.acme': { body: "''" },
  'plenum.offsite': { url: "''", login: "''", password: "''" },
  'plenum.secret_backup': { location: "''" },
  'plenum.cluster': { secret: 'uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())' },
}

/**
 * Takes a snapshot of the database, which `bytes` then reads while others go on writing. `sql` must be a single
 * connection without timeouts, which the caller ends afterwards.
 *
 * @throws BackupRefused
 */
export async function takeBackup(
  sql: Sql,
  doors: readonly StoredDoor[],
  { reader, ...about }: Pick<Head, 'plenum' | 'files'> & { reader: Reader },
): Promise<Backup> {
  // No migration runs between the snapshot and the locks: a table that it rewrote would seem empty.
  await sql`select pg_advisory_lock(${lockSpace}, ${locks.migration})`
  await sql`begin isolation level repeatable read, read only`
  const all = await listTables(sql)
  const names = new Map<Table, Named>(
    all.filter(({ schema }) => schema === 'plenum').map((table) => [table, table]),
  )
  const outside: Head['outside'] = []
  for (const door of doors)
    for (const { schema, tables } of (await door.schema.outside?.find(sql)) ?? []) {
      outside.push({ door: door.name, schema })
      for (const table of all)
        if ((schema === null ? table.isDefault : table.schema === schema) && tables.includes(table.name))
          names.set(table, { schema, name: table.name })
    }
  const held = new Set(Array.from(names.values(), ({ schema, name }) => (schema === null ? name : '')))
  for (const { foreign } of doors.map(({ schema }) => schema))
    if (foreign && !(await lacksAll(sql, foreign)) && !foreign.needs.some(({ object }) => held.has(object)))
      throw new BackupRefused(
        `this is the database of ${foreign.of}, whose tables Plenum cannot restore: back it up with pg_dump`,
      )
  if (!all.some(({ schema, name }) => schema === 'plenum' && name === 'migration'))
    throw new BackupRefused('this database has no tables of Plenum: there is nothing to back up')
  await sql.unsafe(`lock table ${Array.from(names.keys(), qualified).join()} in access share mode`)
  await sql`select pg_advisory_unlock(${lockSpace}, ${locks.migration})`

  const [state] = await sql<[{ schema: number; made: Date }]>`
    select coalesce(max(version), 0) as schema, now() as made from plenum.migration`
  const warnings: string[] = []
  for (const { schema } of doors) warnings.push(...[(await schema.secretsAtHand?.(sql)) ?? []].flat())
  const head: Head = {
    format,
    ...about,
    machine: machineName(),
    made: state.made.toISOString(),
    schema: state.schema,
    outside,
  }
  const fleeting = reader === 'shelf' ? doors.flatMap(({ schema }) => schema.fleeting ?? []) : []
  const withheld =
    reader === 'organiser'
      ? [ownWithheld, ...doors.map(({ schema }) => schema.withheld)]
      : fleeting.map(({ columns }) => columns)
  const omitted = {
    tables: fleeting.flatMap(({ tables }) => tables),
    columns: Object.fromEntries(withheld.flatMap((one = {}) => Object.entries(one))),
  }
  return {
    made: state.made,
    leftOut: all.filter((table) => !names.has(table)).map(({ schema, name }) => `${schema}.${name}`),
    warnings,
    bytes: pack(linesOf(sql, head, names, omitted)),
  }
}

async function* linesOf(
  sql: Sql,
  head: Head,
  names: ReadonlyMap<Table, Named>,
  omitted: Fleeting,
): AsyncGenerator<string> {
  yield `${JSON.stringify(head)}\n`
  let rows = 0
  for (const [table, { schema, name }] of names) {
    yield `${JSON.stringify({ table: { schema, name, columns: table.columns.map(({ name }) => name) } })}\n`
    const fullName = `${table.schema}.${name}`
    if (!omitted.tables.includes(fullName)) rows += yield* rowsOf(sql, table, omitted.columns[fullName] ?? {})
  }
  yield `${JSON.stringify({ end: { rows, sequences: await readSequences(sql, names) } })}\n`
}

/**
 * Writes a table's lines, and returns their number. They are in the order of the key, which does not tell when a row was
 * written. A cursor does not outlive the snapshot.
 */
async function* rowsOf(sql: Sql, table: Table, instead: Withheld[string]): AsyncGenerator<string, number> {
  const from = `${qualified(table)} t`
  const sizes = table.columns.map(
    ({ name, type }) =>
      `coalesce(${/^(text|bytea)$/.test(type) ? 'octet_length' : 'pg_column_size'}(t.${quoteName(name)}), 0)::bigint`,
  )
  const [{ widest }] = await sql.unsafe<[{ widest: number | null }]>(
    `select max(${sizes.join(' + ')}) as widest from ${from}`,
  )
  if (widest === null) return 0
  const atOnce = Math.max(1, Math.min(maxFetch, Math.floor(fetchBytes / widest)))
  // In place of a long binary value, the cursor gives its column and row between two marks.
  const mark = randomUUID()
  const values = table.columns.map(({ name, type }, index) => {
    const value = instead[name] ?? `t.${quoteName(name)}`
    if (type !== 'bytea' || name in instead) return `(${value})::text`
    return `case when octet_length(${value}) > ${fetchBytes} then '${mark}${index} ' || t.ctid || '${mark}' else ${value}::text end`
  })
  const order =
    table.key.length > 0 ? `order by ${table.key.map((name) => `t.${quoteName(name)}`).join()}` : ''
  await sql.unsafe(
    `declare backup no scroll cursor for select to_json(array[${values.join()}])::text as line from ${from} ${order}`,
  )
  let count = 0
  for (;;) {
    const rows = await sql.unsafe<{ line: string }[]>(`fetch ${atOnce} from backup`)
    const parts = rows
      .map(({ line }) => `${line}\n`)
      .join('')
      .split(mark)
    for (const [n, part] of parts.entries()) yield* n % 2 === 0 ? [part] : longValue(sql, table, part)
    count += rows.length
    if (rows.length < atOnce) break
  }
  await sql.unsafe('close backup')
  return count
}

/** Writes a binary value piece by piece, as PostgreSQL would write it in a JSON string. */
async function* longValue(sql: Sql, table: Table, place: string): AsyncGenerator<string> {
  const [index, row = ''] = place.split(' ')
  const column = quoteName(table.columns[Number(index)]?.name ?? '')
  yield String.raw`\\x`
  for (let start = 1; ; start += fetchBytes) {
    const [{ hex }] = await asDriver(sql).unsafe<[{ hex: string }]>(
      `select encode(substring(${column} from ${start} for ${fetchBytes}), 'hex') as hex
      from ${qualified(table)} where ctid = $1::text::tid`,
      [row],
    )
    if (hex === '') return
    yield hex
  }
}

async function readSequences(sql: Sql, names: ReadonlyMap<Table, Named>): Promise<End['sequences']> {
  const found: End['sequences'] = []
  for (const sequence of await listSequences(sql)) {
    const [, owner] =
      Array.from(names).find(([{ schema, name }]) => schema === sequence.schema && name === sequence.owner) ??
      []
    if (!owner && sequence.schema !== 'plenum') continue
    const [state] = await sql.unsafe<[{ value: string; isCalled: boolean }]>(
      `select last_value::text as value, is_called as "isCalled" from ${qualified(sequence)}`,
    )
    found.push({ schema: owner ? owner.schema : sequence.schema, name: sequence.name, ...state })
  }
  // It fails outside a transaction, as after a connection was lost and made again.
  await sql.unsafe('savepoint whole')
  return found
}
