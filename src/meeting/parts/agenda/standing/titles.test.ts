import { testRows } from '../../../../../test/support/rows.ts'
import { replacesTitle, retitled } from './titles.ts'
import { isTitleVoid } from './wording.ts'

testRows('a title follows only the words that it was made from', retitled, [
  ['Pay 60 for: a) water', 'Pay 60 for:\na) water', 'Pay 55 for:\na) water', 'Pay 55 for: a) water'],
  ['Pay 60 for', 'Pay 60 for:\na) water', 'Pay 55 for:\na) water', 'Pay 55 for'],
  ['Pay 60 i…', 'Pay 60 in May', 'Pay 55 in May', 'Pay 55 in May'],
  ['Pay 60 …', 'Pay 60 in May', 'x'.repeat(201), `${'x'.repeat(199)}…`],
  ['Plots: Rents: Pay 60', 'Pay 60', 'Pay 55', 'Plots: Rents: Pay 55'],
  ['Hens', 'Hens are allowed.', 'Ducks are allowed.', undefined],
  ['Hens', '', 'Ducks are allowed.', undefined],
])

testRows('words replace a title of which they are an edit', replacesTitle, [
  ['To pay 350.', 'To pay 300.', true],
  ['To pay 300 in May', 'To pay 300', false],
  ['We mend it', 'Roof', false],
  ['Budget adopted', 'Budget 2027', false],
])

testRows(
  'a topic stays a heading although the words that were typed under it fell',
  (title, words) =>
    isTitleVoid([], { id: 1, kind: 'motion', title, text: '', outcome: { verdict: 'rejected', words } }),
  [
    ['Changes to the constitution', 'The committee has nine members.', false],
    ['To pay the roofer 300', 'To pay the roofer 350', true],
    ['Rent 60', 'We pay 55.', true],
    ['To pay the roofer 300', undefined, true],
  ],
)
