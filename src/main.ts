import { setMaxListeners } from 'node:events'
import { fstatSync, realpathSync } from 'node:fs'
import { homedir, userInfo } from 'node:os'
import process from 'node:process'
import { isatty } from 'node:tty'
import type { AutoBackups } from './server/auto-backups.ts'
import { runHealth } from './server/health.ts'
import { type Config, type Invocation, parsePlainInvocation } from './server/settings/config.ts'
import { UsageError } from './config/flag.ts'
import type { Settings } from './server/settings/settings.ts'
import type { DataFolder } from './server/data-folder.ts'
import { cannotRead } from './edge/network/place.ts'
import type { Host } from './db/conninfo.ts'
import { describeError } from './db/pool.ts'
import { SetupError } from './db/schema.ts'
import { type Brand, BrandError, readBrand } from './edge/branding/brand.ts'
import { choosePort, describeAddress } from './edge/network/listen.ts'
import type { ServerEntry } from './edge/log/events.ts'
import { createLog, type Log, type LogEntry, type LogFormat, stackOf } from './edge/log/log.ts'
import { LogSink, print } from './edge/log/log-sink.ts'
import { PassedSocketError, type PassedSockets, takePassedSockets } from './edge/network/passed-sockets.ts'
import { mayRunPrograms } from './edge/process/processes.ts'
import { readBytes, readSetting as readFile, whyUnreadable } from './edge/files/read-file.ts'
import { Supervisor, type SupervisorOptions } from './edge/process/supervisor.ts'
import { leaveLostTerminals, terminals } from './edge/process/terminal.ts'
import { type Certificate, CertificateError, readCertificate } from './edge/network/tls.ts'
import { createReload } from './server/reload.ts'
import type { Files, Outcome } from './hub/door.ts'
import type { UpgradeDeps } from './server/upgrade.ts'
import type { RunningNode } from './server/node.ts'
import { failureOf, type Result, resultOf, runOneShot, usageStatus } from './server/one-shot.ts'
import { Signals } from './server/signals.ts'

/** Set by the build. */
declare const PLENUM_VERSION: string
declare const PLENUM_COMMIT_NOTE: string

const stdinFd = 0
const stdoutFd = 1
const stderrFd = 2
/** How long the last log entries may wait for their reader at exit. */
const flushMs = 500

const sayCannotRead = (path: string): string => cannotRead(path, { whyUnreadable })

function supervisorOptions(): SupervisorOptions {
  const { NOTIFY_SOCKET, WATCHDOG_USEC, WATCHDOG_PID } = process.env
  const forUs = WATCHDOG_PID === undefined || WATCHDOG_PID === String(process.pid)
  const watchdogMs = Number(WATCHDOG_USEC) / 1000
  return { socket: NOTIFY_SOCKET || null, watchdogMs: forUs && watchdogMs > 0 ? watchdogMs : null }
}

function runtimeName(): string {
  const { deno, node } = process.versions as { deno?: string; node: string }
  return deno ? `deno ${deno}` : `node ${node}`
}

/**
 * Picks the log format for stderr's destination. JOURNAL_STREAM identifies journald's stream
 * (systemd.exec(5)).
 */
function suitingFormat(): LogFormat {
  if (isatty(stderrFd)) return 'plain'
  return isJournal(stderrFd) ? 'journal' : 'json'
}

function isJournal(descriptor: number): boolean {
  const { dev, ino } = fstatSync(descriptor)
  return process.env['JOURNAL_STREAM'] === `${dev}:${ino}`
}

/**
 * Prints a fatal error, at error priority in the journal. Keep it short: "systemctl status" shows only ten
 * lines.
 */
function complain(text: string): void {
  const lines = `plenum: ${text}`.split('\n')
  const priority = suitingFormat() === 'journal' ? '<3>' : ''
  print(stderrFd, lines.map((line) => `${priority}${line}\n`).join(''))
}

function fail(error: unknown): never {
  show(failureOf(error))
  process.exit(1)
}

