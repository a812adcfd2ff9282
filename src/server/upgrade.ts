import type { Sql } from 'postgres'
import type { DatabaseOptions } from '../db/conninfo.ts'
import { codeOf, openPool, statementTimeoutMs } from '../db/pool.ts'
import { lacksMigrations, migrate, type Migrations } from '../db/schema.ts'
import { doors } from '../doors.ts'
import type { Log } from '../edge/log/log.ts'
import { logSiteReaders } from './dump-rights.ts'

type Options = Readonly<{ database: DatabaseOptions | null; timezone: string | null }>

const progressMs = 5000

const doorMigrations = (): Migrations[] => doors.map(({ schema }) => schema.migrations)

/** Whether schema plenum is there, and `migrateDoors` would change it. */
export async function isBehind(sql: Sql): Promise<boolean> {
  return await lacksMigrations(sql, doorMigrations())
}

/**
 * Brings schema plenum up to date, for all doors, and returns the number of steps applied. An upgrade takes as long as the
 * data needs, so it gets a connection without a time limit, and logs its progress. Throws `SetupError`.
 */
export async function migrateDoors(sql: Sql, options: Options, log: Log = () => undefined): Promise<number> {
  const steps = await applySteps(sql, options, log)
  if (steps > 0) await logSiteReaders(sql, log)
  return steps
}

async function applySteps(sql: Sql, { database, timezone }: Options, log: Log): Promise<number> {
  const isUpgrade = await isBehind(sql).catch((error: unknown) => {
    // `migrate` explains which right is missing.
    if (codeOf(error) === '42501') return false
    throw error
  })
  if (!isUpgrade || !database) return await migrate(sql, doorMigrations())

  const began = performance.now()
  let reason = 'waiting for another process that upgrades the tables'
  const report = (): void =>
    log({
      level: 'info',
      event: 'migrating',
      reason,
      seconds: Math.floor((performance.now() - began) / 1000),
    })
  const unlimited = openPool(database, { timezone, max: 1, statementTimeoutMs: 0 })
  const timer = setInterval(report, progressMs)
  try {
    return await migrate(unlimited, doorMigrations(), {
      maxWaitMs: statementTimeoutMs(database),
      onStep(step, steps) {
        reason = `upgrading the tables: step ${step} of ${steps}`
        if (step === 1) report()
      },
    })
  } finally {
    clearInterval(timer)
    await unlimited.end({ timeout: 1 })
  }
}
