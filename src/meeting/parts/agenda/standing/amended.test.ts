import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asAmended } from './amended.ts'
import { piecesOf } from './edits.ts'

const original = 'The fee rises to 1,200 euros from 1 January. Juniors pay half.'

test('a change is marked in whole words and amounts, and neighbouring words are one change', () => {
  assert.deepEqual(piecesOf(original, 'The fee rises to 1,100 euros from 15 March. Juniors pay half.'), [
    { kept: 'The fee rises to ', struck: '1,200', added: '1,100' },
    { kept: ' euros from ', struck: '1 January', added: '15 March' },
    { kept: '. Juniors pay half.', struck: '', added: '' },
  ])
})

test('texts that share little are shown one after the other', () => {
  const [before, after] = ['a '.repeat(2000), 'b '.repeat(2000)]
  assert.deepEqual(piecesOf(before, after), [{ kept: '', struck: before, added: after }])
})

test('a second amendment keeps what the first has changed, unless both change the same words', () => {
  const first = original.replace('1,200', '1,100')
  assert.equal(asAmended(original, { original, text: first }), first)
  assert.equal(
    asAmended(first, { original, text: original.replace('half', 'nothing') }),
    'The fee rises to 1,100 euros from 1 January. Juniors pay nothing.',
  )
  assert.equal(asAmended(first, { original, text: original.replace('1,200', '900') }), null)
  assert.equal(asAmended(first, { text: 'Make it less' }), null)
})
