// The server's side of a loan. A thread has no connection of its own, so it can do nothing that its caller could not.

import { PostgresError, type ISql, type Sql, type TransactionSql } from 'postgres'
import type { Channel } from '../../edge/threads/channel.ts'
import { keepAcrossThreads } from '../../edge/threads/errors.ts'
import type { Retry } from '../contention.ts'
import { UnreadableNumber } from '../pool.ts'
import type { ServerOffer, ThreadOffer } from './protocol.ts'
import { relayStatement } from './relay.ts'

keepAcrossThreads('PostgresError', PostgresError)
keepAcrossThreads('UnreadableNumber', UnreadableNumber)

/** PostgreSQL ends a transaction from which it hears nothing for long, as while a thread computes. */
const keepAliveMs = 250

/** `retry` runs around each statement and each transaction. */
type Lent = Readonly<{ sql: ISql; retry?: Retry; channel: Channel<ThreadOffer> }>
type Loan = Lent & Readonly<{ pending: Set<Promise<unknown>> }>

const loans = new Map<number, Loan>()
let lastLoan = 0

async function useLoan<Result>(id: number, use: (loan: Loan) => Promise<Result>): Promise<Result> {
  const loan = loans.get(id)
  if (!loan) throw new Error('a thread has used a connection after the end of its work')
  const used = loan.retry ? loan.retry(() => use(loan)) : use(loan)
  loan.pending.add(used)
  return await used.finally(() => loan.pending.delete(used))
}

/** Lends a pool or a transaction while `work` runs. Even if the thread dies, none of its statements outlasts this call. */
export async function lend<Result>(lent: Lent, work: (loan: number) => Promise<Result>): Promise<Result> {
  const id = ++lastLoan
  const pending = new Set<Promise<unknown>>()
  loans.set(id, { ...lent, pending })
  const keepAlive = (): void => {
    // The transaction itself fails with the same error.
    if (pending.size === 0) useLoan(id, ({ sql }) => sql`select`).catch(() => undefined)
  }
  const timer = 'savepoint' in lent.sql ? setInterval(keepAlive, keepAliveMs) : undefined
  try {
    return await work(id)
  } finally {
    clearInterval(timer)
    loans.delete(id)
    await Promise.allSettled(pending)
  }
}

export const lenderOffer: Omit<ServerOffer, 'runService'> = {
  execute: (loan, statement, part) =>
    useLoan(loan, ({ sql, channel }) =>
      relayStatement(sql, part, (batch) => channel.tell('takeRows', statement, batch)),
    ),
  openScope: (loan, scope, kind) =>
    useLoan(loan, async ({ sql, channel }) => {
      const run = (tx: TransactionSql): Promise<void> =>
        lend({ sql: tx, channel }, (inner) => channel.call('runScope', scope, inner))
      await (kind === 'begin' ? (sql as Sql).begin(run) : (sql as TransactionSql).savepoint(run))
    }),
}
