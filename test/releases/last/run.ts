// Runs the last release's tests against today's build. Arguments: [--concurrency N] [part of a test file's path ...]
//
// Servers and commands are today's: with PLENUM_BUNDLE, the release's `runCommand` starts a process. What its tests import
// from src/ stays the release's: its verifiers, its voters' and tellers' code, and fixtures that write to tables.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, cp, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { amend } from './amend.ts'
import { amendments } from './amendments.ts'
import { chooseFiles, commit } from './release.ts'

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
  for (const amendment of amendments) {
    const file = join(folder, amendment.file)
    await writeFile(file, amend(await readFile(file, 'utf8'), amendment))
    console.log(`amended ${amendment.file}: ${amendment.reason}`)
  }
  for (const packages of ['node_modules', 'test/api-client/node_modules'])
    await symlink(join(root, packages), join(folder, packages))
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

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { concurrency: { type: 'string', default: '4' } },
})
const folder = await mkdtemp(join(tmpdir(), 'plenum-release-'))
try {
  await checkOut(folder)
  const patterns = positionals.length > 0 ? positionals : chooseFiles(await testPaths(folder))
  process.exitCode = await runTests(folder, ['--concurrency', values.concurrency, ...patterns])
} finally {
  await rm(folder, { recursive: true, force: true })
}