async function serve(
  config: Config,
  settings: Settings,
  { certificate, brand, passed, folder }: Prepared,
): Promise<void> {
  let tell: Log<LogEntry> = () => undefined
  const sink = new LogSink(stderrFd, (gap) => tell({ level: 'warn', event: 'logIncomplete', ...gap }))
  const write = createLog((line) => sink.write(line), {
    format: config.logFormat === 'auto' ? suitingFormat() : config.logFormat,
    minLevel: config.logLevel,
    now: () => new Date(),
  })
  const supervisor = new Supervisor(supervisorOptions(), (error) =>
    write({ level: 'warn', event: 'notifyFailed', error: describeError(error) }),
  )
  let report = (): void => undefined
  const log: Log<LogEntry> = (entry) => {
    write(entry)
    // Deferred, because events are logged before the state changes.
    setImmediate(() => report())
  }
  tell = log
  for (const reason of settings.config.doubts ?? []) log({ level: 'warn', event: 'settingDoubtful', reason })
  // Every promise that a client can trigger should have a handler. If one was missed, log it and keep
  // serving.
  process.on('unhandledRejection', (error) => {
    log({ level: 'error', event: 'unexpected', where: 'unhandled rejection', error: stackOf(error) })
  })
  const signals = new Signals()
  logTo(log)
  const backups = folder?.backups ?? (await autoBackups(config, settings))
  const { startNode } = await import('./server/node.ts')
  const running = await startNode(config, {
    version: PLENUM_VERSION,
    runtime: runtimeName(),
    passed,
    certificate,
    brand,
    log,
    backups,
    lostKeys: folder?.lostKeys ?? null,
    logLost: () => sink.lost,
    onFatal: fail,
  })
  tell = running.log
  logTo(running.log)
  if (folder) {
    folder.postgres.watch(fail)
    welcome(folder.link, settings)
  }
  report = () => supervisor.status(running.standing())
  supervisor.ready()
  report()
  signals.handle({
    reload: reloader(settings, running),
    stop(signal) {
      log({ level: 'info', event: 'stopping', signal })
      supervisor.stopping()
      const stopped = running
        .stop()
        .then(async () => {
          await (folder ? folder.close(backups) : backups.atStop())
        })
        .then(() => sink.flushed(flushMs))
      void stopped.then(() => process.exit(0), fail)
    },
  })
}

/** Prints the organiser's link, if this is a folder's first start. The journal and a container's output are logs, and get no secret. */
function welcome(link: string | null, settings: Settings): void {
  if (link === null) return
  const command = `plenum organiser -data ${JSON.stringify(settings.data.value)}`
  say(
    isJournal(stdoutFd) || (process.pid === 1 && !isatty(stdoutFd))
      ? `This command prints the organiser's link: ${command}\n`
      : `\nOpen the organiser's link, and keep it to yourself:\n\n  ${link}\n\nIf it is lost, this prints a new one: ${command}\n\n`,
  )
}

function reloader(settings: Settings, running: RunningNode): () => void {
  return createReload(settings, {
    read() {
      const invocation = parsePlainInvocation(args, process.env, host())
      // This cannot happen: the command line does not change.
      if (invocation?.command !== 'serve') throw new Error('the command line has changed')
      return invocation
    },
    readCertificate: (files) => readCertificate(files, readFile, sayCannotRead),
    readBrand,
    running,
    log: running.log,
  })
}

function show({ status, answer, notes = [], complaint }: Result): void {
  for (const note of notes) print(stderrFd, `${note}\n`)
  if (complaint !== undefined) complain(complaint)
  if (answer !== undefined) say(`${answer}\n`)
  if (status > 0) process.exitCode = status
}

async function finish(outcome: Promise<Outcome<string | null>>): Promise<void> {
  show(resultOf(await outcome))
}

const localFiles: Files = {
  read: (path, maxBytes) => readBytes(path === '-' ? stdinFd : path, maxBytes),
  progress: (text) => {
    if (isatty(stderrFd)) print(stderrFd, `\r\x1b[K${text}`)
  },
}

/** Runs a staged command, which cleans up after itself however it is stopped. */
async function runStaged(
  invocation: Extract<Invocation, { command: 'staged' }>,
  folder: Folder | null,
): Promise<void> {
  const stopped = new AbortController()
  // Every pending wait listens to this signal.
  setMaxListeners(0, stopped.signal)
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => stopped.abort())
  process.on('unhandledRejection', (error) => {
    complain(describeError(error))
    stopped.abort()
  })
  const isDeno = runtimeName().startsWith('deno')
  const program = {
    version: PLENUM_VERSION,
    runtime: runtimeName(),
    file: process.execPath,
    args: [
      ...(isDeno ? ['run', '--quiet', '--no-prompt', '--no-config', '--allow-all'] : process.execArgv),
      process.argv[1] ?? '',
    ],
    env: process.env,
  }
  const { openStage } = await import('./server/stage.ts')
  const stage = openStage(invocation, program, {
    say: (line) => say(`${line}\n`),
    signal: stopped.signal,
  })
  const { command, input } = invocation.staged
  const succeeded = await command.run(stage, input)
  await folder?.close(folder.backups)
  process.exit(succeeded ? process.exitCode : 1)
}

