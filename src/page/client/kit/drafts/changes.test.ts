import { testRows } from '../../../../../test/support/rows.ts'
import { noChanges, unsavedIn, withChange } from './changes.ts'

const text = (base, typed) => ({ changed: { text: typed }, base: { text: base } })

testRows('a draft has only what is neither as it began nor stored by now', unsavedIn, [
  [text('a', 'b'), { text: 'a', place: 'Hut' }, text('a', 'b')],
  [text('a', 'b'), { text: 'c' }, text('a', 'b')],
  [text('a', 'b'), { text: 'b' }, noChanges],
  [text('a', 'a'), { text: 'c' }, noChanges],
  [text([1], [1]), { text: [1] }, noChanges],
  [text(undefined, null), {}, text(undefined, null)],
  [text(null, ''), { text: null }, text(null, '')],
])

testRows('a change keeps the version that it began from', withChange, [
  [noChanges, { text: 'b' }, { text: 'a', place: 'Hut' }, text('a', 'b')],
  [text('a', 'b'), { text: 'bb' }, { text: 'c' }, text('a', 'bb')],
  [text('a', 'b'), { text: 'bb' }, { text: 'b' }, text('b', 'bb')],
  [text(undefined, 'b'), { text: 'bb' }, { text: 'c' }, text(undefined, 'bb')],
])
