import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileTiers, folderTiers, runtimesFolder, type Tier } from '../tiers.ts'
import type { Runtime } from './server.ts'

/** What the server runs on. `oldest` is the oldest Deno that is supported. */
export type Host = Runtime | 'oldest'
export const hosts: readonly Host[] = ['node', 'deno', 'oldest']

export type Choice = Readonly<{
  /** `first` includes `quick`. `named` is the files that have a pattern in their path. For `failed` the patterns are names of runs. */
  scope: 'quick' | 'first' | 'all' | 'named' | 'failed'
  patterns: readonly string[]
  runtime: Host | undefined
}>

/** The work of one process: one file, or several that can share a process. */
export type Job = {
  name: string
  files: string[]
  runtime: Host
  hasBrowser: boolean
  changesNetwork?: boolean
  sharesServer?: boolean
}

/** Unit tests are spread over this many processes, because a single one would leave a core idle. */
const unitProcesses = 4

const needsPostgres = /support\/(database|presence-service)\.ts/
const usesSharedServer = /support\/shared-association\.ts/
const needsBrowser = /\b(noChromium|noFirefox|launchChromium|servePages)\b/
const addsNetworkDevices = /support\/(network|faulty-nodes)\.ts/
/** While timers are mocked, those of other tests in the same process can be neither set nor cleared. */
const needsOwnProcess = /createCluster|mock\.timers|simulated-nodes/

const mentions = (file: string, pattern: RegExp): boolean => pattern.test(readFileSync(file, 'utf8'))
const isUnit = (file: string): boolean => file.startsWith('src/')

/** The words of a first line such as `// runner: deno`: further runtimes for the second tier, or `slow`. */
export const marksOf = (file: string): string[] =>
  /^\/\/ runner: (.+)/.exec(readFileSync(file, 'utf8'))?.[1].split(', ') ?? []

function tierOfFolder(folder: string): Tier {
  return folderTiers[folder] ?? folderTiers[`*/${basename(folder)}`] ?? tierOfFolder(dirname(folder))
}

/** The tier that runs this file with its server on this host, or null if none does. */
export function tierOf(file: string, host: Host): Tier | null {
  if (dirname(file) === runtimesFolder) return host === 'oldest' ? 'second' : 'first'
  if (host !== 'node') return marksOf(file).includes(host) ? 'second' : null
  if (isUnit(file) && (marksOf(file).includes('slow') || mentions(file, needsPostgres))) return 'first'
  return fileTiers[file] ?? tierOfFolder(dirname(file))
}

export function testFiles(): string[] {
  return ['src', 'test']
    .flatMap((root) =>
      readdirSync(root, { recursive: true, encoding: 'utf8' }).map((path) => join(root, path)),
    )
    .filter((file) => file.endsWith('.test.ts') && !file.includes('/node_modules/'))
    .toSorted()
}

/** Returns the jobs that the runner's options ask for. */
export function listJobs(choice: Choice): Job[] {
  const jobs: Job[] = []
  // Starting a process for each unit test file would take longer than the tests.
  const together: string[] = []
  for (const file of testFiles())
    for (const runtime of choice.runtime ? [choice.runtime] : hosts) {
      if (!isChosen(file, runtime, choice)) continue
      if (isUnit(file) && !mentions(file, needsOwnProcess)) together.push(file)
      else if (mentions(file, usesSharedServer)) sharedJobOf(jobs, dirname(file), runtime).files.push(file)
      else
        jobs.push({
          name: file,
          files: [file],
          runtime,
          hasBrowser: mentions(file, needsBrowser),
          changesNetwork: mentions(file, addsNetworkDevices),
        })
    }
  for (let part = 0; part < Math.min(unitProcesses, together.length); part++) {
    const files = together.filter((_, index) => index % unitProcesses === part)
    jobs.push({ name: `unit tests, part ${part + 1}`, files, runtime: 'node', hasBrowser: false })
  }
  return jobs
}

/** Finds or adds the job for the files of a folder that share a server. */
function sharedJobOf(jobs: Job[], folder: string, runtime: Host): Job {
  const name = `${folder}, files that share`
  const known = jobs.find((job) => job.name === name && job.runtime === runtime)
  if (known) return known
  const job = { name, files: [], runtime, hasBrowser: false, sharesServer: true }
  jobs.push(job)
  return job
}

function isChosen(file: string, host: Host, { scope, patterns, runtime = 'node' }: Choice): boolean {
  if (isUnit(file) && host !== 'node') return false
  if (scope === 'named') return host === runtime && patterns.some((pattern) => file.includes(pattern))
  if (scope === 'failed') return patterns.includes(runName(file, host))
  const tier = tierOf(file, host)
  switch (scope) {
    case 'quick':
      return tier === 'quick'
    case 'first':
      return tier === 'quick' || tier === 'first'
    case 'all':
      return tier !== null
  }
}

const hostNames: Record<Host, string> = {
  node: 'node',
  deno: 'deno',
  oldest: 'the oldest Deno',
}

/** A job's name in the output and among the durations. */
export const titleOf = ({ name, runtime }: Job): string => `${name}, server on ${hostNames[runtime]}`

const runName = (file: string, host: Host): string => `${file} on ${host}`

export const runNamesOf = ({ files, runtime }: Job): string[] => files.map((file) => runName(file, runtime))

export type Shard = Readonly<{ number: number; count: number }>

/**
 * Deals the jobs out in turn. If they are sorted by their durations, all shards take about as long.
 * A file's runtimes stay together, because a strict run fails a skipped test unless it saw the test run on another runtime.
 */
export function shardOf(jobs: readonly Job[], { number, count }: Shard): Job[] {
  const names = [...new Set(jobs.map(({ name }) => name))]
  return jobs.filter(({ name }) => names.indexOf(name) % count === number - 1)
}
