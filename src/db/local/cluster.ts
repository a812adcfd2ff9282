/** Makes and starts a PostgreSQL in a folder, which holds `data`, `log` and `socket`. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { lchown, mkdir, readdir, readFile, realpath, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as wait } from 'node:timers/promises'
import { isAlive, sendSignal } from '../../edge/process/processes.ts'
import { syncFolder } from '../../edge/files/write-file.ts'
import { tether } from '../../edge/process/tether.ts'
import { SetupError } from '../schema.ts'
import { type Account, exists, outputOf, plainEnv, serverAccount } from './account.ts'
import { type Binaries, findBinaries, type Machine } from './binaries.ts'

export type Cluster = Readonly<{
  folder: string
  /** The folder's path for the server's programs. */
  inside: string
  account: Account | undefined
  binaries: Binaries
}>

/** On Linux an open descriptor leads into a folder whose parents, such as root's home, are closed to the account. */
const byDescriptor = '/proc/self/fd/3'

/** The server did not start because another one, or what is left of it, holds the data. */
export class DataHeld extends SetupError {}

/** The version of PostgreSQL that made the data; null if there is no data. */
export async function majorOf(folder: string): Promise<number | null> {
  return await readFile(join(folder, 'data', 'PG_VERSION'), 'utf8').then(Number, () => null)
}

/** Makes the folder if it is missing, and finds the account and the programs for it. Throws `SetupError`. */
export async function findCluster(path: string, machine: Machine, newMajor?: number): Promise<Cluster> {
  const account = await serverAccount(path)
  const binaries = await findBinaries(machine, (await majorOf(path)) ?? newMajor ?? null, account)
  await mkdir(join(path, 'socket'), { recursive: true, mode: 0o700 })
  const folder = await realpath(path)
  if (!account) return { folder, inside: folder, account, binaries }
  for (const own of [folder, join(folder, 'socket'), join(folder, 'log')])
    if (await exists(own)) await lchown(own, account.uid, account.gid)
  if ((await outputOf('/bin/sh', ['-c', 'cd "$0"', folder], account)) !== null)
    return { folder, inside: folder, account, binaries }
  if (process.platform === 'linux') return { folder, inside: byDescriptor, account, binaries }
  throw new SetupError(
    `PostgreSQL does not run as root, and no other user can enter ${folder}: run this as another user`,
  )
}

/** Runs a program as the cluster's account, which also opens the log: root must not write where that account can lay links. */
function spawnIn({ folder, inside, account }: Cluster, command: string[], detached: boolean): ChildProcess {
  const descriptor = inside === byDescriptor ? openSync(folder, 'r') : null
  const script = `umask 077; exec ${descriptor === null ? '' : '3<&0 '}</dev/null; exec "$@" >>"$0/log" 2>&1`
  try {
    return spawn('/bin/sh', ['-c', script, inside, ...command], {
      stdio: [descriptor ?? 'ignore', 'ignore', 'ignore'],
      cwd: '/',
      // Without TZ, initdb finds the system's zone. The runtime's name for it may be an old one that the system lacks.
      env: { ...plainEnv, TZ: process.env['TZ'] },
      detached,
      ...account,
    })
  } finally {
    if (descriptor !== null) closeSync(descriptor)
  }
}

/** Creates the data unless it exists. It gets its name when it is complete, so an interrupted start leaves none. */
export async function createData(cluster: Cluster, more: readonly string[] = []): Promise<void> {
  const { folder, inside, binaries } = cluster
  for (const name of await readdir(folder)) {
    const pid = Number(/^data\.half-(\d+)$/.exec(name)?.[1])
    if (pid === process.pid || (pid > 0 && !isAlive(pid)))
      await rm(join(folder, name), { recursive: true, force: true }).catch(() => undefined)
  }
  const data = join(folder, 'data')
  if (await exists(data)) return
  const half = `data.half-${process.pid}`
  const args = [
    ...['--username=postgres', '--auth-local=trust', '--auth-host=reject', '--no-instructions'],
    // The same order of texts on every system, whatever locales it has.
    ...['--encoding=UTF8', '--locale=C', '--data-checksums'],
    ...(binaries.major >= 17 ? ['--locale-provider=builtin', '--builtin-locale=C.UTF-8'] : []),
  ]
  const news = await followLog(folder)
  const child = spawnIn(cluster, [binaries.initdb, ...args, ...more, `--pgdata=${join(inside, half)}`], false)
  const [code] = (await once(child, 'exit')) as [number | null]
  if (code !== 0) throw new SetupError(`PostgreSQL could not make its data; ${await news()}`)
  try {
    await rename(join(folder, half), data)
    await syncFolder(folder)
  } catch (error) {
    // Another process was faster.
    if (!(await exists(data))) throw error
    await rm(join(folder, half), { recursive: true, force: true })
  }
}

