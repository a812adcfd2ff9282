import type { Database } from './database.ts'
import { holdTransaction } from './held-transaction.ts'
import { until } from './until.ts'

let lastPause = 0

/** Stops the server's transactions before a write such as `insert on plenum.minutes`. They keep their locks meanwhile. */
export async function pauseAt({ sql, url }: Database, write: string) {
  const id = ++lastPause
  const held = await holdTransaction(url, (tx) => tx`select pg_advisory_xact_lock(${id}::bigint)`)
  await sql.unsafe(`
    create function pause_${id}() returns trigger language plpgsql set lock_timeout = 0
      as 'begin perform pg_advisory_xact_lock_shared(${id}); return null; end';
    create trigger pause_${id} before ${write} execute function pause_${id}()`)

  async function isWaitedFor(): Promise<boolean> {
    const waiting = await sql`
      select from pg_locks paused join pg_stat_activity other on paused.pid = any(pg_blocking_pids(other.pid))
      where locktype = 'advisory' and classid = 0 and objid = ${id} and not granted and datname = current_database()`
    return waiting.length > 0
  }

  return {
    reached: () => held.waitedFor(),
    resume: () => held.commit(),
    /** Goes on when `other` has ended, or waits for the stopped transaction. Returns its result. */
    async resumeBeside<Result>(other: Promise<Result>): Promise<Result> {
      let hasEnded = false
      void Promise.allSettled([other]).then(() => (hasEnded = true))
      await until('the other has ended, or waits', async () => hasEnded || (await isWaitedFor()), 20_000)
      await held.commit()
      return await other
    },
  }
}
