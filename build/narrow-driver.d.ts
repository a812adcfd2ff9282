// What the type checker takes for `postgres` (see tsconfig.json). A job passes its `sql` to functions all over the source, so
// these types have only what a thread's `sql` can do. Code that needs more says so with `asDriver()`.

import postgres from '../node_modules/postgres/types/index.js'

export default postgres
export { PostgresError } from '../node_modules/postgres/types/index.js'
export type Row = postgres.Row
export type RowList<Rows extends readonly unknown[]> = Rows & { count: number }

export interface PendingQuery<Rows extends readonly unknown[]> extends Promise<RowList<Rows>> {
  /** Only tells a query from other promises, which are no fragments. */
  cancel: unknown
}
export type Fragment = PendingQuery<readonly unknown[]>

export interface ISql {
  <Rows extends readonly (object | undefined)[] = Row[]>(
    template: TemplateStringsArray,
    ...parameters: readonly (postgres.SerializableParameter | Fragment | Fragment[])[]
  ): PendingQuery<Rows>
  <First extends string | object>(
    first: First & { raw?: never },
    ...rest: readonly unknown[]
  ): postgres.Helper<First>
  unsafe<Rows extends object[] = Row[]>(query: string): PendingQuery<Rows>
}

export interface TransactionSql extends ISql {
  savepoint<Result>(work: (tx: TransactionSql) => Result | Promise<Result>): Promise<Result>
}

/** What it has for running a pool is of no use to a job, and is missing in a thread. */
export interface Sql extends ISql, Pick<postgres.Sql, 'end' | 'listen' | 'notify' | 'options'> {
  reserve(): Promise<ISql & { release(): void }>
  begin<Result>(work: (tx: TransactionSql) => Result | Promise<Result>): Promise<Result>
}
