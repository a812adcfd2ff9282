import { realpath } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as wait } from 'node:timers/promises'
import type { Sql } from 'postgres'
import type { Log } from '../../edge/log/log.ts'
import { sendSignal } from '../../edge/process/processes.ts'
import { tetherProcess } from '../../edge/process/tether.ts'
import { codeOf, describeError, openPool } from '../pool.ts'
import { lockSpace, SetupError } from '../schema.ts'
import { exists, serverAccount } from './account.ts'
import { databaseName, linkSocket, localOptions } from './address.ts'
import type { Machine } from './binaries.ts'
import {
  createData,
  DataHeld,
  findCluster,
  isServer,
  launch,
  runningServer,
  signalsDenied,
} from './cluster.ts'
import { repairCopy } from './repair.ts'

/** Advisory locks in the database `postgres`: every user shares the first, and one at most has the second. */
const locks = { user: 0, alone: 1 } as const

const settings = {
  listen_addresses: '',
  port: '5432',
  // Large papers would fill the usual 128 MB. The kernel's cache serves as well, and is given back when memory is short.
  shared_buffers: '32MB',
  // logind removes a user's shared memory when they log out.
  dynamic_shared_memory_type: 'mmap',
  // Statements and their details hold members' keys.
  log_error_verbosity: 'terse',
  log_min_error_statement: 'panic',
  log_checkpoints: 'off',
  // A recycled segment keeps what a count has deleted.
  wal_recycle: 'off',
} as const

/** How long to wait for a server that another process starts or stops, or for the remains of a killed one. */
const patienceMs = 60_000
const checkMs = 1000
/** A stop writes a checkpoint. A server that is killed instead recovers at its next start. */
const stopMs = 8000

/** Another process has the folder for itself. */
export class FolderInUse extends SetupError {}

export type LocalOptions = Readonly<{
  machine: Machine
  /** Whether to refuse if another process asks for the same, as servers do. Commands may run beside it. */
  alone: boolean
  log: Log
}>

/**
 * One process's use of the PostgreSQL in a folder. The first user starts it and the last one stops it. They count each
 * other by locks in PostgreSQL itself, which end with their holders however those end.
 */
export class LocalPostgres {
  readonly #folder: string
  readonly #options: LocalOptions
  /** The session that holds the locks; null while there is none. */
  #session: Sql | null = null
  /** The process of PostgreSQL, and its folder then: that may be moved. */
  #server: { pid: number; folder: string } | null = null
  #leaving: Promise<boolean> | null = null
  /** Each keeps PostgreSQL from being stopped when this process ends. */
  #release = { started: (): void => undefined, joined: (): void => undefined }
  readonly #closing = new AbortController()
  #watching: Promise<void> = Promise.resolve()

  private constructor(folder: string, options: LocalOptions) {
    this.#folder = folder
    this.#options = options
  }

  /** Resolves once PostgreSQL runs in `folder`, an absolute path, and has Plenum's database. Throws `SetupError`. */
  static async open(folder: string, options: LocalOptions): Promise<LocalPostgres> {
    await serverAccount(folder)
    const local = new LocalPostgres(folder, options)
    await local.#join()
    return local
  }

