import { execFile } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { run } from 'node:test'
import { spec } from 'node:test/reporters'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs, promisify } from 'node:util'
import { folderOwner, openPostgres } from './support/postgres.ts'
import { checkQuickly, runScript } from './support/check.ts'
import { compileTests, type Place } from './support/compile.ts'
import { copyCluster, createTemplate, templateName } from './support/database.ts'
import { idleMeter } from './support/idle.ts'
import { publishSlowness } from './support/timeouts.ts'
import { builtBundle, type Runtime } from './support/server.ts'
import { isSummary, Tally } from './support/tally.ts'

/** These folders are slow and rarely break. They run with --all, or when files are named. */
const onlyWithAll = ['deployment', 'faults', 'hostile', 'page'].map((folder) => join('test', folder, '/'))
/** These files in other folders are treated likewise: brokers, failures of the database and of nodes, models, sealed urns. */
const alsoOnlyWithAll = Object.entries({
  topic: 'amqp mqtt nats redis zmq zmq-publishers',
  operations: 'database availability backup',
  nodes: 'assembly bus-away checker document presence takeover',
  meeting: 'model sealed',
  document: 'document-model',
}).flatMap(([folder, names]) => names.split(' ').map((name) => join('test', folder, `${name}.test.ts`)))
/** Browser tests are the most expensive. Without --all they cover only a meeting, an assembly and a chat. */
const pagesAlways = 'page pages browser assembly-page chat-page'.split(' ')

/** These files always run on Deno as well. */
const alwaysOnDeno = ['conformance']

/**
 * With --all, Deno also runs the tests of what can differ from Node: bundle, sockets, TLS, signals, files, processes
 * and memory. The doors' rules are the same code on both, and run only on Node unless files are named.
 */
const playedOnDeno = (
  'data-folder backup bundle guards tls reload standby restart systemd profiles plenum-v1 chat document fuzz ' +
  'amqp mqtt nats redis zmq'
).split(' ')

/** With --all, these files also run with the server on the Node that PLENUM_NEWEST_NODE names. */
const playedOnNewest = 'doors guards refused-requests upgrade-with-body conformance'.split(' ')
const newestNode = process.env['PLENUM_NEWEST_NODE']

/**
 * These slow files start early, longest first, so that none runs alone at the end. Shared unit-test processes start
 * before them.
 */
const lengthy = (
  'npm page polls soak haproxy large-meeting nginx process presence restart adversary release ballot plenum-v1 amqp ' +
  'assembly-evening assembly-page costly container secrecy document-access lifecycle nats redis mqtt zmq document-page topics-page ' +
  'presence-page election-page page-polls database page-browsers page-habits status-page nodes kill assembly commands ' +
  'document-life fuzz tls model chat checker acknowledged faults conformance bundle service'
).split(' ')

/** Unit tests are spread over this many processes, because a single one would leave a core idle. */
const unitProcesses = 4

/** --quick runs these files, and the unit tests that need no PostgreSQL. */
const quickFiles = [join('test', 'operations', 'doors.test.ts')]
/** --quick leaves out these unit tests of tellers, whose cryptography takes a tenth of its time. */
const notQuick = ['teller', 'sealed']

/** The time that a process takes to start on an idle machine like the one this was written on. */
const quietStartMs = 60
/** The latest measurements. One is taken every five seconds, and costs a tenth of a second. */
const measurements: number[] = []
const maxMeasurements = 6

const idleLookMs = 500
/** Another test process starts when at least this share of CPU time is idle. */
const enoughIdle = 0.1

// --prepare checks and builds first; `npm test` passes it. Arguments: [--prepare] [--quick | --all] [--runtime
// node|deno|newest] [--long] [--seed N] [--pictures] [--concurrency N] [part of a test file's path ...]
process.chdir(fileURLToPath(new URL('..', import.meta.url)))
const options = readArguments()
const jobs = await listJobs()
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
const slownessFile = join(folder, 'slowness')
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
  PLENUM_TEST_SLOWNESS_FILE: slownessFile,
  PLENUM_TEST_PRISTINE: pristine,
  PLENUM_LONG: options.long ? '1' : '',
  ...(options.seed !== undefined && { PLENUM_SEED: options.seed }),
  PLENUM_QUICK: options.quick ? '1' : '',
  PLENUM_PICTURES: options.pictures ? '1' : '',
})

