import { execFile } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { run } from 'node:test'
import { spec } from 'node:test/reporters'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { folderOwner, openPostgres } from './support/postgres.ts'
import { buildIfChanged, checkQuickly, runScript } from './support/check.ts'
import { compileTests, type Place } from './support/compile.ts'
import { CpuMeter, seesAllProcesses, type Usage } from './support/cpu-time.ts'
import { copyCluster, createTemplate, templateName } from './support/database.ts'
import { readDurations, writeDurations } from './support/durations.ts'
import { type Options, readArguments } from './support/arguments.ts'
import { forgetMissingRuns, noteResults } from './support/failed.ts'
import { type Job, listJobs, runNamesOf, shardOf, titleOf } from './support/jobs.ts'
import { describeMachine, measureFixedWork } from './support/machine-speed.ts'
import { runInPlaces } from './support/places.ts'
import { isPureTest } from './support/pure-tests.ts'
import { builtBundle } from './support/server.ts'
import { isSummary, Tally } from './support/tally.ts'
import { Watchdog } from './support/watchdog.ts'

/** The variables that name the runtimes which `npm ci` does not bring. */
const hostVariables = { oldest: 'PLENUM_OLDEST_DENO' }

/** A job fails if no test begins or ends for this long. The tests' own timeouts are shorter, and their errors say more. */
const maxSilenceSeconds = 300
/** What is assumed of a job that has no recorded duration yet, so that it starts first. */
const unknownSeconds = 1000
const cpuSampleMs = 250
/** For fewer jobs, making the code cache costs more than it saves. */
const leastJobsForCache = 8

/** These tests are about the program's file and its start, so they run it as users do. */
const withoutCodeCache = /^test.(deployment.(profiles|signals|systemd)|build.bundle|server.log|demo)/

process.chdir(fileURLToPath(new URL('..', import.meta.url)))
const options = readOptions()
if (options.long) options.seed ??= String(randomInt(2 ** 31))
const isTier = options.scope !== 'named' && options.scope !== 'failed'
const durations = readDurations()
const recorded = (job: Job): number => durations.get(titleOf(job))?.seconds ?? unknownSeconds
// The longest jobs start first, so that none runs alone at the end.
const chosen = listJobs(options).toSorted((a, b) => recorded(b) - recorded(a))
const jobs = shardOf(chosen, options.shard)
if (jobs.length === 0) {
  console.error(`no test file matches these arguments: ${process.argv.slice(2).join(' ')}`)
  process.exit(options.changed || options.scope === 'failed' || chosen.length > 0 ? 0 : 1)
}
if (options.list) {
  const lines = `${jobs.flatMap(runNamesOf).toSorted().join('\n')}\n`
  await new Promise((resolve) => process.stdout.write(lines, resolve))
  process.exit(0)
}

// Until they pass, so that `--failed` also follows a run that was killed, or whose build failed.
if (options.title === undefined) noteResults(jobs.flatMap(runNamesOf), new Set())

const fixedWorkMs = isTier || options.record ? measureFixedWork() : 0
const machine = fixedWorkMs > 0 ? `\non ${describeMachine(fixedWorkMs)}` : ''
const meter = new CpuMeter()
setInterval(() => meter.sample(), cpuSampleMs).unref()

// The check runs while the database is being prepared, which is mostly waiting.
const checked = check()

