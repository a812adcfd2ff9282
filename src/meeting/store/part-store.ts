import type { ISql, PendingQuery, Row, TransactionSql } from 'postgres'
import type { PartName, PartTypes } from '../model/parts.ts'

/** The tables of one part of an assembly. */
export type PartStore<Name extends PartName> = {
  /** SQL for this part's stored data for meeting `m`, as JSON. */
  stored: (sql: ISql) => PendingQuery<Row[]>
  write: (tx: TransactionSql, meeting: number, write: PartTypes[Name]['write']) => Promise<void>
}
