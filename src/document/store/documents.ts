import type { Fragment, ISql, Sql } from 'postgres'
import type { Key } from '../protocol.ts'
import { hasOwner } from './claims.ts'

/** The lease's epoch, or an expression that yields it (`ownedBy`). */
type Epoch = string | Fragment

/** The documents' tables; writes carry the lease's epoch, so that they fail once another process has taken over. */
export type Store = Readonly<{ sql: Sql; epoch: Epoch }>

/** A stored document without its bytes. `counted` says whether it counts toward the quota. */
export type StoredDocument = { number: string; length: number; counted: boolean; keys: Key[] }

const hex = (bytes: Buffer): string => bytes.toString('hex')

/** Maximum size of a stored part. Each is encoded synchronously into a text parameter of twice that size. */
const partBytes = 1024 * 1024

/** Creates a document; null `quotaBytes` exempts it from the quota. Returns false if the id exists. */
export async function createDocument(
  { sql, epoch }: Store,
  id: string,
  data: Buffer,
  quotaBytes: number | null,
): Promise<boolean> {
  if (data.length <= partBytes) return await createWithin(sql, epoch, id, data, quotaBytes)
  return await sql.begin((tx) => createWithin(tx, epoch, id, data, quotaBytes))
}

/** Like `createDocument`, but the caller provides the transaction that long data needs. */
export async function createWithin(
  sql: ISql,
  epoch: Epoch,
  id: string,
  data: Buffer,
  quotaBytes: number | null,
): Promise<boolean> {
  const part = data.subarray(0, partBytes)
  const [row] = await sql<{ number: string }[]>`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    made as (
      insert into plenum.document (id, length, quota_bytes)
      select ${id}, ${data.length}::bigint, ${quotaBytes}::bigint from fenced where ok
      on conflict (id) do nothing returning number),
    part as (
      insert into plenum.document_part (document, at, data)
      select number, 0, ${part}::bytea from made where ${data.length}::bigint > 0 returning at)
    select number::text from made
    where plenum.require_rows('plenum.document_part', (select count(*) from part), ${Number(data.length > 0)})`
  if (row) await writeParts(sql, row.number, 0, data)
  // Nothing was inserted: check that the document exists, rather than that a trigger dropped the row.
  else
    await sql`
      select plenum.require_rows('plenum.document', count(*), 1) from plenum.document where id = ${id}`
  return row !== undefined
}

/** Stores all parts of `data` except the first. `data` starts at offset `at`. */
async function writeParts(sql: ISql, number: string, at: number, data: Buffer): Promise<void> {
  for (let from = partBytes; from < data.length; from += partBytes)
    await sql`
      with part as (
        insert into plenum.document_part (document, at, data)
        values (${number}::bigint, ${at + from}::bigint, ${data.subarray(from, from + partBytes)}::bytea) returning at)
      select plenum.require_rows('plenum.document_part', count(*), 1) from part`
}

/** Loads a document and updates its access time; null if it does not exist. */
export async function openDocument({ sql, epoch }: Store, id: string): Promise<StoredDocument | null> {
  const [row] = await sql<
    { number: string; length: string; counted: boolean }[] | { number: null; length: null; counted: null }[]
  >`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    opened as (
      update plenum.document set accessed_at = now() where id = ${id} and (select ok from fenced)
      returning number::text, length::text, quota_bytes is not null counted),
    found as materialized (
      select plenum.require_rows('plenum.document', (select count(*) from opened), count(*))
      from plenum.document where id = ${id})
    select opened.* from found left join opened on true`
  if (!row || row.number === null) return null
  const { number } = row
  const keys = await sql<{ name: Buffer; value: Buffer; version: string }[]>`
    select name, value, version::text from plenum.document_key where document = ${number}::bigint order by name`
  return {
    number,
    length: Number(row.length),
    counted: row.counted,
    keys: keys.map(({ name, value, version }) => ({ name, value, version: Number(version) })),
  }
}

