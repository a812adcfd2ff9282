import { parseArgs } from 'node:util'
import { changedSince, testsOf } from './changed.ts'
import { readFailed } from './failed.ts'
import { type Choice, hosts, listJobs, type Shard, testFiles } from './jobs.ts'

export type Options = Choice & {
  /** Whether to build first, and before a tier to check the code. `npm test` passes it. */
  prepare: boolean
  all: boolean
  changed: boolean
  /** Whether only to print the chosen files. */
  list: boolean
  shard: Shard
  /** Whether to save what each job took. */
  record: boolean
  /** Whether a test that is skipped for a missing program fails the run. */
  strict: boolean
  long: boolean
  /** Replaces the fixed seed of randomized tests. */
  seed: string | undefined
  /** A pattern for the titles of the tests to run. */
  title?: string
  /** Whether to take screenshots of pages during the tests, for people to review. */
  pictures: boolean
  /** How many jobs run at a time. */
  concurrency: number
}

function parseShard(text: string): Shard {
  const [number, count] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [0, 0]
  if (number < 1 || number > count) throw new Error('--shard takes a part and the number of parts, as in 1/3')
  return { number, count }
}

/** Among several names, a mistyped one would otherwise leave its tests out in silence. */
function checkName(name: string, runtime: Choice['runtime']): void {
  if (name === '') throw new Error('the name of a test file is empty')
  if (listJobs({ scope: 'named', patterns: [name], runtime }).length === 0)
    throw new Error(`no test file has "${name}" in its path${runtime ? ` and runs on ${runtime}` : ''}`)
}

/** Reads the runner's options, which CONTRIBUTING.md explains. */
export function readArguments(args: readonly string[]): Options {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      prepare: { type: 'boolean', default: false },
      first: { type: 'boolean', default: false },
      all: { type: 'boolean', default: false },
      changed: { type: 'boolean', default: false },
      failed: { type: 'boolean', default: false },
      list: { type: 'boolean', default: false },
      shard: { type: 'string', default: '1/1' },
      record: { type: 'boolean', default: false },
      strict: { type: 'boolean', default: process.env['PLENUM_STRICT'] === '1' },
      runtime: { type: 'string' },
      long: { type: 'boolean', default: false },
      seed: { type: 'string' },
      title: { type: 'string' },
      pictures: { type: 'boolean', default: false },
      concurrency: { type: 'string', default: '4' },
    },
  })
  const { seed } = values
  const runtime = hosts.find((name) => name === values.runtime)
  if (runtime !== values.runtime) throw new Error('--runtime takes node, deno, newest or oldest')
  if (seed !== undefined && !/^\d+$/.test(seed)) throw new Error('--seed takes a number')
  const concurrency = Number(values.concurrency)
  if (!Number.isInteger(concurrency) || concurrency < 1) throw new Error('--concurrency takes a number')
  if (values.title !== undefined) {
    // This throws for a faulty pattern, before anything is built.
    RegExp(values.title)
    if (values.record) throw new Error('--record times whole files, so it takes no --title')
  }
  const common = { ...values, runtime, seed, concurrency, shard: parseShard(values.shard) }
  if (values.failed) {
    if (values.changed || runtime || positionals.length > 0)
      throw new Error('--failed takes no other choice of files')
    return { ...common, scope: 'failed', patterns: readFailed() }
  }
  if (values.changed) {
    if (positionals.length > 1) throw new Error('--changed takes at most one commit')
    return {
      ...common,
      scope: 'named',
      patterns: testsOf(changedSince(positionals[0] ?? 'HEAD'), testFiles()),
    }
  }
  for (const name of positionals) checkName(name, runtime)
  let scope: Choice['scope'] = 'quick'
  if (positionals.length > 0) scope = 'named'
  else if (values.all) scope = 'all'
  else if (values.first) scope = 'first'
  return { ...common, scope, patterns: positionals }
}
