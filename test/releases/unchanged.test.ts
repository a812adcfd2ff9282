import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { checksumLine, listDumps } from './dump-files.ts'

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')

test('no dump is edited or removed', () => {
  assert.deepEqual(
    listDumps().map(checksumLine).toSorted(),
    read('dumps/SHA256SUMS').trim().split('\n').toSorted(),
  )
})
