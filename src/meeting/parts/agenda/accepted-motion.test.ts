import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addItem, changeItem } from './items.ts'

/** The titles once members' motions A and B have been accepted. */
function titlesAfter(titles: string[], more = {}): string[] {
  let agenda = titles.reduce((all, title, n) => addItem(all, { title }, null, false, n + 1), [])
  for (const [n, title] of ['A', 'B'].entries()) {
    agenda = addItem(agenda, { title, kind: 'motion' }, 7, false, 11 + n)
    agenda = changeItem(agenda, 11 + n, { state: 'planned', ...more }, { asked: null, isFixed: false })
  }
  return agenda.map(({ title }) => title)
}

test('an accepted motion follows the item for motions, or else comes before the close', () => {
  for (const expected of [
    ['Motions', 'A', 'B', 'Elections', 'Close of congress'],
    ['Anträge', 'A', 'B', 'Wahlen'],
    ['Elections', 'Motions', 'A', 'B'],
    ['Elections', 'A', 'B', 'Close of congress'],
    ['Close of the season', 'Motions of the board', 'Elections', 'A', 'B'],
  ])
    assert.deepEqual(titlesAfter(expected.filter((title) => title.length > 1)), expected)
})

test('a place that a person names comes before any guess', () => {
  assert.deepEqual(titlesAfter(['Motions', 'Elections'], { before: 1 }), ['A', 'B', 'Motions', 'Elections'])
})
