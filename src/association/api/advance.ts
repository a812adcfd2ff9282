import type { Context } from 'hono'
import type { TransactionSql } from 'postgres'
import { AdvanceAffected, guardAdvance, guardAllAdvance } from '../../meeting/api.ts'
import { Refusal } from '../refusal.ts'
import { idOf } from './api.ts'

type Work<Result> = (tx: TransactionSql) => Promise<Result>

/** Guards the votes in advance of the request's meeting, or else of all. `?advanceKnown=true` confirms what the work does to them. */
export const guarded =
  <Result>(c: Context, work: Work<Result>): Work<Result> =>
  async (tx) => {
    const stated = c.req.query('advanceKnown')
    const isKnown = stated === undefined ? null : stated === 'true'
    try {
      if (c.req.param('meeting') === undefined)
        return (await guardAllAdvance(tx, isKnown, () => work(tx))).result
      return (await guardAdvance(tx, idOf(c, 'meeting'), isKnown, () => work(tx))).result
    } catch (error) {
      throw error instanceof AdvanceAffected
        ? new Refusal(409, 'advanceAffected', error.message, error.values)
        : error
    }
  }
