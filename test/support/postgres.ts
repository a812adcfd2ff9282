import type { ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { chown, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import postgres from 'postgres'
import { freePort } from '../../demo/port.ts'
import { exists } from '../../src/db/local/account.ts'
import { linkSocket, socketFolder } from '../../src/db/local/address.ts'
import { findBinaries, type Machine, programFolders } from '../../src/db/local/binaries.ts'
import { type Cluster, createData, findCluster, launch } from '../../src/db/local/cluster.ts'
import { isAlive, sendSignal } from '../../src/edge/process/processes.ts'

/** The version of npm's copy, which every machine has. */
const major = 18

const machine = async (): Promise<Machine> => ({
  folders: await programFolders(process.env['PATH'] ?? ''),
  program: join(process.cwd(), 'package.json'),
})

/**
 * The machine's pg_dump, and the version of the server that it belongs to: it refuses newer ones. That of the tests'
 * own version is preferred. npm's copy has none.
 */
export async function findPgDump(): Promise<{ program: string; major: number; suitsTests: boolean } | null> {
  const { folders } = await machine()
  const found = []
  // A folder on the PATH may have links to the server alone, so every folder is asked.
  for (const folder of folders) {
    const program = join(folder, 'pg_dump')
    const server = await findBinaries({ folders: [folder], program: '/' }, null).catch(() => null)
    if (server && (await exists(program)))
      found.push({ program, major: server.major, suitsTests: server.major === major })
  }
  return found.find(({ suitsTests }) => suitsTests) ?? found[0] ?? null
}

/** One PostgreSQL server process on a data folder of its own. */
export interface Postgres {
  /** A connection URL over TCP, password included. */
  url(database: string): string
  /** The URL for the Unix socket, which needs no password. */
  socketUrl(database: string): string
  readonly port: number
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
  /** Another version than that of the tests, which the machine must have. */
  major?: number
  /** More server settings, as in postgresql.conf. */
  settings?: Record<string, string>
}

/** Opens the cluster in a folder, creating it if needed, and starts the server, which ends with this process. */
export async function openPostgres(options: PostgresOptions): Promise<Postgres> {
  const cluster = await findCluster(options.folder, await machine(), options.major ?? major)
  const { folder } = cluster
  await writeFile(join(folder, 'owner'), String(process.pid))
  if (!(await exists(join(folder, 'data')))) await initialise(cluster)

  const password = await readFile(join(folder, 'password'), 'utf8')
  await linkSocket(folder)
  const socketDir = socketFolder(folder)
  const logFile = join(folder, 'log')
  const settings = {
    listen_addresses: '127.0.0.1',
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
    child = (await launch(cluster, { ...settings, port: String(port) })).child
    child.once('exit', () => (child = undefined))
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
      for (const path of [folder, socketDir]) await rm(path, { recursive: true, force: true, maxRetries: 10 })
    },
  }
}

/** The process that opened the cluster in this folder; 'gone' if it has ended, undefined if there never was one. */
export async function folderOwner(folder: string): Promise<number | 'gone' | undefined> {
  const pid = Number(await readFile(join(folder, 'owner'), 'utf8').catch(() => '0'))
  if (!(pid > 0)) return undefined
  return isAlive(pid) ? pid : 'gone'
}

async function initialise(cluster: Cluster): Promise<void> {
  const { folder, inside, account } = cluster
  await writeFile(join(folder, 'password'), randomBytes(24).toString('base64url'), { mode: 0o600 })
  if (account) await chown(join(folder, 'password'), account.uid, account.gid)
  await createData(cluster, [
    `--pwfile=${join(inside, 'password')}`,
    '--auth-host=scram-sha-256',
    // Stretching is for guessable passwords. This one is random, and connecting stays cheap.
    ...(cluster.binaries.major >= 16 ? ['--set=scram_iterations=1'] : []),
    '--no-sync',
  ])
}