function say(text: string): void {
  const failure = print(stdoutFd, text)
  if (failure === null) return
  complain(`the answer cannot be written: ${failure}`)
  process.exitCode = 1
}

async function run(prepared: Prepared): Promise<void> {
  const { invocation, certificate, brand } = prepared
  if (invocation.command === 'version')
    return say(`plenum ${PLENUM_VERSION} (${runtimeName()})${PLENUM_COMMIT_NOTE}\n`)
  // A container asks every 30 seconds, so this comes before the rest of the program is evaluated.
  if (invocation.command === 'health') return await finish(runHealth(invocation.config))
  const { runCheck, runMigrate } = await import('./server/commands.ts')
  const { runBackup, runRestore } = await import('./server/backup.ts')
  switch (invocation.command) {
    case 'serve':
      return await serve(invocation.config, invocation.settings, prepared)
    case 'migrate':
      return await finish(runMigrate(invocation.config, upgradeBy(invocation)))
    case 'check':
      return await finish(
        runCheck(
          invocation.config,
          {
            certificate,
            brand,
            doubts: invocation.settings.config.doubts ?? [],
            version: PLENUM_VERSION,
          },
          upgradeBy(invocation),
        ),
      )
    case 'backup': {
      const { config, file } = invocation
      if (file === '-' && isatty(stdoutFd))
        throw new SetupError('a backup is not for a terminal: name a FILE')
      const settings = invocation.settings.config.value as string | null
      return await finish(runBackup(config, { file, settings, version: PLENUM_VERSION }))
    }
    case 'restore':
      return await finish(runRestore(invocation.config, invocation))
    case 'rebuild':
      return orUsage(() => {
        throw new UsageError('rebuild takes -data, the folder to move')
      })
    case 'help':
      return say((await import('./server/settings/usage.ts')).usage(invocation.subject))
    case 'local':
      return show(await runOneShot(invocation, localFiles))
    case 'staged':
      return await runStaged(invocation, prepared.folder)
    default:
      return show(await runOneShot(invocation, localFiles, upgradeBy(invocation)))
  }
}

/** The account that runs this process. In a container there may be none: then the settings must name the role. */
function account(): { osUser: string; home: string } {
  return { osUser: attempt(() => userInfo().username) ?? '', home: attempt(homedir) ?? '/' }
}

function attempt<T>(read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    // Deno denied permission. Ignoring that could silently select the wrong database role.
    if (error instanceof Error && error.name === 'NotCapable') throw error
    return null
  }
}

type Prepared = {
  invocation: Invocation
  certificate: Certificate | null
  brand: Brand | null
  passed: PassedSockets
  folder: Folder | null
}

type Folder = DataFolder & {
  backups: AutoBackups
  /** The organiser's link, at the first start. */
  link: string | null
}

/** Entries from before there was a log. */
const early: ServerEntry[] = []
let currentLog: Log = (entry) => void early.push(entry)
const logSoon: Log = (entry) => currentLog(entry)

/** Sends the entries of `logSoon` to `log`, beginning with those from before. */
function logTo(log: Log): void {
  currentLog = log
  for (const entry of early.splice(0)) log(entry)
}

/** A command has no log, so it prints what must not go unsaid. */
const printEntry: Log = (entry) => {
  // A quick upgrade stays silent for scripts.
  if (entry.event === 'migrating' && (entry.seconds >= 5 || isatty(stderrFd)))
    print(stderrFd, `${entry.reason}\n`)
  if (
    'reason' in entry &&
    /^(backupFailed|keyLost|keyRecovered|postgresRebuilt|siteMayRead)$/.test(entry.event)
  )
    complain(entry.reason ?? '')
}

const takeTime = (ms: number): void => new Supervisor(supervisorOptions(), () => undefined).extend(ms)

