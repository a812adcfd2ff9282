import { amendment, carried, item, motion, subMotion } from '../../../../../test/support/page-state.ts'
import { testRows } from '../../../../../test/support/rows.ts'
import {
  backgroundOf,
  indentOf,
  isLeftUndecided,
  takeItems,
  takesSubItems,
  textBelow,
  withText,
} from './items.ts'

testRows('news of items are merged', (news) => takeItems([item(1), item(2)], news), [
  [{ items: [{ id: 2, text: 'New' }] }, [item(1), item(2, { text: 'New' })]],
  [{ items: [item(3)], order: [3, 1, 4] }, [item(3), item(1)]],
])

testRows('an amended motion keeps its text as moved', withText, [
  [{ text: 'A' }, 'B', { text: 'B', original: 'A' }],
  [{ text: 'B', original: 'A' }, 'C', { text: 'C', original: 'A' }],
])

const reasoned = { background: 'It leaks' }

testRows('the background of the last of these items', (...agenda) => backgroundOf(agenda, agenda.at(-1)), [
  [item(5), item(1, reasoned), subMotion(2, 'independent'), 'It leaks'],
  [motion(reasoned), subMotion(2, 'clause'), 'It leaks'],
  [motion(reasoned), subMotion(2, 'clause', { background: 'Its own' }), 'Its own'],
  [motion({ ...reasoned, wasHeading: true }), subMotion(2, 'rival'), undefined],
  [motion({ ...reasoned, text: '' }), subMotion(2, 'rival'), undefined],
  [item(1, reasoned), item(2, { parent: 1 }), undefined],
])

const stopped = { outcome: { verdict: 'undecided' } }

testRows('the first of these items is left undecided', (...agenda) => isLeftUndecided(agenda, agenda[0]), [
  [motion(), false],
  [motion(stopped), true],
  [motion(), subMotion(2, 'clause', carried), subMotion(3, 'clause'), true],
  [motion({ ...stopped, voted: true }), false],
  [motion({ ...stopped, state: 'withdrawn' }), false],
  [motion({ ...stopped, state: 'postponed' }), false],
  [subMotion(2, 'clause', stopped), motion(), false],
  [motion(stopped), subMotion(2, 'rival', { outcome: { verdict: 'chosen' } }), false],
])

testRows('a motion’s words are not shown twice', (one) => textBelow(one).text, [
  [motion({ text: 'Title\n1' }), ''],
  [motion(), 'Pay 120 in May'],
  [item(1, { text: 'Title 1' }), 'Title 1'],
])

const levels = [item(1), item(2, { parent: 1 }), item(3, { parent: 2 })]

testRows(
  'an item’s indent, and whether it takes sub-items',
  (one) => [indentOf(levels, one), takesSubItems(levels, one)],
  [
    [levels[0], ['', true]],
    [levels[1], ['under', true]],
    [levels[2], ['under deep', false]],
    [amendment(4, 'A'), ['under', false]],
    [item(4, { isTask: true }), ['', false]],
    [item(4, { state: 'withdrawn' }), ['', false]],
  ],
)
