// A thread's side of a loan: an `sql` whose statements the server runs.

import type { ISql, Row } from 'postgres'
import type { Channel } from '../../edge/threads/channel.ts'
import type { ColumnForm, RowBatch, ScopeKind, ServerOffer, SqlPart, ThreadOffer } from './protocol.ts'

/** Like the driver's queries, it is a fragment within another one, and runs only when it is awaited. */
class BorrowedQuery {
  readonly part: SqlPart
  readonly run: () => Promise<Row[]>

  constructor(part: SqlPart, execute: (part: SqlPart) => Promise<Row[]>) {
    let result: Promise<Row[]> | undefined
    this.part = part
    this.run = () => (result ??= execute(part))
  }

  // oxlint-disable-next-line unicorn/no-thenable -- it stands in for a promise
  then(resolve: (rows: Row[]) => unknown, reject: (error: unknown) => unknown): Promise<unknown> {
    return this.run().then(resolve, reject)
  }

  catch(reject: (error: unknown) => unknown): Promise<unknown> {
    return this.run().catch(reject)
  }

  finally(settle: () => void): Promise<Row[]> {
    return this.run().finally(settle)
  }
}

function partOf(value: unknown): SqlPart {
  if (value instanceof BorrowedQuery) return value.part
  if (Array.isArray(value) && value[0] instanceof BorrowedQuery)
    return { type: 'list', parts: value.map(partOf) }
  return { type: 'value', value }
}

function valueOf(cell: unknown, form: ColumnForm): unknown {
  if (cell === null || form === 'parsed') return cell
  const value =
    cell instanceof Uint8Array ? Buffer.from(cell.buffer, cell.byteOffset, cell.length) : (cell as string)
  if (form === 'bytes') return value
  return form === 'json' ? JSON.parse(value.toString()) : value.toString()
}

const results = new Map<number, Row[]>()
const scopes = new Map<number, (loan: number) => Promise<void>>()
let lastId = 0

function takeRows(statement: number, { from, columns, rows }: RowBatch): void {
  const result = results.get(statement) ?? []
  result.length = from
  for (const cells of rows) {
    const row: Row = {}
    columns.forEach(({ name, form }, n) => (row[name] = valueOf(cells[n], form)))
    result.push(row)
  }
}

export const borrowerOffer: Omit<ThreadOffer, 'runJob'> = {
  takeRows,
  runScope: async (scope, loan) => await scopes.get(scope)?.(loan),
}

/** It has what build/narrow-driver.d.ts declares for statements and transactions. */
export function borrowSql(server: Channel<ServerOffer>, loan: number): ISql {
  async function execute(part: SqlPart): Promise<Row[]> {
    const statement = ++lastId
    const rows: Row[] = []
    results.set(statement, rows)
    try {
      const { last, count } = await server.call('execute', loan, statement, part)
      takeRows(statement, last)
      return Object.defineProperty(rows, 'count', { value: count })
    } finally {
      results.delete(statement)
    }
  }

  async function inScope(kind: ScopeKind, work: (tx: ISql) => unknown): Promise<unknown> {
    const scope = ++lastId
    let result: unknown
    scopes.set(scope, async (inner) => {
      const returned = work(borrowSql(server, inner))
      // Like the driver, this runs the statements of a returned array.
      result = await (Array.isArray(returned) ? Promise.all(returned) : returned)
    })
    await server.call('openScope', loan, scope, kind).finally(() => scopes.delete(scope))
    return result
  }

  function sql(first: unknown, ...rest: unknown[]): BorrowedQuery {
    const part: SqlPart =
      Array.isArray(first) && 'raw' in first
        ? { type: 'template', strings: [...first], parts: rest.map(partOf) }
        : { type: 'helper', args: [first, ...rest] }
    return new BorrowedQuery(part, execute)
  }

  return Object.assign(sql, {
    unsafe: (text: string) => new BorrowedQuery({ type: 'unsafe', text }, execute),
    begin: (work: (tx: ISql) => unknown) => inScope('begin', work),
    savepoint: (work: (tx: ISql) => unknown) => inScope('savepoint', work),
  }) as unknown as ISql
}