const tally = new Tally()
const idleInAll = idleMeter()
const measuring = new AbortController()
let measured = Promise.resolve()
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
    await measureSlowness(3)
    measured = keepMeasuring()
    await runJobs()
  }
} finally {
  measuring.abort()
  // The measurement writes into the folder that is about to be removed.
  await measured
  await cluster.remove()
}
if (!(await checked)) process.exit(1)
for (const line of tally.report()) console.log(line)
if (options.seed !== undefined) console.log(`to repeat: --seed ${options.seed}`)
const idlePercent = Math.round(idleInAll() * 100)
console.log(
  `in ${(performance.now() / 60_000).toFixed(1)} minutes, in which the cores were idle for ${idlePercent} %`,
)
if (interruption.signal.aborted) console.error('interrupted')
process.exit(tally.failed > 0 || interruption.signal.aborted ? 1 : 0)

/** What the server runs on. `newest` is a Node other than the one that runs the tests. */
type Host = Runtime | 'newest'

type Options = {
  prepare: boolean
  quick: boolean
  all: boolean
  runtimes: Host[]
  long: boolean
  /** Replaces the fixed seed of randomized tests. */
  seed: string | undefined
  /** Whether to take screenshots of pages during the tests, for people to review. */
  pictures: boolean
  /** The minimum and maximum number of files that run concurrently. */
  concurrency: { min: number; max: number }
  patterns: string[]
}

function readArguments(): Options {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      prepare: { type: 'boolean', default: false },
      quick: { type: 'boolean', default: false },
      all: { type: 'boolean', default: false },
      runtime: { type: 'string' },
      long: { type: 'boolean', default: false },
      seed: { type: 'string' },
      pictures: { type: 'boolean', default: false },
      concurrency: { type: 'string' },
    },
  })
  const { prepare, quick, all, long, pictures } = values
  const runtimes = (['node', 'deno', 'newest'] as const).filter((name) => (values.runtime ?? name) === name)
  if (runtimes.length === 0) throw new Error('--runtime takes node, deno or newest')
  const seed = values.seed ?? (long ? String(randomInt(2 ** 31)) : undefined)
  if (seed !== undefined && !/^\d+$/.test(seed)) throw new Error('--seed takes a number')
  let concurrency = { min: 3, max: 6 }
  if (values.concurrency !== undefined) {
    const given = Number(values.concurrency)
    if (!Number.isInteger(given) || given < 1) throw new Error('--concurrency takes a number')
    concurrency = { min: given, max: given }
  }
  return { prepare, quick, all, runtimes, long, seed, pictures, concurrency, patterns: positionals }
}

/** Resolves to whether the code passes the check that was asked for. */
async function check(): Promise<boolean> {
  if (!options.prepare) return true
  return await (options.quick ? checkQuickly() : runScript('check'))
}

/** The work of one process: one file, or several that can share a process. */
type Job = { name: string; files: string[]; runtime: Host }

/** Returns the jobs in starting order. */
async function listJobs(): Promise<Job[]> {
  const { quick, runtimes } = options
  const units = await testFiles('src')
  const blackBox = quick ? quickFiles : await testFiles('test')
  const jobs: Job[] = []
  for (const runtime of quick ? (['node'] as const) : runtimes)
    for (const file of blackBox)
      if (isPlayedOn(runtime, file)) jobs.push({ name: file, files: [file], runtime })
  // Starting a process for each unit test file would take longer than the tests.
  const together: string[] = []
  for (const file of units) {
    const text = await readFile(file, 'utf8')
    const startsPostgres = text.includes('createCluster')
    const needsPostgres = /support\/(database|presence-service)\.ts/.test(text)
    if (quick && (needsPostgres || notQuick.includes(basename(file, '.test.ts')))) continue
    // While timers are mocked, those of other tests in the same process can be neither set nor cleared.
    if (startsPostgres || /mock\.timers|simulated-nodes/.test(text))
      jobs.push({ name: file, files: [file], runtime: 'node' })
    else together.push(file)
  }
  for (let part = 0; part < Math.min(unitProcesses, together.length); part++) {
    const files = together.filter((_, index) => index % unitProcesses === part)
    jobs.push({ name: `${files.length} unit tests, part ${part + 1}`, files, runtime: 'node' })
  }
  return jobs.toSorted((a, b) => place(a) - place(b))
}

