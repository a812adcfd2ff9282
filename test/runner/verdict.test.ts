import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { promisify } from 'node:util'
import { readArguments } from '../support/arguments.ts'
import { forgetMissingRuns, noteResults, readFailed } from '../support/failed.ts'
import { Tally } from '../support/tally.ts'

const folder = mkdtempSync(join(tmpdir(), 'plenum-verdict-'))
after(() => rmSync(folder, { recursive: true }))

const relay = join(folder, 'relay.mjs')
writeFileSync(
  relay,
  `import { run } from 'node:test'
  const [file, testNamePatterns] = process.argv.slice(2)
  const events = await run({ files: [file], testNamePatterns }).toArray()
  console.log(JSON.stringify(events))`,
)

/** The summary of a strict run of these tests. They need a process that is no test's. */
async function reportOf(code: string, title?: string): Promise<string> {
  const file = join(folder, 'starter.mjs')
  writeFileSync(file, `import { suite, test } from 'node:test'\n${code}`)
  const args = title === undefined ? [relay, file] : [relay, file, title]
  const { stdout } = await promisify(execFile)(process.execPath, args, { env: {} })
  const tally = new Tally(title)
  for (const event of JSON.parse(stdout)) tally.count(event, 'job')
  tally.endJob('job')
  tally.failUnexpectedSkips()
  tally.failEmptyRun()
  return tally.report().join('\n')
}

const twoTests = `suite('both', () => { test('one', () => {}); test('other', () => {}) })`

test('a title that matches nothing fails the run', async () => {
  assert.match(await reportOf(twoTests, 'neither'), /no test with the title "neither" has run/)
})

test('the tests that a title leaves out do not fail a strict run', async () => {
  assert.match(await reportOf(twoTests, 'one'), /1 passed, 0 failed, 0 skipped/)
})

test('a run fails if all its tests are skipped', async () => {
  const code = `test('one', { skip: 'only root mounts a disk' }, () => {})`
  assert.match(await reportOf(code), /no test has run/)
})

test('a file fails if its process ends before its tests do', async () => {
  const code = `test('first', () => {})
    test('leaves', () => new Promise(() => setTimeout(() => process.exit(0), 200)))
    test('last', () => {})`
  assert.match(await reportOf(code), /failed: job: its process ended/)
})

test('a file without a test fails', async () => {
  assert.match(await reportOf(''), /failed: job: its process ended without a test/)
})

test('a test that is marked as to do has not passed', async () => {
  assert.match(await reportOf(`${twoTests}; test.todo('later')`), /2 passed, 1 failed, 1 skipped/)
})

test('--failed says once that a failed file is gone', () => {
  const file = join(folder, 'failed.json')
  noteResults(['kept', 'renamed'], new Set(), file)
  assert.throws(() => forgetMissingRuns(['kept'], file), /\nrenamed$/)
  forgetMissingRuns(['kept'], file)
  assert.deepEqual(readFailed(file), ['kept'])
})

for (const [args, reason] of [
  [['test/runner', 'sing-in'], /no test file has "sing-in"/],
  [['test/runner', 'src/topic/ring', '--runtime', 'deno'], /"src\/topic\/ring".*on deno/],
  [['test/runner', ''], /is empty/],
  [['test/runner', '--title', '('], /Invalid regular expression/],
  [['test/runner', '--title', 'one', '--record'], /whole files/],
  [['--failed', '--runtime', 'deno'], /no other choice/],
] as const)
  test(`the runner refuses ${JSON.stringify(args)}`, () => {
    assert.throws(() => readArguments(args), reason)
  })