const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => interruption.abort())
await removeLeftovers()
const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
await writeFile(join(folder, 'owner'), String(process.pid))
const cpuTime = join('test', 'support', 'cpu-time.ts')
const sharedProcess = join('test', 'support', 'shared-process.ts')
const codeCache = join('test', 'support', 'code-cache.ts')
const hasCodeCache = jobs.filter(({ name }) => name.startsWith('test')).length >= leastJobsForCache
const helpers = [cpuTime, sharedProcess, ...(hasCodeCache ? [codeCache] : [])]
const testFiles = [...new Set(jobs.flatMap(({ files }) => files))]
const compiled = await compileTests([...testFiles, ...helpers], join(folder, 'compiled')).catch(giveUp)
const isPure = !isTier && testFiles.every((file) => isPureTest(file, compiled.inputs))
if (options.prepare && !isPure && !(await buildIfChanged())) await giveUp()
Object.assign(process.env, {
  PLENUM_TEST_SECOND_BUILD: join(folder, 'second-build'),
  PLENUM_LONG: options.long ? '1' : '',
  ...(options.seed !== undefined && { PLENUM_SEED: options.seed }),
  PLENUM_QUICK: options.scope === 'quick' ? '1' : '',
  PLENUM_ALL: options.all ? '1' : '',
  PLENUM_PICTURES: options.pictures ? '1' : '',
})

const tally = new Tally(options.title)
const ended = new Set<Job>()
let postgresSeconds = 0
if (isPure) {
  await runJobs()
  await rm(folder, { recursive: true })
} else await runJobsWithPostgres()
if (!(await checked)) process.exit(1)
if (options.record && !interruption.signal.aborted) recordDurations()
if (options.strict) tally.failUnexpectedSkips()
if (!interruption.signal.aborted) tally.failEmptyRun()
const failedJobs = jobs.filter((job) => tally.failedJobs.has(titleOf(job)))
// That a part of a file passes says nothing about its other tests.
const passedJobs = options.title === undefined ? [...ended].filter((job) => !failedJobs.includes(job)) : []
noteResults(failedJobs.flatMap(runNamesOf), new Set(passedJobs.flatMap(runNamesOf)))
for (const line of tally.report()) console.log(line)
if (options.seed !== undefined) console.log(`to repeat: --seed ${options.seed}`)
console.log(`in ${(performance.now() / 60_000).toFixed(1)} minutes, ${describeCpu()}${machine}`)
if (interruption.signal.aborted) console.error('interrupted')
process.exit(tally.failed > 0 || interruption.signal.aborted ? 1 : 0)

function readOptions(): Options {
  try {
    const given = readArguments(process.argv.slice(2))
    if (given.scope === 'failed' && !given.list) forgetMissingRuns(listJobs(given).flatMap(runNamesOf))
    return given
  } catch (error) {
    console.error((error as Error).message.trim())
    return process.exit(1)
  }
}

/** Resolves to whether the code passes the check that was asked for. */
async function check(): Promise<boolean> {
  if (!options.prepare || !isTier) return true
  return await (options.scope === 'quick' ? checkQuickly() : runScript('check'))
}

/** Ends a run whose code does not compile. esbuild has already printed the error. */
async function giveUp(): Promise<never> {
  await Promise.all([checked, rm(folder, { recursive: true })])
  process.exit(1)
}

/** Jobs that did not run keep their figures, unless they no longer exist. */
function recordDurations(): void {
  const titles = new Set(listJobs({ scope: 'all', patterns: [], runtime: undefined }).map(titleOf))
  writeDurations(new Map([...durations, ...tally.durations].filter(([title]) => titles.has(title))))
}

function describeCpu(): string {
  const inJobs = Math.round([...tally.durations.values()].reduce((sum, { cpu }) => sum + cpu, 0))
  if (!seesAllProcesses) return `with ${inJobs} s of CPU in the tests' own processes`
  const [all, inPostgres] = [Math.round(meter.seconds), Math.round(postgresSeconds)]
  const other = all - inJobs - inPostgres
  return `with ${all} s of CPU: ${inJobs} for the tests, ${inPostgres} for their shared PostgreSQL, ${other} to prepare and run them`
}

async function runJobsWithPostgres(): Promise<void> {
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
  const pristine = join(folder, 'pristine')
  Object.assign(process.env, { PLENUM_TEST_PG: cluster.url('postgres'), PLENUM_TEST_PRISTINE: pristine })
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
      if (hasCodeCache) await makeCodeCache()
      const postgresPid = Number.parseInt(await readFile(join(folder, 'data', 'postmaster.pid'), 'utf8'), 10)
      await runJobs()
      meter.sample()
      postgresSeconds = meter.secondsOf(postgresPid)
    }
  } finally {
    await cluster.remove()
  }
}