function isPlayedOn(runtime: Host, file: string): boolean {
  const { all, patterns, runtimes } = options
  const name = basename(file, '.test.ts')
  if (runtime === 'newest') {
    const isAskedFor = runtimes.length === 1
    return playedOnNewest.includes(name) ? all || isAskedFor : isAskedFor && patterns.length > 0
  }
  // Faults affect the server in the same way on both runtimes.
  if (runtime === 'deno' && file.startsWith(join('test', 'faults', '/'))) return false
  if (patterns.length > 0) return true
  const isLeftOut = onlyWithAll.some((folder) => file.startsWith(folder)) || alsoOnlyWithAll.includes(file)
  if (!all && isLeftOut && !pagesAlways.includes(name)) return false
  if (runtime === 'node') return true
  return alwaysOnDeno.includes(name) || (all && playedOnDeno.includes(name))
}

function place({ name, files }: Job): number {
  // With --quick the other files mostly wait, and would leave the cores idle at the end.
  if (files.length > 1) return options.quick ? lengthy.length + 1 : -1
  const found = lengthy.indexOf(basename(name, '.test.ts'))
  return found < 0 ? lengthy.length : found
}

async function testFiles(root: string): Promise<string[]> {
  const { patterns } = options
  const entries = await readdir(root, { recursive: true })
  return entries
    .map((entry) => join(root, entry))
    .filter((file) => file.endsWith('.test.ts'))
    .filter((file) => patterns.length === 0 || patterns.some((pattern) => file.includes(pattern)))
    .toSorted()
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
  const { name, runtime } = job
  const begun = performance.now()
  const what = `server on ${runtime === 'newest' ? 'the newest Node' : runtime}`
  if (runtime === 'newest' && !newestNode)
    return tally.skip(`${name}, ${what}`, 'PLENUM_NEWEST_NODE is not set')
  const interrupted = new AbortController()
  const interrupt = (): void => interrupted.abort()
  interruption.signal.addEventListener('abort', interrupt)
  // Tests have their own timeouts. This one catches hangs outside them.
  let minutesLeft = options.long ? 180 : 15
  const watchdog = setInterval(() => {
    minutesLeft -= 1 / 60 / slowness()
    if (minutesLeft < 0) interrupt()
  }, 1000)
  const reporter = new spec()
  let text = ''
  reporter.setEncoding('utf8').on('data', (part: string) => (text += part))
  const { starter, cpuFile } = await writeStarter(job)
  for await (const event of run({ files: [starter], signal: interrupted.signal })) {
    const { data } = event as { data?: Partial<Place> }
    if (data?.file) Object.assign(data, await compiled.source({ line: 1, column: 1, ...data } as Place))
    // An interrupted test has not failed.
    if (!interruption.signal.aborted) tally.count(event, name, what)
    if (!isSummary(event)) reporter.write(event)
  }
  reporter.end()
  await new Promise((resolve) => reporter.once('end', resolve))
  clearInterval(watchdog)
  interruption.signal.removeEventListener('abort', interrupt)
  // A killed process reports no CPU time.
  const cpu = Number(await readFile(cpuFile, 'utf8').catch(() => 0))
  const seconds = (performance.now() - begun) / 1000
  tally.took(name, what, seconds, cpu)
  process.stdout.write(`\n${name}, ${what}: ${seconds.toFixed(1)} s, ${cpu.toFixed(1)} s of a core\n${text}`)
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
    files.length === 1
      ? `await import(${addresses})`
      : `await (await import('${compiled.address(sharedProcess)}')).loadTogether([${addresses}])`,
  ]
  await writeFile(starter, `${lines.join('\n')}\n`)
  return { starter, cpuFile }
}

/** Times a process start, which depends on the same things as tests do: kernel, disk and CPU share. */
async function startOfProcess(): Promise<number> {
  const begun = performance.now()
  await new Promise((resolve) => execFile(process.execPath, ['-e', '0'], resolve))
  return performance.now() - begun
}

async function measureSlowness(times = 1): Promise<void> {
  const took = []
  for (let n = 0; n < times; n++) took.push(await startOfProcess())
  measurements.push(Math.min(...took) / quietStartMs)
  if (measurements.length > maxMeasurements) measurements.shift()
  publishSlowness(slownessFile, slowness())
}

/** How many times slower than an idle machine this one has been recently. */
function slowness(): number {
  return Math.max(1, ...measurements)
}

async function keepMeasuring(): Promise<void> {
  try {
    for (;;) {
      await wait(5000, undefined, { signal: measuring.signal, ref: false })
      await measureSlowness()
    }
  } catch (error) {
    if (!measuring.signal.aborted) throw error
  }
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
