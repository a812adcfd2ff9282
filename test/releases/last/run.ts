// Runs the last release's tests against today's build. Arguments: [--concurrency N] [part of a test file's path ...]
//
// Servers and commands are today's: with PLENUM_BUNDLE, the release's `runCommand` starts a process. What its tests import
// from src/ stays the release's: its verifiers, its voters' and tellers' code, and fixtures that write to tables.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, cp, mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { compareRun } from './compare.ts'
import list from './expected.json' with { type: 'json' }
import { commit, usualPatterns } from './release.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** Fills the folder with the release's files, and with today's build and packages. */
async function checkOut(folder: string): Promise<void> {
  const archive = join(folder, 'release.tar')
  try {
    execFileSync('git', ['archive', '--output', archive, commit], { cwd: root })
  } catch (cause) {
    throw new Error(`this needs a git clone that has the commit ${commit}`, { cause })
  }
  execFileSync('tar', ['-xf', archive], { cwd: folder })
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'))
  await cp(join(root, 'dist'), join(folder, 'dist'), { recursive: true })
  // Under root, PostgreSQL runs as another user.
  await chmod(folder, 0o755)
}

/** Shows the runner's output, and returns it. */
async function runTests(folder: string, args: string[]): Promise<string> {
  const env = { ...process.env, PLENUM_BUNDLE: join(folder, 'dist', 'plenum.js'), PLENUM_STRICT: '' }
  const runner = spawn(process.execPath, ['test/run.js', ...args], { cwd: folder, env })
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => runner.kill(signal))
  let output = ''
  for (const stream of [runner.stdout, runner.stderr])
    stream.setEncoding('utf8').on('data', (part: string) => {
      output += part
      process.stdout.write(part)
    })
  await once(runner, 'close')
  return output
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { concurrency: { type: 'string', default: '4' } },
})
const patterns = positionals.length > 0 ? positionals : usualPatterns
const folder = await mkdtemp(join(tmpdir(), 'plenum-release-'))
try {
  await checkOut(folder)
  const output = await runTests(folder, ['--concurrency', values.concurrency, ...patterns])
  const { unexpected, expected, passing } = compareRun(output, list)
  console.log(`\nThe tests of ${commit.slice(0, 8)}, held against test/releases/last/expected.json:`)
  for (const { file, test, reason } of expected) console.log(`expected: ${file}: ${test}\n    ${reason}`)
  for (const { file, test } of passing)
    console.log(`NO LONGER FAILS, so take it off the list: ${file}: ${test}`)
  for (const failure of unexpected) console.log(`UNEXPECTED: ${JSON.stringify(failure, null, 2)}`)
  console.log(
    `${expected.length} expected, ${unexpected.length} unexpected, ${passing.length} no longer failing`,
  )
  process.exitCode = unexpected.length + passing.length > 0 ? 1 : 0
} finally {
  await rm(folder, { recursive: true, force: true })
}
