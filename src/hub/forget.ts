import type { ISql } from 'postgres'
import type { Retry } from '../db/contention.ts'
import { runInBatches } from './batch-limit.ts'

/** Rows deleted at a time, so that a deletion does not block the insertion of new keys for long. */
const maxForgotten = 10_000

export type ForgetOptions = {
  /** A door's table of idempotency keys, with the time of each in `done_at`. */
  table: `plenum.${string}`
  rememberedMs: number
  retry: Retry
  /** Checked after each batch. */
  isClosed: () => boolean
}

/** How many keys the database refused to delete, and the last error. */
export type PurgeFailure = { count: number; error: unknown }

/**
 * Deletes expired idempotency keys. Returns a summary of those that the database refused to delete, or null if there
 * were none. Rejects on an error that is not specific to a row.
 */
export async function forgetCommands(sql: ISql, options: ForgetOptions): Promise<PurgeFailure | null> {
  const { rememberedMs, retry, isClosed } = options
  let refused: PurgeFailure | null = null
  const table = sql(options.table)
  const isOld = sql`done_at < now() - ${rememberedMs}::float8 * interval '1 ms'`
  for (let after: string | undefined = '(0,0)'; after !== undefined && !isClosed();) {
    const from: string = after
    const found = await retry(
      async () =>
        await sql<{ row: string }[]>`
        select ctid::text as row from ${table} where ${isOld} and ctid > ${from}::text::tid
        order by ctid limit ${maxForgotten}`,
    )
    const remove = async (part: readonly { row: string }[]): Promise<void> => {
      const rows = part.map(({ row }) => row)
      await retry(
        async () => await sql`delete from ${table} where ctid = any(${rows}::text[]::tid[]) and ${isOld}`,
      )
    }
    await runInBatches(found, remove, (_, error) => {
      refused = { count: (refused?.count ?? 0) + 1, error }
    })
    after = found.length === maxForgotten ? found.at(-1)?.row : undefined
  }
  return refused
}
