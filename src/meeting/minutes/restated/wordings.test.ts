import { like, testRows } from '../../../../test/support/rows.ts'
import { rewordItem, withWording, wordingAt, wordingsIn } from './wordings.ts'

const was = 'Buy a new boat'
const value = 'Buy oars'
const wording = { field: 'wording', id: 1, was, value }

testRows(
  'an item follows a correction only where it had the sealed words',
  (item) => rewordItem(item, wording),
  [
    [
      { title: was, text: '' },
      { title: value, text: '' },
    ],
    [
      { title: 'Buy a new…', text: was },
      { title: value, text: value },
    ],
    [
      { title: 'Buy', text: was },
      { title: 'Buy', text: value },
    ],
    [
      { title: 'Boats…', text: 'Ours leaks' },
      { title: 'Boats…', text: 'Ours leaks' },
    ],
  ],
)

const headed = (heading: string) => ({ subjects: [{ headings: ['Fleet', heading] }] })

/** The third item has the same words by chance. */
const factsWith = (words: string) => ({
  items: [
    { id: 1, title: words, text: words },
    { id: 2, parent: 1, title: 'Colour', text: '' },
    { id: 3, title: was, text: was },
  ],
  polls: [
    { id: 1, item: 1, question: `Adopt “${words}”?`, decision: { text: words }, standing: { text: words } },
    { id: 2, item: 2, decision: headed(words) },
    { id: 3, item: 2 },
    { id: 4, item: 3, decision: headed(was) },
  ],
})

testRows('corrected words reach the decision, its item and the headings below it', withWording, [
  [factsWith(was), wording, factsWith(value)],
  [factsWith(was), { ...wording, id: 9 }, factsWith(was)],
])

function historyAfter(corrections: object[]) {
  const notes = corrections.map((one) => ({
    name: 'Sue',
    added: '2026-03-15',
    restated: [{ ...wording, ...one }],
  }))
  return wordingAt({ id: 1 }, wordingsIn(notes))
}

testRows('a decision keeps its sealed words, and all others that were sent', historyAfter, [
  [[{}], { by: 'Sue', at: '2026-03-15', earlier: [was], sent: [] }],
  [[{ id: 2 }], null],
  [[{ field: 'title' }], null],
  [[{ isAfterSending: true }], like({ earlier: [was], sent: [was] })],
  [[{ value: 'Buy sails' }, {}], like({ earlier: [was], sent: [] })],
  [[{}, { value: was }], null],
  [[{}, { value: was, isAfterSending: true }], like({ earlier: [value], sent: [value] })],
])
