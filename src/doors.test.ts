import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { inOrder, ownMigrations } from './db/schema.ts'
import { doors } from './doors.ts'

/**
 * Hashes of the SQL of released migrations, ignoring whitespace. A changed text under an old number would run in new
 * databases only.
 */
const released = [
  'f579b7f9f6969652',
  'db67c7d5056a782a',
  'e7f67a3213cae07c',
  'adf461696c17c0a3',
  '8f9b3fda0878367e',
  'c62de4737ace47fa',
  '10b7efbaab521ae8',
  '2dd08eb20cb389b8',
  '0c21a8ddddb6c944',
  '1693594a60bf8159',
  '6c3749c763b9daa2',
  '0b7df7285c78afcc',
  'abe382fbcc130f15',
  'ece0f31b1187a878',
  '98c5d0954a55f6d2',
  'c78a5a2b26501c18',
  '97b36d9ce81d71fd',
  '895dd67515f1f2b8',
  'bca2d3101b7293e3',
  'f165e6e6d42f7f27',
  '09c41ee8ae8bc82d',
]

test('migrations are numbered from 1 without gaps, and released ones are unchanged', () => {
  const steps = inOrder([ownMigrations, ...doors.map(({ schema }) => schema.migrations)])
  assert.deepEqual(
    steps.map(({ version }) => version),
    Array.from(steps, (_, index) => index + 1),
  )
  const hashes = steps.map(({ statements }) =>
    createHash('sha256').update(statements.join(';').replace(/\s+/g, ' ').trim()).digest('hex').slice(0, 16),
  )
  assert.deepEqual(hashes.slice(0, released.length), released)
})

test('no two doors use the same schema version', () => {
  const taken = [ownMigrations, ...doors.map(({ schema }) => schema.migrations)]
    .flatMap((steps) => Object.keys(steps).map(Number))
    // Version 1 is shared by the lease and the meetings.
    .filter((version) => version > 1)
  assert.deepEqual([...new Set(taken)], taken)
})

/** The places where the core mentions a door, each identified by a part of its line. */
const mentions: Record<string, readonly string[]> = {
  // Released migrations never change, and they fixed the name of the lease's row.
  'db/schema.ts': ["door = 'meetings'", "door in ('meetings',", 'serves the meetings now'],
  'db/lease.ts': ["mainRow = 'meetings'"],
  // These sentences explain a part of the core by an example. No code depends on them, and people would see a change.
  'config/server-flags.ts': ['is served (`-topic`)', 'Where `/__meetingstatus`'],
  'db/pooler.ts': ['who serves the meetings', 'heard of the chat'],
  'edge/metrics.ts': ['to all in a meeting'],
  'edge/notice.ts': ['the link that you got for the meeting'],
}

test('the code of the core names no door, except in the listed texts', () => {
  const names: string[] = doors.map(({ name }) => name)
  // HTML has documents too, and a bus has topics: these count only as a door's identifier, name, flag or path.
  const patterns = names.map((name) =>
    ['document', 'topic'].includes(name)
      ? `${name}Door|(?:name|door)\\W+${name}'|\\('${name}'|\\W-${name}|/${name}s?[/']`
      : name,
  )
  const naming = new RegExp(patterns.join('|'), 'i')
  const core = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file) && file !== 'doors.ts')
    .filter((file) => ![...names, 'page/client'].some((folder) => file.startsWith(`${folder}/`)))
  const found = core.flatMap((file) => {
    const lines = readFileSync(new URL(file, import.meta.url), 'utf8')
      .split('\n')
      .filter((line) => naming.test(line) && !/^\s*(?:\/\/|\/?\*)/.test(line))
      .map((line) => mentions[file]?.find((part) => line.includes(part)) ?? line)
    return lines.map((line) => `${file}: ${line}`)
  })
  const listed = Object.entries(mentions).flatMap(([file, parts]) => parts.map((part) => `${file}: ${part}`))
  assert.deepEqual(new Set(found), new Set(listed))
})

test('only the replica calls the `apply` of a door', () => {
  const sources = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file) && !file.startsWith('page/client/'))
    .sort()
  // A definition is not a call, and neither is a private method of this name.
  const call = /(?<!#|function )\bapply\((?!.*\) \{$)|\bapply as \w+(?:,| \})/m
  const callers = sources.filter((file) => call.test(readFileSync(new URL(file, import.meta.url), 'utf8')))
  // The meeting's own `apply` passes each fact on to the parts of an assembly.
  assert.deepEqual(callers, ['hub/replica.ts', 'meeting/assembly/parts.ts'])
})