/** The document's length; null if it does not exist. */
export async function findDocument(
  sql: ISql,
  id: string,
): Promise<{ number: string; length: number } | null> {
  const [row] = await sql<{ number: string; length: string }[]>`
    select number::text, length::text from plenum.document where id = ${id}`
  return row ? { number: row.number, length: Number(row.length) } : null
}

type Change = { length: number; data: Buffer; keys: readonly Key[]; quotaBytes: number }

/**
 * Appends bytes at offset `length` and stores keys, in one commit. Returns false if the document is gone or
 * has a different length. `quotaBytes` is the change in its quota usage.
 */
export async function writeDocument({ sql, epoch }: Store, number: string, change: Change): Promise<boolean> {
  if (change.data.length <= partBytes) return await writeWithin(sql, epoch, number, change)
  return await sql.begin((tx) => writeWithin(tx, epoch, number, change))
}

async function writeWithin(sql: ISql, epoch: Epoch, number: string, change: Change): Promise<boolean> {
  const { length, data, keys } = change
  // An append may be empty. It must not store a part, which would occupy the next part's position.
  const isStored = await (keys.length === 0 && data.length > 0 ? writeBytes : writeBoth)(
    sql,
    epoch,
    number,
    change,
  )
  if (isStored) await writeParts(sql, number, length, data)
  // Nothing was updated: check that the document changed or is gone, rather than that a trigger skipped the
  // row.
  else
    await sql`
      select plenum.require_rows('plenum.document', 0, count(*)) from plenum.document
      where number = ${number}::bigint and length = ${length}::bigint`
  return isStored
}

/**
 * Fast path for the usual write without keys, which avoids planning and opening the key table. It duplicates
 * SQL from `writeBoth`, because each shared fragment costs postgres.js another query object.
 */
async function writeBytes(
  sql: ISql,
  epoch: Epoch,
  number: string,
  { length, data, quotaBytes }: Change,
): Promise<boolean> {
  const [row] = await sql<{ done: boolean }[]>`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    grown as (
      update plenum.document set length = length + ${data.length}::bigint, quota_bytes = quota_bytes + ${quotaBytes}::bigint
      where number = ${number}::bigint and length = ${length}::bigint and (select ok from fenced) returning number),
    part as (
      insert into plenum.document_part (document, at, data)
      select number, ${length}::bigint, ${data.subarray(0, partBytes)}::bytea from grown returning at)
    select plenum.require_rows('plenum.document_part', (select count(*) from part), 1) done from grown`
  return row !== undefined
}

/** Writes keys, and bytes if there are any. */
async function writeBoth(
  sql: ISql,
  epoch: Epoch,
  number: string,
  { length, data, keys, quotaBytes }: Change,
): Promise<boolean> {
  const [row] = await sql<{ done: boolean }[]>`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    grown as (
      update plenum.document set length = length + ${data.length}::bigint, quota_bytes = quota_bytes + ${quotaBytes}::bigint
      where number = ${number}::bigint and length = ${length}::bigint and (select ok from fenced) returning number),
    part as (
      insert into plenum.document_part (document, at, data)
      select number, ${length}::bigint, ${data.subarray(0, partBytes)}::bytea from grown
      where ${data.length}::bigint > 0 returning at),
    keys as (
      insert into plenum.document_key (document, name, value, version)
      select number, decode(key.name, 'hex'), decode(key.value, 'hex'), key.version
      from grown, unnest(${keys.map(({ name }) => hex(name))}::text[], ${keys.map(({ value }) => hex(value))}::text[],
        ${keys.map(({ version }) => version)}::bigint[]) key(name, value, version)
      on conflict (document, name) do update set value = excluded.value, version = excluded.version returning name)
    select plenum.require_rows('plenum.document_part', (select count(*) from part), ${Number(data.length > 0)})
      and plenum.require_rows('plenum.document_key', (select count(*) from keys), ${keys.length}) done
    from grown`
  return row !== undefined
}

