import type { TransactionSql } from 'postgres'
import { administrator, connect } from './database.ts'
import { until } from './until.ts'

/** An open transaction that holds its locks. */
export interface HeldTransaction {
  /** Resolves when another session is blocked by this transaction. */
  waitedFor(): Promise<void>
  /**
   * Terminates the sessions blocked by this transaction, and resolves once there was one. The server waits for a second
   * at a time.
   */
  cutWaiting(): Promise<void>
  commit(): Promise<void>
  rollback(): Promise<void>
}

/**
 * Runs `work` in a transaction and leaves it open, which blocks others that need the same rows. Tests use it to see
 * what a server sends before committing, or to let the site's change win a race.
 */
export async function holdTransaction(
  url: string,
  work: (tx: TransactionSql) => Promise<unknown>,
): Promise<HeldTransaction> {
  const sql = connect(url)
  let release = (_how: 'commit' | 'rollback'): void => {}
  const released = new Promise<'commit' | 'rollback'>((resolve) => (release = resolve))
  let transaction = Promise.resolve()
  const pid = await new Promise<number>((resolve, reject) => {
    const stayOpen = async (): Promise<void> => {
      try {
        await sql.begin(async (tx) => {
          await work(tx)
          const [own] = await tx<{ pid: number }[]>`select pg_backend_pid() pid`
          resolve(own?.pid ?? 0)
          if ((await released) === 'rollback') throw new RolledBack()
        })
      } catch (error) {
        if (!(error instanceof RolledBack)) throw error
      } finally {
        await sql.end({ timeout: 1 })
      }
    }
    transaction = stayOpen()
    // This reports errors from before anything was held. Later ones go to the caller that ends the transaction.
    transaction.catch(reject)
  })
  const end = async (how: 'commit' | 'rollback'): Promise<void> => {
    release(how)
    await transaction
  }
  return {
    async waitedFor() {
      await until('somebody waits for what is held', async () => {
        // The statement shared by all meetings gives up on a locked row immediately, and each meeting then
        // retries alone. A test that continued on seeing it would find nobody waiting, so it counts only if
        // it stays blocked.
        const waiting = await administrator(url)`
          select from pg_locks join pg_stat_activity using (pid)
          where not granted and ${pid}::int = any(pg_blocking_pids(pid)) and state = 'active'
            and (query not like '%set_config(''lock_timeout''%' or locktype = 'relation'
              or waitstart < now() - interval '1 second')`
        return waiting.length > 0
      })
    },
    async cutWaiting() {
      await until('who waits for what is held is cut off', async () => {
        const ended = await administrator(url)`
          select pg_terminate_backend(pid) from pg_locks where not granted and ${pid}::int = any(pg_blocking_pids(pid))`
        return ended.length > 0
      })
    },
    commit: () => end('commit'),
    rollback: () => end('rollback'),
  }
}

class RolledBack extends Error {}
