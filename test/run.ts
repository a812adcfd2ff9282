import { execFile } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { run } from 'node:test'
import { spec } from 'node:test/reporters'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs, promisify } from 'node:util'
import { folderOwner, openPostgres } from './support/postgres.ts'
import { checkQuickly, runScript } from './support/check.ts'
import { warmCodeCache } from './support/code-cache.ts'
import { compileTests, type Place } from './support/compile.ts'
import { copyCluster, createTemplate, templateName } from './support/database.ts'
import { readDurations, writeDurations } from './support/durations.ts'
import { idleMeter } from './support/idle.ts'
import { type Choice, type Job, listJobs, titleOf } from './support/jobs.ts'
import { builtBundle } from './support/server.ts'
import { isSummary, Tally } from './support/tally.ts'
import { Watchdog } from './support/watchdog.ts'

const newestNode = process.env['PLENUM_NEWEST_NODE']

/** A job fails if no test begins or ends for this long. The tests' own timeouts are shorter, and their errors say more. */
const maxSilenceSeconds = 300
/** What is assumed of a file that has no recorded duration yet. It starts first. */
const unknown = { seconds: 1000, longestStep: 200 }

/** These tests are about the program's file and its start, so they run it as users do. */
const withoutCodeCache = /^test.(deployment|releases|operations.(bundle|log|demo))/

const idleLookMs = 500
/** Another test process starts when at least this share of CPU time is idle. */
const enoughIdle = 0.1

// --prepare checks and builds first; `npm test` passes it. Arguments: [--prepare] [--quick | --all] [--runtime
// node|deno|newest] [--long] [--seed N] [--pictures] [--concurrency N] [--record] [--strict] [part of a test
// file's path ...]
process.chdir(fileURLToPath(new URL('..', import.meta.url)))
const options = readArguments()
const durations = readDurations()
const recorded = (job: Job): typeof unknown => durations.get(titleOf(job)) ?? unknown
// The longest jobs start first, so that none runs alone at the end.
const jobs = (await listJobs(options)).toSorted((a, b) => recorded(b).seconds - recorded(a).seconds)
if (jobs.length === 0) {
  const { patterns } = options
  console.error(`no test file matches ${patterns.join(', ') || 'src/**/*.test.ts or test/**/*.test.ts'}`)
  process.exit(1)
}

// The check runs while the database is being prepared, which is mostly waiting.
const checked = check()
if (options.prepare && !(await runScript('build'))) {
  await checked
  process.exit(1)
}

const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => interruption.abort())
await removeLeftovers()
const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
const pristine = join(folder, 'pristine')
const cpuTime = join('test', 'support', 'cpu-time.ts')
const sharedProcess = join('test', 'support', 'shared-process.ts')
const compiled = await compileTests(
  [...new Set(jobs.flatMap(({ files }) => files)), cpuTime, sharedProcess],
  join(folder, 'compiled'),
).catch(async () => {
  // esbuild has already printed the error.
  await Promise.all([checked, rm(folder, { recursive: true })])
  process.exit(1)
})
const cluster = await openPostgres({
  folder,
  durable: false,
  settings: {
    // This zone is neither the process's nor UTC, so it exposes code that confuses them.
    timezone: 'Europe/Stockholm',
    // No data is kept, so vacuuming hundreds of databases would be wasted work.
    autovacuum: 'off',
    wal_level: 'minimal',
    max_wal_senders: '0',
    max_wal_size: '4GB',
    checkpoint_timeout: '1h',
  },
})
Object.assign(process.env, {
  PLENUM_TEST_PG: cluster.url('postgres'),
  PLENUM_TEST_PRISTINE: pristine,
  PLENUM_LONG: options.long ? '1' : '',
  ...(options.seed !== undefined && { PLENUM_SEED: options.seed }),
  PLENUM_QUICK: options.quick ? '1' : '',
  PLENUM_PICTURES: options.pictures ? '1' : '',
})

