import assert from 'node:assert/strict'
import { test } from 'node:test'
import { testRows } from '../../../../../test/support/rows.ts'
import { markedPieces, piecesOf } from './edits.ts'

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

const marksIn = (before: string, after: string): string[] =>
  markedPieces(before, after).flatMap(({ struck, added }) => (struck + added ? `${struck}|${added}` : []))

testRows('a mark is on something that a reader can see', marksIn, [
  ['No oil- gas here', 'No oil-,gas here', ['oil- gas|oil-,gas']],
  ['We pay. We sing.', 'We pay.\nWe sing.', ['pay. We|pay.\nWe']],
  ['Pay 1 200 euros in März', 'Pay 1\u00a0200\u00a0euros  in Ma\u0308rz', []],
  ['Pay 5 euros', 'Pay\u00a06 euros', ['5|6']],
])
