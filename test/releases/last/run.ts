// Compares today's build with the releases (../compare), and runs the last release's tests against it. Arguments:
//
//   [--concurrency N] [part of a test file's path ...]   with a path, only those tests
//   --compare [--seed N] [--count N]                     only the comparison; a seed alone is one meeting
//   --record                                             records the last release's answers for the first tier
//
// The tests' servers and commands are today's: with PLENUM_BUNDLE, the release's `runCommand` starts a process. What they import
// from src/ stays the release's: its verifiers, its voters' and tellers' code, and fixtures that write to tables.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { compareReleases, recordLastRelease } from '../compare/compare.ts'
import { checkOut } from '../compare/releases.ts'
import { amend } from './amend.ts'
import { amendments } from './amendments.ts'
import { chooseFiles, commit } from './release.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** Fills the folder with the release's files, and with today's build and packages. */
async function prepareTests(folder: string): Promise<void> {
  await checkOut(commit, folder)
  for (const amendment of amendments) {
    const file = join(folder, amendment.file)
    await writeFile(file, amend(await readFile(file, 'utf8'), amendment))
    console.log(`amended ${amendment.file}: ${amendment.reason}`)
  }
  await cp(join(root, 'dist'), join(folder, 'dist'), { recursive: true })
  // Under root, PostgreSQL runs as another user.
  await chmod(folder, 0o755)
}

const testPaths = async (folder: string): Promise<string[]> =>
  (await readdir(join(folder, 'test'), { recursive: true })).map((path) => `test/${path}`)

/** Returns the runner's exit status. */
async function runTests(folder: string, args: string[]): Promise<number> {
  const env = { ...process.env, PLENUM_BUNDLE: join(folder, 'dist', 'plenum.js'), PLENUM_STRICT: '' }
  const runner = spawn(process.execPath, ['test/run.js', ...args], { cwd: folder, env, stdio: 'inherit' })
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => runner.kill(signal))
  const [status] = (await once(runner, 'close')) as [number | null]
  return status ?? 1
}

function seedsOf({ seed, count = seed ? '1' : '250' }: { seed?: string; count?: string }): number[] {
  const [first, length] = [seed ?? 1, count].map(Number)
  if (![first, length].every((one) => Number.isInteger(one) && one > 0))
    throw new Error('--seed and --count take a whole number above 0')
  return Array.from({ length }, (_, place) => first + place)
}

/** Returns the exit status. */
async function run(folder: string): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      concurrency: { type: 'string', default: '4' },
      compare: { type: 'boolean' },
      seed: { type: 'string' },
      count: { type: 'string' },
      record: { type: 'boolean' },
    },
  })
  if (values.record) {
    await recordLastRelease(folder)
    return 0
  }
  const hasPaths = positionals.length > 0
  if (values.compare && hasPaths) throw new Error('--compare takes no path')
  const comparison = hasPaths || (await compareReleases(seedsOf(values), folder)) ? 0 : 1
  if (values.compare) return comparison
  await prepareTests(folder)
  const patterns = hasPaths ? positionals : chooseFiles(await testPaths(folder))
  const status = await runTests(folder, ['--concurrency', values.concurrency, ...patterns])
  if (comparison !== 0) console.error('the comparison with the releases has failed: see above the tests')
  return status || comparison
}

const folder = await mkdtemp(join(tmpdir(), 'plenum-release-'))
try {
  process.exitCode = await run(folder)
} finally {
  await rm(folder, { recursive: true, force: true })
}