const tally = new Tally()
const idleInAll = idleMeter()
try {
  await createTemplate(cluster)
  // Create Plenum's tables once, rather than for each test.
  const migrate = ['migrate', '-dburl', cluster.url(templateName)]
  await promisify(execFile)(process.execPath, [builtBundle, ...migrate])
  // Tests that stop, crash or freeze PostgreSQL use copies of this cluster.
  await cluster.stop('fast')
  await copyCluster(cluster.folder, pristine)
  await cluster.start()
  if (await checked) {
    if (jobs.some(({ name }) => name.startsWith('test'))) await warmCodeCache(join(folder, 'code-cache'))
    await runJobs()
  }
} finally {
  await cluster.remove()
}
if (!(await checked)) process.exit(1)
if (options.record && !interruption.signal.aborted)
  writeDurations(new Map([...(options.all ? [] : durations), ...tally.durations]))
if (options.strict) tally.failUnexpectedSkips()
for (const line of tally.report()) console.log(line)
if (options.seed !== undefined) console.log(`to repeat: --seed ${options.seed}`)
const idlePercent = Math.round(idleInAll() * 100)
console.log(
  `in ${(performance.now() / 60_000).toFixed(1)} minutes, in which the cores were idle for ${idlePercent} %`,
)
if (interruption.signal.aborted) console.error('interrupted')
process.exit(tally.failed > 0 || interruption.signal.aborted ? 1 : 0)

type Options = Choice & {
  prepare: boolean
  /** Whether to save what each job took. */
  record: boolean
  /** Whether a test that is skipped for a missing program fails the run. */
  strict: boolean
  long: boolean
  /** Replaces the fixed seed of randomized tests. */
  seed: string | undefined
  /** Whether to take screenshots of pages during the tests, for people to review. */
  pictures: boolean
  /** The minimum and maximum number of files that run concurrently. */
  concurrency: { min: number; max: number }
}

function readArguments(): Options {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      prepare: { type: 'boolean', default: false },
      quick: { type: 'boolean', default: false },
      all: { type: 'boolean', default: false },
      record: { type: 'boolean', default: false },
      strict: { type: 'boolean', default: false },
      runtime: { type: 'string' },
      long: { type: 'boolean', default: false },
      seed: { type: 'string' },
      pictures: { type: 'boolean', default: false },
      concurrency: { type: 'string' },
    },
  })
  const { long } = values
  const runtimes = (['node', 'deno', 'newest'] as const).filter((name) => (values.runtime ?? name) === name)
  if (runtimes.length === 0) throw new Error('--runtime takes node, deno or newest')
  const seed = values.seed ?? (long ? String(randomInt(2 ** 31)) : undefined)
  if (seed !== undefined && !/^\d+$/.test(seed)) throw new Error('--seed takes a number')
  let concurrency = { min: 2, max: 6 }
  if (values.concurrency !== undefined) {
    const given = Number(values.concurrency)
    if (!Number.isInteger(given) || given < 1) throw new Error('--concurrency takes a number')
    concurrency = { min: given, max: given }
  }
  return { ...values, runtimes, seed, concurrency, patterns: positionals }
}

/** Resolves to whether the code passes the check that was asked for. */
async function check(): Promise<boolean> {
  if (!options.prepare) return true
  return await (options.quick ? checkQuickly() : runScript('check'))
}

/** Most files wait more than they work, so another one starts whenever a core has been idle for a moment. */
async function runJobs(): Promise<void> {
  const { concurrency, long } = options
  const files = new Set(jobs.flatMap(({ files }) => files)).size
  const onDeno = jobs.filter(({ runtime }) => runtime === 'deno').length
  console.log(
    `\n${files} test files${long ? ' in their long form' : ''}, ${onDeno} of them with a server on Deno`,
  )
  if (options.seed !== undefined) console.log(`seed ${options.seed}`)
  const idle = idleMeter()
  const running = new Set<Promise<void>>()
  const waiting = [...jobs]
  while (waiting.length > 0 && !interruption.signal.aborted) {
    const isRoom = running.size < concurrency.min || (running.size < concurrency.max && idle() > enoughIdle)
    if (isRoom) {
      const ended = runJob(waiting.shift()!).finally(() => running.delete(ended))
      running.add(ended)
    }
    if (running.size >= concurrency.min)
      await Promise.race([...running, wait(idleLookMs, undefined, { ref: false })])
  }
  await Promise.all(running)
}

