import pLimit, { type LimitFunction } from 'p-limit'
import type { Sql, TransactionSql } from 'postgres'
import type { Retry } from '../../db/contention.ts'

const atOnce = 2
/** Beyond this many, a request is told to try again. */
const maxWaiting = 10_000

const connections = pLimit(atOnce)
const queues = new Map<number, { limit: LimitFunction; size: number }>()
let waiting = 0

export const areTooManyWaiting = (): boolean => waiting > maxWaiting

/**
 * Runs a transaction about a written vote. These take turns, so that a last-minute rush leaves database connections to
 * the meetings. Between its attempts at a lock it keeps its place only in its own vote's queue, so other votes go on.
 */
export async function transactInTurn<Result>(
  { sql, retry }: Readonly<{ sql: Sql; retry: Retry }>,
  meeting: number,
  work: (tx: TransactionSql) => Promise<Result>,
): Promise<Result> {
  const attempt = (): Promise<Result> => connections(() => sql.begin(work))
  const queue = queues.get(meeting) ?? { limit: pLimit(atOnce), size: 0 }
  queues.set(meeting, queue)
  queue.size++
  waiting++
  try {
    return await queue.limit(() => retry(attempt))
  } finally {
    waiting--
    if (--queue.size === 0) queues.delete(meeting)
  }
}
