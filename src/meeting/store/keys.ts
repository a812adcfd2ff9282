import type { ISql, PendingQuery, Row } from 'postgres'

/** SQL for the hash of the key in row `k`. The view keeps only this hash, which cannot be used to join. */
export const hashOfKey = (sql: ISql): PendingQuery<Row[]> =>
  sql`left(encode(sha256(convert_to(k.key, 'UTF8')), 'hex'), 32)`
