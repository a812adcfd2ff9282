import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compareRun } from './compare.ts'
import list from './expected.json' with { type: 'json' }

const output = `
test/a.test.ts, server on node: 1.0 s, 1.0 s of a core
failed: test/a.test.ts, server on node: it counts: twice
    AssertionError:
    3 !== 4

5 passed, 1 failed, 0 skipped`
const entry = { file: 'test/a.test.ts', test: 'it counts: twice', message: '3 !== 4', reason: 'Corrected' }

test('a listed failure is excused only with its own message', () => {
  assert.deepEqual(compareRun(output, [entry]), { unexpected: [], expected: [entry], passing: [] })
  assert.equal(compareRun(output, [{ ...entry, message: '409' }]).unexpected.length, 1)
})

test('a listed test that passes is reported, unless its file was not run', () => {
  const mended = { ...entry, test: 'it adds' }
  assert.deepEqual(compareRun(output, [entry, mended, { ...entry, file: 'test/b.test.ts' }]).passing, [
    mended,
  ])
})

test('a run that was cut short proves nothing', () => {
  for (const text of ['', `${output}\ninterrupted`]) assert.throws(() => compareRun(text, []), /its end/)
})

test('each expected failure has a message and a reason', () => {
  assert.deepEqual(
    list.filter(({ message, reason }) => !message || !reason),
    [],
  )
})