/**
 * Starts the server and resolves when it is ready. It stops when this process ends, unless `release` was called.
 *
 * @throws SetupError with the end of its log
 */
export async function launch(
  cluster: Cluster,
  settings: Readonly<Record<string, string>>,
): Promise<{ child: ChildProcess; release: () => void }> {
  const { folder, inside, binaries } = cluster
  await clearStaleLocks(folder)
  // The socket's folder is relative to the data, so that its path is short. `plenum.folder` marks the process.
  const all = { unix_socket_directories: '../socket', 'plenum.folder': folder, ...settings }
  const args = Object.entries(all).flatMap(([name, value]) => ['-c', `${name}=${value}`])
  const news = await followLog(folder)
  // Detached, because Ctrl-C must not stop it before its users.
  const child = spawnIn(cluster, [binaries.postgres, '-D', join(inside, 'data'), ...args], true)
  await once(child, 'spawn')
  const release = tether(child, 'INT')
  child.unref()
  // Recovery takes as long as it takes.
  for (; child.exitCode === null && child.signalCode === null; await wait(20)) {
    const lines = await pidFile(folder)
    if (Number(lines[0]) === child.pid && lines[7]?.trim() === 'ready') return { child, release }
  }
  const said = await news()
  const isHeld =
    child.signalCode !== null || /lock file .* (already exists|is empty)|is still in use/.test(said)
  throw new (isHeld ? DataHeld : SetupError)(`PostgreSQL did not start; ${said}`)
}

/** Returns a function that tells the end of what has been logged since. */
async function followLog(folder: string): Promise<() => Promise<string>> {
  const path = join(folder, 'log')
  const read = (): Promise<string> => readFile(path, 'utf8').catch(() => '')
  const { length } = await read()
  return async () => {
    const news = (await read()).slice(length).trim().split('\n').slice(-8).join('\n')
    return news
      ? `the end of ${path}:\n${news}`
      : `it wrote nothing to ${path}: is the disk full, or the file another user's?`
  }
}

// PostgreSQL mistakes any living process with the pid in these files for itself, and refuses to start. After a
// machine or a container restarts, the same small pids are used again. Files that name a dead one it replaces itself.
async function clearStaleLocks(folder: string): Promise<void> {
  const sockets = (await readdir(join(folder, 'socket'))).filter((name) => name.endsWith('.lock'))
  for (const path of [
    join(folder, 'data', 'postmaster.pid'),
    ...sockets.map((name) => join(folder, 'socket', name)),
  ]) {
    const pid = Number.parseInt(await readFile(path, 'utf8').catch(() => ''), 10)
    if (pid > 0 && isAlive(pid) && !(await isServer(pid, folder))) await rm(path, { force: true })
  }
}

/** The process of the server that runs on this folder; null if there is none. */
export async function runningServer(folder: string): Promise<number | null> {
  const pid = Number((await pidFile(folder))[0])
  return pid > 0 && (await isServer(pid, folder)) ? pid : null
}

/** Whether this folder has data, and no server runs on it. */
export async function hasStopped(folder: string): Promise<boolean> {
  return (await exists(join(folder, 'data'))) && (await runningServer(folder)) === null
}

/** Whether the process that a lock file in `folder` names is its server, and not that of a folder of which this is a copy. */
export async function isServer(pid: number, folder: string): Promise<boolean> {
  const command = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() =>
    isAlive(pid) ? outputOf('ps', ['-ww', '-o', 'command=', '-p', String(pid)]) : null,
  )
  const [, startedOn] = /plenum\.folder=(.*?) -c [a-z_]+=/s.exec(command?.replaceAll('\0', ' ') ?? '') ?? []
  if (startedOn === undefined || startedOn === folder) return startedOn === folder
  // If its lock file is no longer where it began, the folder has been moved.
  return await readFile(join(startedOn, 'data', 'postmaster.pid'), 'utf8').then(
    (text) => Number.parseInt(text, 10) !== pid,
    (error: NodeJS.ErrnoException) => error.code === 'ENOENT',
  )
}

export const signalsDenied =
  'this system denies signals to PostgreSQL; in a container under AppArmor, take no-new-privileges out'

/** Why the server on this folder cannot do its work, although it may answer; null if nothing is known against it. */
export async function hostFault(folder: string): Promise<string | null> {
  const pid = Number((await pidFile(folder))[0])
  if (pid > 0 && sendSignal(pid, 0) === 'denied') return signalsDenied
  // The file has the program's path, and then its arguments in quotes.
  const [program] = (await readFile(join(folder, 'data', 'postmaster.opts'), 'utf8').catch(() => '')).split(
    ' "',
  )
  return program && !(await exists(program))
    ? `the PostgreSQL that is running has been removed from this machine (${program}): restart Plenum`
    : null
}

async function pidFile(folder: string): Promise<string[]> {
  return (await readFile(join(folder, 'data', 'postmaster.pid'), 'utf8').catch(() => '')).split('\n')
}
