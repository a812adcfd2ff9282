// Minutes can have tens of megabytes. As one parameter or one cell they would hold up the thread that serves sockets.

import type { ISql, PendingQuery, Row, TransactionSql } from 'postgres'

const pieceLength = 512 * 1024

/** Sends a text ahead, in pieces that the transaction keeps as settings. Returns SQL for the whole, valid until the next call. */
export async function sendLongText(
  tx: TransactionSql,
  text: string,
): Promise<{ whole: PendingQuery<Row[]> }> {
  let pieces = 0
  let rest = text
  while (rest.length > pieceLength) {
    const splitsCharacter = (rest.codePointAt(pieceLength - 1) ?? 0) > 0xffff
    const length = pieceLength - Number(splitsCharacter)
    await tx`select from set_config(${`plenum.piece_${++pieces}`}, ${rest.slice(0, length)}, true)`
    rest = rest.slice(length)
  }
  const whole = tx`concat(
    (select string_agg(current_setting('plenum.piece_' || n), '' order by n) from generate_series(1, ${pieces}::int) n), ${rest}::text)`
  return { whole }
}

/** Reads the one text that `query` selects, in pieces. Returns its bytes in UTF-8, or null if there is none. */
export async function readLongText(sql: ISql, query: PendingQuery<Row[]>): Promise<Buffer | null> {
  const rows = await sql<{ piece: Buffer }[]>`
    select substr(bytes, generate_series(0, length(bytes), ${pieceLength}::int) + 1, ${pieceLength}::int) piece
    from (select convert_to((${query}), 'UTF8') bytes offset 0) whole`
  return rows.length === 0 ? null : Buffer.concat(rows.map(({ piece }) => piece))
}
