// What the server and a thread ask of each other. A loan is the number under which a thread may use a pool or a transaction.

/** A statement or a part of one, as the call of postgres.js that makes it. */
export type SqlPart =
  | Readonly<{ type: 'template'; strings: readonly string[]; parts: SqlPart[] }>
  | Readonly<{ type: 'list'; parts: SqlPart[] }>
  | Readonly<{ type: 'helper'; args: unknown[] }>
  | Readonly<{ type: 'unsafe'; text: string }>
  | Readonly<{ type: 'value'; value: unknown }>

/** The server leaves JSON unparsed, and passes long JSON and long texts on as UTF-8. */
export type ColumnForm = 'json' | 'text' | 'bytes' | 'parsed'

/** Some rows of a result, beginning with number `from`. A statement that is tried again begins at 0 again. */
export type RowBatch = Readonly<{
  from: number
  columns: readonly Readonly<{ name: string; form: ColumnForm }>[]
  rows: unknown[][]
}>

export type ScopeKind = 'begin' | 'savepoint'

export type ServerOffer = Readonly<{
  /** Returns the last rows. Those before them go to `takeRows`. */
  execute: (loan: number, statement: number, sql: SqlPart) => Promise<{ last: RowBatch; count: number }>
  /** Calls `runScope` within a transaction or a savepoint. */
  openScope: (loan: number, scope: number, kind: ScopeKind) => Promise<void>
  runService: (name: string, args: unknown[]) => Promise<unknown>
}>

export type ThreadOffer = Readonly<{
  runJob: (name: string, loan: number, meeting: number, args: unknown[]) => Promise<unknown>
  runScope: (scope: number, loan: number) => Promise<void>
  takeRows: (statement: number, batch: RowBatch) => void
}>
