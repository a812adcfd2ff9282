import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { chown, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import postgres from 'postgres'
import { freePort } from './port.ts'
import { type Account, exists, run, serverAccount, socketFolder, usableFolder } from './postgres-account.ts'
import { type Binaries, findBinaries } from './postgres-binaries.ts'
import { tether } from '../src/edge/tether.ts'

/** One PostgreSQL server process on a data folder of its own. */
export interface Postgres {
  /** A connection URL over TCP, password included. */
  url(database: string): string
  /** The URL for the Unix socket, which needs no password. */
  socketUrl(database: string): string
  readonly port: number
  /** The actual data folder: the requested one, or a fallback if that is unusable. */
  readonly folder: string
  readonly socketDir: string
  readonly logFile: string
  /** Starts the stopped server on the same port and data. */
  start(): Promise<void>
  /** `fast` ends sessions and writes everything; `immediate` is a crash, from which the next start recovers. */
  stop(mode: 'fast' | 'immediate'): Promise<void>
  /** Runs SQL text of any number of statements. */
  exec(database: string, text: string): Promise<void>
  /** Sends a signal to the server's first process. */
  signal(name: NodeJS.Signals): void
  /** Halts every process of the server while connections stay up: what a hung database looks like. */
  freeze(): Promise<void>
  thaw(): void
  /** Stops the server and removes its data, log and socket. */
  remove(): Promise<void>
}

export interface PostgresOptions {
  /** The folder for data, log and socket. It is created if missing, and kept when the server stops. */
  folder: string
  /** Whether to sync to disk. Without it the server is fast and survives process crashes, but not machine crashes. */
  durable?: boolean
  /** More server settings, as in postgresql.conf. */
  settings?: Record<string, string>
}

/** Thrown when another running process of ours holds the data folder. */
export class FolderInUse extends Error {
  readonly pid: number
  constructor(folder: string, pid: number) {
    super(`${folder} is in use by process ${pid}`)
    this.pid = pid
  }
}

/** Opens the cluster in a folder, creating it if needed, and starts the server, which ends with this process. */
export async function openPostgres(options: PostgresOptions): Promise<Postgres> {
  const account = await serverAccount(join(options.folder, 'data'))
  const folder = await usableFolder(options.folder, account)
  const binaries = await findBinaries(account)
  const data = join(folder, 'data')
  await endFormerServer(folder, data)
  await writeFile(join(folder, 'owner'), String(process.pid))
  if (!(await exists(data))) await initialise(binaries, folder, account)

  const password = await readFile(join(folder, 'password'), 'utf8')
  const socketDir = await socketFolder(folder, account)
  const logFile = join(folder, 'log')
  const settings = {
    listen_addresses: '127.0.0.1',
    unix_socket_directories: socketDir,
    max_connections: '200',
    ...(options.durable === false ? { fsync: 'off', full_page_writes: 'off' } : {}),
    ...options.settings,
  }
  let port = await freePort()
  let child: ChildProcess | undefined
  let frozen: number[] = []

  const url = (database: string) =>
    `postgres://postgres:${password}@127.0.0.1:${port}/${encodeURIComponent(database)}?sslmode=disable`

  async function start(): Promise<void> {
    if (child) return
    await clearStalePid(data)
    const log = openSync(logFile, 'w')
    const args = Object.entries({ ...settings, port }).flatMap(([key, value]) => ['-c', `${key}=${value}`])
    const started = spawn(binaries.postgres, ['-D', data, ...args], {
      stdio: ['ignore', log, log],
      cwd: '/',
      detached: true, // we handle Ctrl-C, and stop the server after its users have exited
      ...account,
    })
    closeSync(log)
    child = started
    started.once('exit', () => (child = undefined))
    tether(started, 'INT')
    started.unref()
    await untilReady(started, data, logFile)
  }

  async function stop(mode: 'fast' | 'immediate'): Promise<void> {
    const stopping = child
    if (!stopping) return
    thaw()
    stopping.ref()
    const exit = once(stopping, 'exit')
    stopping.kill(mode === 'fast' ? 'SIGINT' : 'SIGQUIT')
    // A fast stop waits for its checkpoint, and for sessions that may hang; a killed server recovers too.
    const timer = setTimeout(() => stopping.kill('SIGKILL'), 20_000)
    await exit
    clearTimeout(timer)
  }

  async function exec(database: string, text: string): Promise<void> {
    const sql = postgres(url(database), { max: 1, onnotice: () => {} })
    try {
      await sql.unsafe(text)
    } finally {
      await sql.end({ timeout: 5 })
    }
  }

  async function freeze(): Promise<void> {
    if (!child?.pid) throw new Error('PostgreSQL is not running')
    const sql = postgres(url('postgres'), { max: 1 })
    const backends = await sql<
      { pid: number }[]
    >`select pid from pg_stat_activity where pid <> pg_backend_pid()`
    await sql.end()
    frozen = [child.pid, ...backends.map((backend) => backend.pid)]
    for (const pid of frozen) sendSignal(pid, 'SIGSTOP')
  }

  function thaw(): void {
    for (const pid of frozen) sendSignal(pid, 'SIGCONT')
    frozen = []
  }

  try {
    await start()
  } catch (error) {
    if (!/could not bind|could not create any TCP/.test(String(error))) throw error
    port = await freePort() // the first port was taken between our check and the server's start
    await start()
  }
  return {
    url,
    socketUrl: (database) =>
      `postgres://postgres@/${encodeURIComponent(database)}?host=${encodeURIComponent(socketDir)}&port=${port}`,
    get port() {
      return port
    },
    folder,
    socketDir,
    logFile,
    start,
    stop,
    exec,
    signal: (name) => child?.kill(name),
    freeze,
    thaw,
    async remove() {
      await stop('immediate')
      // An interrupted process may still be writing there.
      for (const path of [options.folder, folder, socketDir])
        await rm(path, { recursive: true, force: true, maxRetries: 10 })
    },
  }
}

/** The process that opened the cluster in this folder; 'gone' if it has ended, undefined if there never was one. */
export async function folderOwner(folder: string): Promise<number | 'gone' | undefined> {
  const pid = Number(await readFile(join(folder, 'owner'), 'utf8').catch(() => '0'))
  if (!(pid > 0)) return undefined
  return isAlive(pid) ? pid : 'gone'
}

async function initialise(binaries: Binaries, folder: string, account: Account | undefined): Promise<void> {
  const passwordFile = join(folder, 'password')
  await writeFile(passwordFile, randomBytes(24).toString('base64url'), { mode: 0o600 })
  if (account) await chown(passwordFile, account.uid, account.gid)
  const half = join(folder, 'data.half') // renamed when complete, so an interrupted start leaves no broken cluster
  await rm(half, { recursive: true, force: true })
  const args = [
    '--username=postgres',
    `--pwfile=${passwordFile}`,
    '--auth-local=trust',
    '--auth-host=scram-sha-256',
    '--encoding=UTF8',
    '--locale=C',
    '--locale-provider=builtin', // the same collation on every system, whatever locales it has
    '--builtin-locale=C.UTF-8',
    '--set=scram_iterations=1', // stretching is for guessable passwords; this one is random, and connecting stays cheap
    '--no-sync',
    '--no-instructions',
  ]
  try {
    await run(binaries.initdb, [...args, `--pgdata=${half}`], { ...account, cwd: '/' })
  } catch (error) {
    const { stdout = '', stderr = '' } = error as { stdout?: string; stderr?: string }
    throw new Error(`initdb failed\n${stdout}${stderr}`.trim(), { cause: error })
  }
  await rename(half, join(folder, 'data'))
}

async function endFormerServer(folder: string, data: string): Promise<void> {
  const pid = await runningServer(data)
  if (pid === undefined) return
  const owner = await folderOwner(folder)
  if (typeof owner === 'number') throw new FolderInUse(folder, owner)
  sendSignal(pid, 'SIGINT')
  for (let tenths = 0; isAlive(pid); tenths++) {
    if (tenths === 100) sendSignal(pid, 'SIGKILL')
    await wait(100)
  }
}

// PostgreSQL mistakes any running process with the pid in this file for itself and refuses to start. After a
// container crashes, the same small pids are reused.
async function clearStalePid(data: string): Promise<void> {
  const pid = await runningServer(data)
  if (pid !== undefined) throw new Error(`another PostgreSQL (process ${pid}) runs on ${data}`)
  await rm(join(data, 'postmaster.pid'), { force: true })
}

async function runningServer(data: string): Promise<number | undefined> {
  const [line] = await pidFile(data)
  const pid = Number(line)
  if (!(pid > 0) || !isAlive(pid)) return undefined
  const command = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(
    async () => (await run('ps', ['-o', 'command=', '-p', String(pid)]).catch(() => ({ stdout: '' }))).stdout,
  )
  return command.includes(data) ? pid : undefined
}

async function pidFile(data: string): Promise<string[]> {
  return (await readFile(join(data, 'postmaster.pid'), 'utf8').catch(() => '')).split('\n')
}

async function untilReady(child: ChildProcess, data: string, logFile: string): Promise<void> {
  let failure: Error | undefined
  child.once('error', (error) => (failure = error))
  for (let deadline = Date.now() + 60_000; Date.now() < deadline; await wait(20)) {
    if (failure) throw failure
    if (child.exitCode !== null || child.signalCode !== null) break
    const lines = await pidFile(data)
    if (Number(lines[0]) === child.pid && lines[7]?.trim() === 'ready') return
  }
  child.kill('SIGQUIT')
  const log = await readFile(logFile, 'utf8').catch(() => '')
  throw new Error(
    `PostgreSQL did not start; the end of ${logFile}:\n${log.split('\n').slice(-12).join('\n')}`,
  )
}

function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
  } catch {
    // it has already exited
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}
