import assert from 'node:assert/strict'
import { test } from 'node:test'
import { both, change } from './change.ts'
import { changeIn } from './part.ts'

const merged = (one, other) => both(change({ lines: [], ...one }), change({ lines: [], ...other })).write

test('two writes of one part are both kept, in their order', () => {
  const { write } = both(changeIn('hall', [], { gone: [1] }), changeIn('hall', [], { gone: [2] }))
  assert.deepEqual(write.parts, { hall: [{ gone: [1] }, { gone: [2] }] })
})

test('lists are joined, and so are the writes of the assembly', () => {
  const said = [{ principal: 1, holder: 2 }]
  assert.deepEqual(
    merged({ depart: [1], assembly: { quorate: false } }, { depart: [2], assembly: { said } }),
    {
      lines: [],
      depart: [1, 2],
      assembly: { quorate: false, said },
    },
  )
})

test('two values for one field are a fault, and neither is dropped', () => {
  assert.throws(() => merged({ ban: { member: 2, by: 1 } }, { ban: { member: 3, by: 1 } }), /ban/)
  assert.throws(() => merged({ assembly: { quorate: false } }, { assembly: { quorate: true } }), /quorate/)
})
