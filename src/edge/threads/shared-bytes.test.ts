import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deflatePieces, inflatePieces } from './shared-bytes.ts'

test('a deflated text comes back in short pieces, with the same bytes wherever those end', () => {
  for (const text of ['', 'Åsa', '😀'.repeat(2 ** 17), `Å${'😀'.repeat(2 ** 17)}`]) {
    const pieces = [...inflatePieces(structuredClone(deflatePieces(Buffer.from(text))))]
    assert.ok(Buffer.concat(pieces).equals(Buffer.from(text)), `a text of ${text.length}`)
    assert.ok(pieces.every(({ length }) => length <= 128 * 1024))
  }
})
