import type { Sql, TransactionSql } from 'postgres'
import { asDriver } from '../driver.ts'
import { describeError } from '../pool.ts'
import {
  applyMigrations,
  inOrder,
  lockSpace,
  locks,
  ownMigrations,
  quoteName,
  SetupError,
} from '../schema.ts'
import type { StoredDoor } from './backup.ts'
import { listTables, qualified, type Table } from './catalog.ts'
import { BadBackup, type Entry, type Head, type Opened, type TableHead } from './file.ts'

/** The database has tables already. */
export class NotEmpty extends SetupError {}

/** Throws `BadBackup` if this Plenum cannot make the backup's tables. */
export function checkRestorable(head: Head, doors: readonly StoredDoor[]): void {
  const latest =
    inOrder([ownMigrations, ...doors.map(({ schema }) => schema.migrations)]).at(-1)?.version ?? 0
  const isKnown = (door: string): boolean => doors.some(({ name, schema }) => name === door && schema.outside)
  if (head.schema > latest || !head.outside.every(({ door }) => isKnown(door)))
    throw new BadBackup(`was made by a newer Plenum (schema ${head.schema}): restore it with that one`)
}

/**
 * Fills an empty database in one transaction, and resolves to the number of rows. The tables are made by the migrations
 * as they were at the backup's time, so the file has no say in what runs. The later migrations follow.
 *
 * @param beforeCommit runs when the file is known to be whole
 * @throws BadBackup, NotEmpty
 */
export async function restoreBackup(
  sql: Sql,
  doors: readonly StoredDoor[],
  { head, entries }: Opened,
  beforeCommit: (tx: TransactionSql) => Promise<void>,
): Promise<number> {
  const migrations = doors.map(({ schema }) => schema.migrations)
  return await sql.begin(async (tx) => {
    await tx`select pg_advisory_xact_lock(${lockSpace}, ${locks.migration})`
    const [found] = await listTables(tx)
    if (found) throw new NotEmpty(`it has the table ${found.schema}.${found.name}`)
    await applyMigrations(tx, migrations, { upTo: head.schema })
    for (const { door, schema } of head.outside)
      await doors.find(({ name }) => name === door)?.schema.outside?.create(tx, schema)
    const tables = await listTables(tx)
    // Tables come in any order, and may refer to each other.
    const references = await tx<{ of: string; name: string; definition: string }[]>`
      select conrelid::regclass::text as of, conname as name, pg_get_constraintdef(oid) as definition
      from pg_constraint where contype = 'f' and conparentid = 0`
    const each = (statement: (table: string) => string): string =>
      tables.map((table) => statement(qualified(table))).join(';')
    for (const { of, name } of references)
      await tx.unsafe(`alter table ${of} drop constraint ${quoteName(name)}`)
    await tx.unsafe(each((table) => `alter table ${table} disable trigger user; delete from ${table}`))
    const rows = await load(tx, tables, entries)
    await tx`set constraints all immediate`
    await tx.unsafe(each((table) => `alter table ${table} enable trigger user; analyze ${table}`))
    for (const { of, name, definition } of references)
      await tx.unsafe(`alter table ${of} add constraint ${quoteName(name)} ${definition}`)
    await applyMigrations(tx, migrations)
    await beforeCommit(tx)
    return rows
  })
}

async function load(
  tx: TransactionSql,
  tables: readonly Table[],
  entries: AsyncIterable<Entry>,
): Promise<number> {
  let rows = 0
  let head: TableHead = { schema: null, name: '', columns: [] }
  let insert = ''
  /** The columns of the next row whose first bytes wait in plenum.restored_piece. */
  const pieced = new Set<number>()
  // A temporary table would need a right of its own.
  await tx`create unlogged table plenum.restored_piece (n serial, place integer, body bytea)`
  let failure: Error | null = null
  // After a failure the file is read on: if it is damaged, that is the cause to name.
  for await (const entry of entries) {
    if (failure) continue
    try {
      if ('table' in entry) insert = insertInto((head = entry.table), tables, pieced)
      else if ('piece' in entry) {
        const { column, hex } = entry.piece
        pieced.add(column)
        await tx`insert into plenum.restored_piece (place, body) values (${column}, decode(${hex}, 'hex'))`
      } else if ('rows' in entry && pieced.size > 0) {
        await asDriver(tx).unsafe(insertInto(head, tables, pieced), [entry.rows])
        await tx`truncate plenum.restored_piece`
        pieced.clear()
      } else if ('rows' in entry) await asDriver(tx).unsafe(insert, [entry.rows])
      else {
        rows = entry.end.rows
        for (const sequence of entry.end.sequences)
          await tx`select setval(${qualified(sequence)}::text::regclass, ${sequence.value}::text::bigint, ${sequence.isCalled})`
      }
    } catch (error) {
      failure = new BadBackup(`cannot be restored: ${describeError(error)}`, { cause: error })
    }
  }
  if (failure) throw failure
  await tx`drop table plenum.restored_piece`
  return rows
}

function insertInto(head: TableHead, tables: readonly Table[], pieced: ReadonlySet<number>): string {
  const table = tables.find(
    ({ schema, name, isDefault }) =>
      name === head.name && (head.schema === null ? isDefault : schema === head.schema),
  )
  if (!table) throw new Error(`Plenum makes no table ${JSON.stringify(head.name)}`)
  const values = head.columns.map((column, index) => {
    const type = table.columns.find(({ name }) => name === column)?.type
    if (!type) throw new Error(`the table ${table.name} has no column ${JSON.stringify(column)}`)
    const value = `(r ->> ${index})`
    if (!pieced.has(index)) return `${value}::${type}`
    const front = `(select string_agg(body, '') from (select body from plenum.restored_piece where place = ${index} order by n) p)`
    if (type === 'bytea') return `${front} || ${value}::bytea`
    // A text may begin as a binary value does.
    return `overlay(${value} placing encode(${front}, 'hex') from 3 for 0)::${type}`
  })
  return `insert into ${qualified(table)} (${head.columns.map(quoteName).join()}) overriding system value
    select ${values.join()} from jsonb_array_elements($1::text::jsonb) r`
}
