// Runs a thread's statement on one of the server's connections.

import type postgres from 'postgres'
import type { ISql, Row } from 'postgres'
import type { ColumnForm, RowBatch, SqlPart } from './protocol.ts'

const batchBytes = 64 * 1024
const longCellBytes = 4096
const typeIds = { bytea: 17, json: 114, jsonb: 3802 }

/** The driver remembers each template for good, so it has to get the same object for the same text. */
const templates = new Map<string, TemplateStringsArray>()

function templateOf(strings: readonly string[]): TemplateStringsArray {
  const text = strings.join('\0')
  const template = templates.get(text) ?? Object.assign([...strings], { raw: strings })
  templates.set(text, template)
  return template
}

function rebuild(sql: ISql, part: SqlPart): unknown {
  const call = sql as (...args: unknown[]) => unknown
  switch (part.type) {
    case 'template':
      return call(templateOf(part.strings), ...part.parts.map((inner) => rebuild(sql, inner)))
    case 'list':
      return part.parts.map((inner) => rebuild(sql, inner))
    case 'helper':
      return call(...part.args)
    case 'unsafe':
      return sql.unsafe(part.text)
    case 'value':
      return part.value
  }
}

function formOf({ type, parser }: postgres.Column<string>): ColumnForm {
  if (type === typeIds.json || type === typeIds.jsonb) return 'json'
  if (type === typeIds.bytea) return 'bytes'
  return parser ? 'parsed' : 'text'
}

/** Bytes are copied, because a message would take along the whole buffer of which they are a part. */
function cellOf(bytes: Buffer, column: postgres.Column<string>): unknown {
  const { parser } = column
  if (!parser || formOf(column) === 'json')
    return bytes.length < longCellBytes ? bytes.toString() : new Uint8Array(bytes)
  const value = parser(bytes.toString())
  return value instanceof Uint8Array ? new Uint8Array(value) : value
}

/** Passes rows to `send` as they arrive, so that the server never holds a large result. Returns the last ones. */
export async function relayStatement(
  sql: ISql,
  statement: SqlPart,
  send: (batch: RowBatch) => void,
): Promise<{ last: RowBatch; count: number }> {
  const query = rebuild(sql, statement) as postgres.PendingQuery<Row[]>
  let batch: RowBatch = { from: 0, columns: [], rows: [] }
  let size = 0
  const { count } = await query.raw().forEach((row: (Buffer | null)[], { columns }) => {
    if (batch.columns.length < columns.length)
      batch = { ...batch, columns: columns.map((column) => ({ name: column.name, form: formOf(column) })) }
    batch.rows.push(
      columns.map((column, n) => {
        const bytes = row[n]
        size += 8 + (bytes?.length ?? 0)
        return bytes ? cellOf(bytes, column) : null
      }),
    )
    if (size < batchBytes) return
    send(batch)
    batch = { ...batch, from: batch.from + batch.rows.length, rows: [] }
    size = 0
  })
  return { last: batch, count }
}