/** A fault in the server must not end the run here, since the tests say more about it. */
async function makeCodeCache(): Promise<void> {
  const { warmCodeCache } = await import(compiled.address(codeCache))
  await warmCodeCache(join(folder, 'code-cache')).catch((error) =>
    tally.fail('the code cache', String(error)),
  )
}

async function runJobs(): Promise<void> {
  const { concurrency, long } = options
  const onDeno = jobs.filter(({ runtime }) => runtime === 'deno' || runtime === 'oldest').length
  console.log(
    `\n${testFiles.length} test files${long ? ' in their long form' : ''}, ${onDeno} of them with a server on Deno`,
  )
  if (options.seed !== undefined) console.log(`seed ${options.seed}`)
  await runInPlaces(jobs, concurrency, async (job) => {
    await runJob(job)
    if (!interruption.signal.aborted) ended.add(job)
  })
}

/** Runs a job and prints its output at the end, so that jobs do not interleave. */
async function runJob(job: Job): Promise<void> {
  if (interruption.signal.aborted) return
  const title = titleOf(job)
  const begun = performance.now()
  const variable = hostVariables[job.runtime]
  if (variable && !process.env[variable]) return tally.skip(title, `${variable} is not set`)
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
  for await (const event of run({
    files: [starter],
    signal: interrupted.signal,
    testNamePatterns: options.title,
  })) {
    const { data } = event as { data?: Partial<Place> }
    if (data?.file) Object.assign(data, await compiled.source({ line: 1, column: 1, ...data } as Place))
    watchdog.see(event)
    // An interrupted test has not failed.
    if (!interrupted.signal.aborted) tally.count(event, title)
    if (!isSummary(event)) reporter.write(event)
  }
  if (!interrupted.signal.aborted) tally.endJob(title)
  reporter.end()
  await new Promise((resolve) => reporter.once('end', resolve))
  watchdog.stop()
  interruption.signal.removeEventListener('abort', interrupt)
  const cpu = await readCpu(cpuFile)
  const seconds = (performance.now() - begun) / 1000
  tally.durations.set(title, { seconds, cpu, fixedWorkMs })
  process.stdout.write(`\n${title}: ${seconds.toFixed(1)} s, ${cpu.toFixed(1)} s of a core\n${text}`)
}

/** Returns the CPU seconds of all processes of a job that has ended. A job that was killed reports none. */
async function readCpu(cpuFile: string): Promise<number> {
  const report = await readFile(cpuFile, 'utf8').catch(() => '')
  if (report === '') return 0
  const usage = JSON.parse(report) as Usage
  meter.takeReport(usage)
  return meter.secondsOf(usage.pid)
}

/** The runtime is set inside the process, because jobs for the other runtime start concurrently. */
async function writeStarter({
  name,
  files,
  runtime,
  sharesServer,
}: Job): Promise<{ starter: string; cpuFile: string }> {
  const starter = join(folder, `${name.replaceAll(/\W+/g, '-')}-${runtime}.mjs`)
  const cpuFile = `${starter}.cpu`
  const addresses = files.map((file) => `'${compiled.address(file)}'`).join()
  const lines = [
    `import { writeFileSync } from 'node:fs'`,
    `import { ownUsage } from '${compiled.address(cpuTime)}'`,
    `process.on('exit', () => writeFileSync('${cpuFile}', JSON.stringify(ownUsage())))`,
    `process.setSourceMapsEnabled(true)`,
    `process.env.PLENUM_RUNTIME = '${runtime}'`,
    withoutCodeCache.test(name) ? `delete process.env.PLENUM_TEST_CODE_CACHE` : '',
    files.length === 1
      ? `await import(${addresses})`
      : `await (await import('${compiled.address(sharedProcess)}')).${sharesServer ? 'loadInTurn' : 'loadTogether'}([${addresses}])`,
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
