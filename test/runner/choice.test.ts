import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { readArguments } from '../support/arguments.ts'
import { readImporters, testsOf } from '../support/changed.ts'
import { compileTests } from '../support/compile.ts'
import { noteResults, readFailed } from '../support/failed.ts'
import { listJobs, runNamesOf, shardOf, testFiles } from '../support/jobs.ts'
import { isPureTest } from '../support/pure-tests.ts'

const tests = testFiles()
const importers = readImporters()

for (const [file, ...names] of [
  ['src/association/members/store.ts', 'test/association/members/groups'],
  ['src/association/sign-in/organisers.ts', 'test/association/sign-in/sign-in-github'],
  ['src/association/mail/body.ts', 'test/association/mail/browser/mail-look'],
  ['src/meeting/long/standing-officers.ts', 'src/meeting/long/phases'],
  [
    'src/page/client/meeting/desk/notes.tsx',
    'test/page/meeting/desk/assembly-page',
    'test/page/meeting/journeys/assembly-evening',
  ],
  ['src/texts/de/members.json', 'test/page/organise/members/members-page'],
  ['src/access/group-scope.ts', 'test/association/api/roles'],
  ['test/support/mailing-club.ts', 'test/association/api/join/own-matters'],
  ['test/association/api/who-may-call.txt', 'test/association/api/who-may-call'],
  ['test/releases/dumps/votes-111.sql.gz', 'test/releases/votes'],
  ['src/meeting/parts/declared/put.ts', 'test/meeting/parts/declared'],
  ['src/meeting/voting/repeat.ts', 'test/page/meeting/desk/assembly-page'],
  ['src/meeting/store/seals.ts', 'test/meeting/minutes/minutes'],
  ['src/association/sign-in/schema.ts', 'test/releases/data', 'src/tables', 'src/doors'],
  ['test/build/echo-door.ts', 'test/build/add-door'],
  ['test/support/compile.ts', 'test/runner/runner'],
  ['README.md', 'test/docs/docs-pages'],
  ['nginx.conf', 'test/deployment/nginx'],
])
  test(`--changed finds the tests of ${file}, and not those of another door`, () => {
    const chosen = testsOf([file], tests, importers)
    for (const name of names) assert.ok(chosen.includes(`${name}.test.ts`), name)
    assert.ok(!chosen.includes('test/topic/redis.test.ts'))
  })

test('--changed finds a test for every file of test/support', () => {
  const files = readdirSync('test/support', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.includes('.'))
    .map((name) => join('test/support', name))
  assert.deepEqual(
    files.filter((file) => testsOf([file], tests, importers).length === 0),
    [],
  )
})

test('--changed chooses no page for code that only the server runs', () => {
  const chosen = testsOf(['src/meeting/parts/declared/put.ts'], tests, importers)
  assert.deepEqual(
    chosen.filter((file) => file.startsWith('test/page/')),
    [],
  )
})

test('a changed test brings only itself', () => {
  assert.deepEqual(testsOf([tests[0]], tests, importers), [tests[0]])
})

test('a test is pure unless its imports lead to a database, a server or another process', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'plenum-pure-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const pure = ['src/counting/meek.test.ts', 'src/meeting/voting/right.test.ts']
  const files = [...pure, 'src/presence/service.test.ts', 'test/chat/chat.test.ts', 'test/demo/dev.test.ts']
  const { inputs } = await compileTests(files, folder)
  assert.deepEqual(
    files.filter((file) => isPureTest(file, inputs)),
    pure,
  )
})

test('the shards have each run once', () => {
  const jobs = listJobs(readArguments(['--all']))
  const shards = ['1/3', '2/3', '3/3'].map((text) => shardOf(jobs, readArguments(['--shard', text]).shard))
  assert.deepEqual(shards.flat().flatMap(runNamesOf).toSorted(), jobs.flatMap(runNamesOf).toSorted())
  for (const text of ['0/3', '4/3', '2']) assert.throws(() => readArguments(['--shard', text]), /1\/3/)
})

test('a shard has every runtime of its files', () => {
  const jobs = listJobs(readArguments(['--all']))
  const files = [1, 2, 3].flatMap((number) => [
    ...new Set(shardOf(jobs, { number, count: 3 }).flatMap((job) => job.files)),
  ])
  assert.deepEqual(
    files.filter((file, index) => files.indexOf(file) !== index),
    [],
  )
})

test('--failed repeats a file on its runtime, until it passes', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'plenum-failed-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'failed.json')
  const [onNode, onDeno] = ['node', 'deno'].map((host) => `test/chat/chat.test.ts on ${host}`)
  noteResults([onNode, onDeno], new Set([onNode]), file)
  noteResults([onNode], new Set([onNode]), file)
  const jobs = listJobs({ scope: 'failed', patterns: readFailed(file), runtime: undefined })
  assert.deepEqual(jobs.flatMap(runNamesOf), [onDeno])
  noteResults([onDeno], new Set([onDeno]), file)
  assert.deepEqual(readFailed(file), [])
})