/** Reads the bytes from `from` up to `to`; fewer if the document ends earlier. */
export async function readBytes(sql: ISql, number: string, from: number, to: number): Promise<Buffer> {
  const [row] = await sql<{ data: Buffer | null }[]>`
    select string_agg(
      substring(data from (greatest(${from}::bigint - at, 0) + 1)::int
        for (${to}::bigint - greatest(${from}::bigint, at))::int), ''::bytea order by at) data
    from plenum.document_part
    where document = ${number}::bigint and at < ${to}::bigint and at >= coalesce(
      (select max(at) from plenum.document_part where document = ${number}::bigint and at <= ${from}::bigint), 0)`
  return row?.data ?? Buffer.alloc(0)
}

/** The total quota usage of all documents. */
export async function countQuota(sql: ISql): Promise<number> {
  const [row] = await sql<
    { bytes: string }[]
  >`select coalesce(sum(quota_bytes), 0)::text bytes from plenum.document`
  return Number(row?.bytes ?? 0)
}

/** Deletes a document and its dependent rows, if it exists. Returns the quota bytes freed. */
export async function deleteDocument({ sql, epoch }: Store, id: string): Promise<number> {
  const [row] = await sql<{ freed: string | null }[]>`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    gone as (
      delete from plenum.document where id = ${id} and (select ok from fenced)
      returning coalesce(quota_bytes, 0)::text freed),
    found as materialized (
      select plenum.require_rows('plenum.document', (select count(*) from gone), count(*))
      from plenum.document where id = ${id})
    select freed from found left join gone on true`
  return Number(row?.freed ?? 0)
}

/** Updates these documents' access times. */
export async function touchDocuments({ sql, epoch }: Store, numbers: readonly string[]): Promise<void> {
  await sql`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    touched as (
      update plenum.document set accessed_at = now()
      where number = any(${numbers as string[]}::bigint[]) and (select ok from fenced) returning number)
    select plenum.require_rows('plenum.document', (select count(*) from touched), count(*))
    from plenum.document where number = any(${numbers as string[]}::bigint[])`
}

/** The idle time after which documents expire, and the ids of those in use here. No document in use expires. */
type Expiry = Readonly<{ olderThanMs: number; used: readonly string[] }>

const isExpired = (sql: ISql, { olderThanMs, used }: Expiry) => sql`
  accessed_at < now() - ${olderThanMs} * interval '1 ms' and id <> all(${used as string[]}::text[])
  and not ${hasOwner(sql)}`

/** The numbers of expired documents, oldest first, except those in `skipped`. */
export async function findExpiredDocuments(
  sql: ISql,
  expiry: Expiry,
  skipped: readonly string[],
  limit: number,
): Promise<string[]> {
  const rows = await sql<{ number: string }[]>`
    select number::text from plenum.document
    where ${isExpired(sql, expiry)} and number <> all(${skipped as string[]}::bigint[])
    order by accessed_at limit ${limit}`
  return rows.map(({ number }) => number)
}

/**
 * Atomically deletes those of these documents that are still expired. Returns the count and the quota bytes
 * freed.
 */
export async function purgeDocuments(
  { sql, epoch }: Store,
  numbers: readonly string[],
  expiry: Expiry,
): Promise<{ documents: number; freed: number }> {
  const [row] = await sql<{ documents: number; freed: string }[]>`
    with fenced as materialized (select plenum.fence(${epoch}::bigint) ok),
    gone as (
      delete from plenum.document
      where number = any(${numbers as string[]}::bigint[]) and ${isExpired(sql, expiry)} and (select ok from fenced)
      returning quota_bytes),
    found as materialized (
      select plenum.require_rows('plenum.document', (select count(*) from gone), count(*)) from plenum.document
      where number = any(${numbers as string[]}::bigint[]) and ${isExpired(sql, expiry)})
    select count(gone.*)::int documents, coalesce(sum(quota_bytes), 0)::text freed from found left join gone on true`
  return { documents: row?.documents ?? 0, freed: Number(row?.freed ?? 0) }
}