async function autoBackups(config: Config, settings: Settings): Promise<AutoBackups> {
  const { AutoBackups } = await import('./server/auto-backups.ts')
  const { filesOf } = await import('./server/backup.ts')
  const paths = filesOf(config, settings.config.value as string | null)
  return new AutoBackups(config, { version: PLENUM_VERSION, paths, log: logSoon, takeTime })
}

const upgradeBy = ({ config, settings }: { config: Config; settings: Settings }): UpgradeDeps => ({
  log: logSoon,
  backUp: async () => await (await autoBackups(config, settings)).beforeMigration(),
})

const nameOf = ({ command }: Invocation): string => (typeof command === 'string' ? command : command.name)

/** The command line, and what the start adds to it. */
const args = process.argv.slice(2)

const host = (): Host => ({ ...account(), readFile, whyUnreadable })

async function parse(): Promise<Invocation> {
  const plain = orUsage(() => parsePlainInvocation(args, process.env, host()))
  if (plain) return plain
  const { parseInvocation } = await import('./server/settings/invocation.ts')
  return orUsage(() => parseInvocation(args, process.env, host()))
}

/** Reads the certificate and brand files, for `serve` and `check` only. */
function prepareFiles(invocation: Invocation): Pick<Prepared, 'certificate' | 'brand'> {
  if (invocation.command !== 'serve' && invocation.command !== 'check')
    return { certificate: null, brand: null }
  const { tls, brand } = invocation.config
  try {
    return {
      certificate: tls && readCertificate(tls, readFile, sayCannotRead),
      brand: brand === null ? null : readBrand(brand),
    }
  } catch (error) {
    if (!(error instanceof CertificateError || error instanceof BrandError)) throw error
    throw new UsageError(error.message, { cause: error })
  }
}

async function prepare(): Promise<Prepared> {
  const invocation = await parse()
  return orUsage(() => {
    const passed = takePassedSockets(process.env, process.pid)
    return { invocation, ...prepareFiles(invocation), passed, folder: null }
  })
}

function orUsage<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof PassedSocketError)) throw error
    complain(error.message)
    return process.exit(usageStatus)
  }
}

/** Runs the command; with -data, on the folder's PostgreSQL. */
async function runInFolder(prepared: Prepared): Promise<void> {
  const first = prepared.invocation
  const name = nameOf(first)
  if (name !== 'serve') logTo(printEntry)
  if (!('config' in first) || first.config.data === null || first.command === 'health')
    return await run(prepared)
  if (!mayRunPrograms())
    throw new SetupError('-data starts PostgreSQL: on Deno it needs "deno run --allow-all"')
  const { initialiseFolder, openFolder, runRebuild } = await import('./server/data-folder.ts')
  const { programFolders } = await import('./db/local/binaries.ts')
  const { data, listen } = first.config
  const machine = {
    folders: await programFolders(process.env['PATH'] ?? ''),
    program: realpathSync(process.argv[1] ?? '.'),
  }
  const [config, deps] = [
    { ...first.config, data },
    { machine, log: logSoon, takeTime },
  ]
  if (first.command === 'rebuild')
    return await finish(
      runRebuild(config, first, { ...deps, backups: await autoBackups(config, first.settings) }),
    )
  const folder = await openFolder(config, name, deps)
  const backups = await autoBackups(config, first.settings)
  let serves = false
  try {
    // The port is part of the origin and of the link. A start that cannot listen must not use up the link.
    if (name === 'serve' && listen.type === 'tcp' && prepared.passed.listen.length === 0) {
      const chosen = await choosePort(listen)
      if (listen.port === 0) args.push(`-listen=${describeAddress(chosen)}`)
    }
    const plain = first.config.domain?.httpListen
    if (name === 'serve' && plain?.type === 'tcp') await choosePort(plain, '-httplisten')
    const invocation = await parse()
    const link = invocation.command === 'serve' ? await initialiseFolder(invocation.config) : null
    await run({ ...prepared, invocation, folder: { ...folder, backups, link } })
    serves = name === 'serve'
  } finally {
    if (!serves) {
      logTo(printEntry)
      await folder.close(backups)
    }
  }
}

const atStart = terminals()
process.on('exit', () => leaveLostTerminals(atStart))
prepare()
  .then(runInFolder)
  .catch((error: unknown) => fail(error))
