import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Choice, hosts, isListed, listJobs, testFiles } from '../support/jobs.ts'
import { firstTier, quick, secondTier } from '../tiers.ts'

const files = testFiles()

const chosen = (choice: Partial<Choice>): string[] =>
  listJobs({ scope: 'named', patterns: [], runtime: undefined, ...choice })
    .flatMap((job) => job.files.map((file) => `${file} on ${job.runtime}`))
    .toSorted()

const runsOf = (tier: typeof firstTier): string[] =>
  hosts.flatMap((host) =>
    files.filter((file) => isListed(tier[host], file)).map((file) => `${file} on ${host}`),
  )

test('every test file is in a tier of test/tiers.ts', () => {
  const unlisted = files.filter((file) => !isListed([...firstTier.node, ...secondTier.node], file))
  assert.deepEqual(unlisted, [])
})

test('every entry of test/tiers.ts matches a test file', () => {
  const entries = [quick, firstTier, secondTier].flatMap((lists) => Object.values(lists).flat())
  const unmatched = entries.filter((entry) => !files.some((file) => isListed([entry], file)))
  assert.deepEqual(unmatched, [])
})

test('--all runs both tiers, and nothing is in both', () => {
  assert.deepEqual(chosen({ scope: 'all' }), [...runsOf(firstTier), ...runsOf(secondTier)].toSorted())
})

test('`npm test` and --rest make up the first tier, and a file is in both only for its random cases', () => {
  const [early, rest] = [chosen({ scope: 'quick' }), chosen({ scope: 'rest' })]
  assert.deepEqual([...new Set([...early, ...rest])].toSorted(), runsOf(firstTier).toSorted())
  const twice = early.filter((run) => rest.includes(run))
  assert.ok(twice.includes('src/topic/ring.test.ts on node'))
  assert.ok(!twice.includes('test/operations/doors.test.ts on node'))
})

test('a file that is named runs on Node alone, unless a runtime is named too', () => {
  const patterns = ['test/meeting/conformance']
  assert.deepEqual(chosen({ patterns }), ['test/meeting/conformance.test.ts on node'])
  assert.deepEqual(chosen({ patterns, runtime: 'deno' }), ['test/meeting/conformance.test.ts on deno'])
})
