// The PDF files of a meeting. They are stored in pieces, so that no statement and no reader holds a whole one.

import { createHash } from 'node:crypto'
import { create as contentDisposition } from 'content-disposition'
import type { ISql } from 'postgres'
import type { Retry } from '../db/contention.ts'

const pieceBytes = 128 * 1024

/** `item` is null for a paper of the whole meeting, and `sha256` is in hex. */
export type Paper = {
  id: number
  item: number | null
  name: string
  bytes: number
  sha256: string
  isFiledLater: boolean
}

export async function listPapers(sql: ISql, meeting: number): Promise<Paper[]> {
  return await sql<Paper[]>`
    select id, item_id item, name, bytes, sha256, is_filed_later "isFiledLater"
    from plenum.attachment where meeting_id = ${meeting} order by id`
}

type PieceTable = 'plenum.attachment_piece' | 'plenum.club_rules_piece'

export async function storePieces(tx: ISql, table: PieceTable, id: number, body: Buffer): Promise<void> {
  for (let start = 0; start < body.length; start += pieceBytes)
    await tx`
      insert into ${tx(table)} (attachment_id, start, body)
      values (${id}, ${start}, ${body.subarray(start, start + pieceBytes)})`
}

export async function storePaper(
  tx: ISql,
  meeting: number,
  {
    item,
    name,
    isLate = false,
    isFiledLater = false,
  }: Pick<Paper, 'item' | 'name'> & { isLate?: boolean; isFiledLater?: boolean },
  body: Buffer,
): Promise<Paper> {
  const sha256 = createHash('sha256').update(body).digest('hex')
  const [{ id }] = await tx<[{ id: number }]>`
    insert into plenum.attachment (meeting_id, item_id, name, bytes, sha256, is_late, is_filed_later, added_at)
    values (${meeting}, ${item}, ${name}, ${body.length}, ${sha256}, ${isLate}, ${isFiledLater}, clock_timestamp()) returning id`
  await storePieces(tx, 'plenum.attachment_piece', id, body)
  return { id, item, name, bytes: body.length, sha256, isFiledLater }
}

/** A paper was removed or replaced while it was read. That is no fault of the server. */
export class PaperRemoved extends Error {}

/** Reads a paper. Each query runs through `read`, and no connection is held between two of them. */
export async function* readPaper(
  sql: ISql,
  { id, bytes }: Pick<Paper, 'id' | 'bytes'>,
  read: Retry = (query) => query(),
  table: PieceTable = 'plenum.attachment_piece',
): AsyncGenerator<Buffer> {
  for (let start = 0; start < bytes;) {
    const [piece] = await read(
      () => sql<{ body: Buffer }[]>`
        select body from ${sql(table)} where attachment_id = ${id} and start = ${start}`,
    )
    if (!piece) throw new PaperRemoved('the paper was removed')
    start += piece.body.length
    yield piece.body
  }
}

/** Gives a new meeting the papers of another. Copy the items first: a paper keeps its item if `to` has one of that id. */
export async function copyPapers(tx: ISql, from: number, to: number): Promise<void> {
  for (const { id } of (await listPapers(tx, from)).filter(({ isFiledLater }) => !isFiledLater))
    await tx`
      with copy as (
        insert into plenum.attachment (meeting_id, item_id, name, bytes, sha256)
        select ${to}, (select id from plenum.item where meeting_id = ${to} and id = a.item_id), name, bytes, sha256
        from plenum.attachment a where id = ${id} returning id)
      insert into plenum.attachment_piece (attachment_id, start, body)
      select copy.id, start, body from copy, plenum.attachment_piece where attachment_id = ${id}`
}

/** Deletes the papers of all other items. Those of the whole meeting stay. */
export async function keepPapersOn(tx: ISql, meeting: number, items: number[]): Promise<void> {
  await tx`delete from plenum.attachment where meeting_id = ${meeting} and item_id <> all(${items}::int[])`
}

export const pdfHeaders = ({ name, bytes }: Pick<Paper, 'name' | 'bytes'>): Record<string, string> => ({
  'content-type': 'application/pdf',
  'content-length': String(bytes),
  // Shown in the browser, a PDF's scripts and forms could tell others its address, which has the member's key.
  'content-disposition': contentDisposition(`${name.replace(/\.pdf$/i, '').replace(/[/\\]/g, '-')}.pdf`),
})