/** Runs a job and prints its output at the end, so that jobs do not interleave. */
async function runJob(job: Job): Promise<void> {
  const title = titleOf(job)
  const begun = performance.now()
  if (job.runtime === 'newest' && !newestNode) return tally.skip(title, 'PLENUM_NEWEST_NODE is not set')
  const interrupted = new AbortController()
  const interrupt = (): void => interrupted.abort()
  interruption.signal.addEventListener('abort', interrupt)
  const silenceSeconds = options.long ? 1800 : maxSilenceSeconds
  const watchdog = new Watchdog(silenceSeconds * 1000, (reason) => {
    tally.fail(title, reason)
    interrupt()
  })
  const reporter = new spec()
  let text = ''
  reporter.setEncoding('utf8').on('data', (part: string) => (text += part))
  const { starter, cpuFile } = await writeStarter(job)
  for await (const event of run({ files: [starter], signal: interrupted.signal })) {
    const { data } = event as { data?: Partial<Place> }
    if (data?.file) Object.assign(data, await compiled.source({ line: 1, column: 1, ...data } as Place))
    watchdog.see(event)
    // An interrupted test has not failed.
    if (!interrupted.signal.aborted) tally.count(event, title)
    if (!isSummary(event)) reporter.write(event)
  }
  reporter.end()
  await new Promise((resolve) => reporter.once('end', resolve))
  watchdog.stop()
  interruption.signal.removeEventListener('abort', interrupt)
  // A killed process reports no CPU time.
  const cpu = Number(await readFile(cpuFile, 'utf8').catch(() => 0))
  const seconds = (performance.now() - begun) / 1000
  tally.durations.set(title, { seconds, cpu, longestStep: watchdog.longestStep })
  process.stdout.write(`\n${title}: ${seconds.toFixed(1)} s, ${cpu.toFixed(1)} s of a core\n${text}`)
}

/** The runtime is set inside the process, because jobs for the other runtime start concurrently. */
async function writeStarter({ name, files, runtime }: Job): Promise<{ starter: string; cpuFile: string }> {
  const starter = join(folder, `${name.replaceAll(/\W+/g, '-')}-${runtime}.mjs`)
  const cpuFile = `${starter}.cpu`
  const addresses = files.map((file) => `'${compiled.address(file)}'`).join()
  const lines = [
    `import { writeFileSync } from 'node:fs'`,
    `import { cpuSeconds } from '${compiled.address(cpuTime)}'`,
    `process.on('exit', () => writeFileSync('${cpuFile}', String(cpuSeconds())))`,
    `process.setSourceMapsEnabled(true)`,
    `process.env.PLENUM_RUNTIME = '${runtime}'`,
    withoutCodeCache.test(name) ? `delete process.env.PLENUM_TEST_CODE_CACHE` : '',
    files.length === 1
      ? `await import(${addresses})`
      : `await (await import('${compiled.address(sharedProcess)}')).loadTogether([${addresses}])`,
  ]
  await writeFile(starter, `${lines.join('\n')}\n`)
  return { starter, cpuFile }
}

// A run that was killed could not remove its folder; its PostgreSQL has ended with it.
async function removeLeftovers(): Promise<void> {
  for (const name of await readdir(tmpdir())) {
    if (!name.startsWith('plenum-test-')) continue
    const leftover = join(tmpdir(), name)
    // A folder has no owner yet while another run is still creating its cluster.
    if ((await folderOwner(leftover)) === 'gone') await rm(leftover, { recursive: true, force: true })
  }
}
