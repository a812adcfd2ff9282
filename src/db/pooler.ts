import type { ISql, Sql } from 'postgres'
import { asDriver } from './driver.ts'
import { codeOf } from './pool.ts'
import { SetupError } from './schema.ts'

const reason =
  'there is a pooler before the database that gives a session to others between transactions: who serves the meetings, and ' +
  'what is heard of the chat, belongs to a session. Connect to PostgreSQL itself, or to a pool in session mode (PgBouncer: ' +
  'pool_mode = session)'

/** Other clients of the pool reorder its sessions, so a single round may get the same one each time by chance. */
const rounds = 5

/**
 * Throws `SetupError` if connections do not get their own database session, as with PgBouncer in transaction
 * or statement mode. `sql` has at most one connection; `openAnother` opens a second, which this function
 * closes.
 */
export async function refuseSharedSessions(sql: Sql, openAnother: () => Sql): Promise<void> {
  const own = await askPid(sql)
  // The server announces its backend pid on connection. A pooler announces a made-up one.
  if (own.pid === own.announced) return
  const expectOwn = async (): Promise<void> => {
    if ((await askPid(sql)).pid !== own.pid) throw new SetupError(reason)
  }
  const other = openAnother()
  try {
    for (let round = 0; round < rounds; round++) {
      // This transaction pins a session. If sessions are shared, it may take ours, or we get a different one.
      await other.begin(async (tx) => {
        if ((await askPid(tx)).pid === own.pid) throw new SetupError(reason)
        await expectOwn()
      })
      // Its session is free now. A pool hands it out first (last in, first out) or soon (round robin).
      await expectOwn()
      await expectOwn()
    }
  } catch (error) {
    if (codeOf(error) === '08P01' && error instanceof Error && /statement pooling/.test(error.message))
      throw new SetupError(reason, { cause: error })
    throw error
  } finally {
    await other.end({ timeout: 1 })
  }
}

async function askPid(sql: ISql): Promise<{ pid: number; announced: number | undefined }> {
  const rows = await asDriver(sql)<{ pid: number }[]>`select pg_backend_pid() pid`
  return { pid: rows[0]?.pid ?? 0, announced: rows.state?.pid }
}
