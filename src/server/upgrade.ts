import type { Sql } from 'postgres'
import type { DatabaseOptions } from '../db/conninfo.ts'
import { takeLeaseAlone } from '../db/lease.ts'
import { codeOf, openPool, statementTimeoutMs } from '../db/pool.ts'
import { lacksMigrations, lockSpace, locks, migrate, type Migrations, SetupError } from '../db/schema.ts'
import { doors } from '../doors.ts'
import type { Log } from '../edge/log/log.ts'
import { logSiteReaders } from './dump-rights.ts'

type Options = Readonly<{ database: DatabaseOptions | null; timezone: string | null }>

/** What the caller of `migrateDoors` adds to an upgrade. */
export type UpgradeDeps = Readonly<{
  log?: Log
  /** Makes the upgrade's backup. */
  backUp?: () => Promise<void>
  /** Called between attempts while an older version serves. Without it, the upgrade is refused. */
  waitForOlder?: () => Promise<void>
}>

const progressMs = 5000

export const doorMigrations = (): Migrations[] => doors.map(({ schema }) => schema.migrations)

/** Whether schema plenum is there, and `migrateDoors` would change it. */
export async function isBehind(sql: Sql): Promise<boolean> {
  return await lacksMigrations(sql, doorMigrations())
}

/**
 * Brings schema plenum up to date, for all doors, and returns the number of steps applied. Tables that exist are changed only
 * while no other server runs, so no migration has to suit two versions. Throws `SetupError`.
 */
export async function migrateDoors(sql: Sql, options: Options, deps: UpgradeDeps = {}): Promise<number> {
  const { log = () => undefined } = deps
  const isUpgrade = await isBehind(sql).catch((error: unknown) => {
    // `migrate` explains which right is missing.
    if (codeOf(error) === '42501') return false
    throw error
  })
  const { database, timezone } = options
  const steps =
    isUpgrade && database
      ? await upgrade(database, timezone, { ...deps, log })
      : await migrate(sql, doorMigrations())
  if (steps > 0) await logSiteReaders(sql, log)
  return steps
}

/** An upgrade takes as long as the data needs, so it gets a connection without a time limit, and logs its progress. */
async function upgrade(
  database: DatabaseOptions,
  timezone: string | null,
  { log, backUp, waitForOlder = refuse }: UpgradeDeps & { log: Log },
): Promise<number> {
  const session = openPool(database, { timezone, max: 1, statementTimeoutMs: 0 })
  let began = performance.now()
  let reason: string | null = null
  const report = (): void => {
    const seconds = Math.floor((performance.now() - began) / 1000)
    if (reason !== null) log({ level: 'info', event: 'migrating', reason, seconds })
  }

  /** Resolves to true with the lease, or to false if another process has made the upgrade. */
  async function takeTurn(): Promise<boolean> {
    for (;;) {
      // Those who upgrade take turns, so that none takes another for an older server.
      reason = 'waiting for another process that upgrades the tables'
      await session`select pg_advisory_lock(${lockSpace}, ${locks.upgrade})`
      reason = null
      if (!(await isBehind(session))) return false
      if (await takeLeaseAlone(session)) return true
      await session`select pg_advisory_unlock_all()`
      await waitForOlder()
      began = performance.now()
    }
  }

  const timer = setInterval(report, progressMs)
  try {
    if (!(await takeTurn())) return 0
    await backUp?.()
    // If the connection has been lost during the backup, so has the lease.
    if (!(await takeTurn())) return 0
    const steps = await migrate(session, doorMigrations(), {
      maxWaitMs: statementTimeoutMs(database),
      onStep(step, steps) {
        reason = `upgrading the tables: step ${step} of ${steps}`
        if (step === 1) report()
      },
    })
    // PostgreSQL ends a closed session a moment later, and this server asks for the lease at once.
    await session`select pg_advisory_unlock_all()`
    return steps
  } finally {
    clearInterval(timer)
    await session.end({ timeout: 1 })
  }
}

function refuse(): never {
  throw new SetupError(
    'the tables need an upgrade, and an older Plenum still runs on this database: stop it first, and its standbys and other nodes too',
  )
}
