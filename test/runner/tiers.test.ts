import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Choice, hosts, listJobs, marksOf, testFiles, tierOf } from '../support/jobs.ts'
import { folderTiers, type Tier } from '../tiers.ts'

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
  assert.deepEqual(tiersOf('test/runtimes/conformance'), ['first', 'first', 'first'])
  assert.deepEqual(tiersOf('test/association/webhooks/webhooks'), ['first', 'second', null])
  assert.deepEqual(tiersOf('test/association/mail/browser/mail-look'), ['second', null, null])
  assert.deepEqual(tiersOf('test/page/meeting/page'), ['second', null, null])
  assert.deepEqual(tiersOf('test/page/meeting/journeys/secret-page'), ['first', null, null])
})

test('every folder of test/tiers.ts has a test, and every mark is known', () => {
  const isUsed = (folder) => files.some((file) => file.includes(`${folder.replace('*', '')}/`))
  assert.deepEqual(
    Object.keys(folderTiers).filter((folder) => !isUsed(folder)),
    [],
  )
  assert.deepEqual(new Set(files.flatMap(marksOf)), new Set(['deno', 'newest', 'slow']))
})

test('--all runs every file once on Node, and both tiers on the other runtimes', () => {
  const all = chosen({ scope: 'all' })
  assert.deepEqual(
    all.filter((run) => run.endsWith(' on node')),
    files.map((file) => `${file} on node`),
  )
  assert.deepEqual(all, runsOf('quick', 'first', 'second').toSorted())
})

test('`npm test` and --rest make up the first tier, and a file is in both only for its random cases', () => {
  const [early, rest] = [chosen({ scope: 'quick' }), chosen({ scope: 'rest' })]
  assert.deepEqual([...new Set([...early, ...rest])].toSorted(), runsOf('quick', 'first').toSorted())
  const twice = early.filter((run) => rest.includes(run))
  assert.ok(twice.includes('src/topic/ring.test.ts on node'))
  assert.ok(!twice.includes('test/quick/doors.test.ts on node'))
})

test('a file that is named runs on Node alone, unless a runtime is named too', () => {
  const patterns = ['test/runtimes/conformance']
  assert.deepEqual(chosen({ patterns }), ['test/runtimes/conformance.test.ts on node'])
  assert.deepEqual(chosen({ patterns, runtime: 'deno' }), ['test/runtimes/conformance.test.ts on deno'])
})