  /** Starts PostgreSQL again whenever it has ended. `onLost` is called if another process took the folder meanwhile. */
  watch(onLost: (error: Error) => void): void {
    const { signal } = this.#closing
    const { log } = this.#options
    this.#watching = (async () => {
      let told = ''
      while (await wait(checkMs, true, { signal }).catch(() => false)) {
        try {
          // Joining would make a new, empty one there.
          if (!(await exists(join(this.#folder, 'data'))))
            throw new SetupError(
              `${this.#folder} has been moved or removed: move it back, or restart Plenum on its new place`,
            )
          await linkSocket(this.#folder)
          if (this.#session) {
            told = ''
            continue
          }
          if (told === '') log({ level: 'warn', event: 'postgresLost', reason: (told = 'it has ended') })
          await this.#join()
          told = ''
        } catch (error) {
          if (error instanceof FolderInUse) return onLost(error)
          const reason = describeError(error)
          if (reason !== told && !signal.aborted) log({ level: 'warn', event: 'postgresLost', reason })
          told = reason
        }
      }
    })()
  }

  /** The first half of `close`. Resolves to whether this is the last user; if so, new ones wait until it has closed. */
  leave(): Promise<boolean> {
    return (this.#leaving ??= (async () => {
      this.#closing.abort()
      await Promise.race([this.#watching, wait(stopMs, undefined, { ref: false })])
      const sql = this.#session
      if (!sql) return false
      // In two steps: of two that leave together, at least one finds the other's lock gone.
      const last = await sql`select pg_advisory_unlock_shared(${lockSpace}, ${locks.user})`
        .then(() => sql`select where pg_try_advisory_lock(${lockSpace}, ${locks.user})`)
        .catch(() => [])
      return last.length > 0
    })())
  }

  /** Leaves PostgreSQL to its other users, or stops it if there are none. Throws `SetupError` if it does not stop. */
  async close(): Promise<void> {
    const server = (await this.leave()) ? this.#server : null
    const sql = this.#session
    if (!sql) return
    for (const release of Object.values(this.#release)) release()
    try {
      if (server) await stopServer(server.pid, server.folder)
    } finally {
      await sql.end({ timeout: 1 })
    }
  }

  async #join(): Promise<void> {
    const { machine, log } = this.#options
    for (const end = performance.now() + patienceMs; !this.#closing.signal.aborted; await wait(50)) {
      const isLate = performance.now() > end
      await linkSocket(this.#folder)
      try {
        return await this.#enter()
      } catch (error) {
        if (error instanceof FolderInUse) throw error
        if (
          !/^(ENOENT|ECONNREFUSED|ECONNRESET|EPIPE|CONNECTION_\w+|57P0\d)$/.test(codeOf(error) ?? '') ||
          isLate
        )
          throw new SetupError(`the PostgreSQL in ${this.#folder} cannot be used: ${describeError(error)}`)
      }
      if ((await runningServer(await realpath(this.#folder).catch(() => this.#folder))) !== null) continue
      const cluster = await findCluster(this.#folder, machine)
      await repairCopy(cluster.folder, cluster.account)
      await createData(cluster)
      try {
        this.#release.started = (await launch(cluster, settings)).release
      } catch (error) {
        if (!(error instanceof DataHeld) || performance.now() + 2 * checkMs > end) throw error
        await wait(checkMs / 4)
        continue
      }
      const { version, postgres: program, packaged } = cluster.binaries
      log({ level: 'info', event: 'postgresStarted', version, program })
      if (packaged)
        log({
          level: 'warn',
          event: 'postgresFromNpm',
          reason: `this machine has no suitable PostgreSQL, so npm's copy runs: a third party's beta build, which the system does not update. It is for trying Plenum. For real data, install PostgreSQL (sudo apt install postgresql), stop Plenum, and run "plenum rebuild" with the same -data`,
        })
    }
  }

  async #enter(): Promise<void> {
    const options = localOptions(this.#folder, 'postgres')
    let hasEnded = false
    const sql: Sql = openPool(
      { ...options, applicationName: `process ${process.pid}` },
      {
        max: 1,
        timezone: null,
        statementTimeoutMs: 0,
        onConnection: (change) => {
          hasEnded ||= change < 0
          if (!hasEnded || this.#session !== sql) return
          this.#session = null
          this.#release.joined()
          void sql.end({ timeout: 0 })
        },
      },
    )
    try {
      await sql`select pg_advisory_lock_shared(${lockSpace}, ${locks.user})`
      if (this.#options.alone) await this.#keepOthersOut(sql)
      await createDatabase(sql)
      const folder = await realpath(this.#folder)
      const pid = await runningServer(folder)
      if (hasEnded) throw Object.assign(new Error('the connection has ended'), { code: 'ECONNRESET' })
      this.#server = pid === null ? null : { pid, folder }
      if (pid !== null && this.#options.alone) this.#release.joined = tetherProcess(pid, 'INT')
      this.#session = sql
    } catch (error) {
      // It is the other process's PostgreSQL, even if this one started it.
      if (error instanceof FolderInUse) this.#release.started()
      await sql.end({ timeout: 0 })
      throw error
    }
  }

  async #keepOthersOut(sql: Sql): Promise<void> {
    if ((await sql`select where pg_try_advisory_lock(${lockSpace}, ${locks.alone})`).length > 0) return
    const [holder] = await sql<{ name: string }[]>`
      select application_name as name from pg_locks join pg_stat_activity using (pid)
      where locktype = 'advisory' and datname = 'postgres' and classid = ${lockSpace} and objid = ${locks.alone}`
    throw new FolderInUse(
      `this folder is in use by another Plenum (${holder?.name ?? 'just ended'}): stop that first`,
    )
  }
}

async function stopServer(pid: number, folder: string): Promise<void> {
  for (const signal of ['SIGINT', 'SIGKILL'] as const) {
    if (sendSignal(pid, signal) === 'denied')
      throw new SetupError(`PostgreSQL (process ${pid}) cannot be stopped: ${signalsDenied}`)
    for (const end = performance.now() + stopMs; performance.now() < end; await wait(20))
      if (!(await isServer(pid, folder))) return
  }
  throw new SetupError(`PostgreSQL (process ${pid}) has not ended, although it was killed: check the disk`)
}

async function createDatabase(sql: Sql): Promise<void> {
  if ((await sql`select from pg_database where datname = ${databaseName}`).length > 0) return
  await sql`create database ${sql(databaseName)}`.catch((error: unknown) => {
    // Another process was faster.
    if (!['42P04', '23505'].includes(codeOf(error) ?? '')) throw error
  })
}
