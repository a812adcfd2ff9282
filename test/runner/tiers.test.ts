import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Choice, hosts, listJobs, marksOf, testFiles, tierOf } from '../support/jobs.ts'
import { fileTiers, folderTiers, type Tier } from '../tiers.ts'

const files = testFiles()

const chosen = (choice: Partial<Choice>): string[] =>
  listJobs({ scope: 'named', patterns: [], runtime: undefined, ...choice })
    .flatMap((job) => job.files.map((file) => `${file} on ${job.runtime}`))
    .toSorted()

const runsOf = (...tiers: Tier[]): string[] =>
  hosts.flatMap((host) =>
    files.filter((file) => tiers.includes(tierOf(file, host))).map((file) => `${file} on ${host}`),
  )

test('the innermost folder gives the tier, and a mark adds a runtime', () => {
  const tiersOf = (name) => hosts.map((host) => tierOf(`${name}.test.ts`, host))
  assert.deepEqual(tiersOf('src/topic/ring'), ['quick', null, null])
  assert.deepEqual(tiersOf('src/topic/signature'), ['first', null, null])
  assert.deepEqual(tiersOf('test/runtimes/conformance'), ['first', 'first', 'second'])
  assert.deepEqual(tiersOf('test/association/webhooks/webhooks'), ['first', 'second', null])
  assert.deepEqual(tiersOf('test/association/mail/browser/mail-look'), ['second', null, null])
  assert.deepEqual(tiersOf('test/page/meeting/page'), ['second', null, null])
  assert.deepEqual(tiersOf('test/page/meeting/journeys/secret-page'), ['first', null, null])
  assert.equal(tiersOf('test/meeting/long/events-model')[0], 'second')
})

test('every folder of test/tiers.ts has a test, and every mark is known', () => {
  const isUsed = (folder) => files.some((file) => file.includes(`${folder.replace('*', '')}/`))
  assert.deepEqual(
    Object.keys(folderTiers).filter((folder) => !isUsed(folder)),
    [],
  )
  assert.deepEqual(
    Object.keys(fileTiers).filter((file) => !files.includes(file)),
    [],
  )
  assert.deepEqual(new Set(files.flatMap(marksOf)), new Set(['deno', 'slow']))
})

test('--all runs every file once on Node, and both tiers on the other runtimes', () => {
  const all = chosen({ scope: 'all' })
  assert.deepEqual(
    all.filter((run) => run.endsWith(' on node')),
    files.map((file) => `${file} on node`),
  )
  assert.deepEqual(all, runsOf('quick', 'first', 'second').toSorted())
})

test('--first runs each file of the first tier once, with those of `npm test`', () => {
  assert.deepEqual(chosen({ scope: 'first' }), runsOf('quick', 'first').toSorted())
  assert.deepEqual(chosen({ scope: 'quick' }), runsOf('quick').toSorted())
})

test('the files of one folder that share a server are one job', () => {
  const patterns = ['test/meeting/real/', 'test/meeting/long/borda.', 'test/meeting/long/backlog.']
  const jobs = listJobs({ scope: 'named', patterns, runtime: undefined })
  assert.deepEqual(
    jobs.map(({ name }) => name),
    [
      'test/meeting/long/backlog.test.ts',
      'test/meeting/long, files that share',
      'test/meeting/real, files that share',
    ],
  )
  assert.deepEqual(
    jobs[2].files,
    files.filter((file) => file.startsWith(patterns[0])),
  )
})

test('a file that is named runs on Node alone, unless a runtime is named too', () => {
  const patterns = ['test/runtimes/conformance']
  assert.deepEqual(chosen({ patterns }), ['test/runtimes/conformance.test.ts on node'])
  assert.deepEqual(chosen({ patterns, runtime: 'deno' }), ['test/runtimes/conformance.test.ts on deno'])
})
