import { like, testRows } from '../../../test/support/rows.ts'
import { runOffOf, termsPut } from './repeat.ts'

const ended = { id: 7, number: 1, census: {}, outcome: {}, tally: [], question: 'Q' }

testRows(
  'a vote is put again on its own terms, and a declaration as a count',
  (more) => termsPut({ ...ended, ...more }, 5),
  [
    [
      { manner: 'hands', minutes: 2 },
      { question: 'Q', item: null, manner: 'hands', minutes: 2 },
    ],
    [
      { manner: 'declared', declared: {}, minutes: 1, item: 3 },
      { question: 'Q', item: 3, minutes: 5 },
    ],
    [
      { signers: [2], census: { class: { name: 'Rowers' } } },
      like({ signers: true, class: { name: 'Rowers', members: [] } }),
    ],
  ],
)

const choice = { kind: 'choice', answers: ['A', 'B', 'C'] }
testRows(
  'the run-off of a choice keeps the words and items of its two leaders',
  (terms, more) => runOffOf({ ...choice, ...terms }, 7, { tally: [2, 1, 3], ...more }),
  [
    [{}, {}, { kind: 'choice', answers: ['A', 'C'], repeats: 7 }],
    [
      { wordings: ['a', 'b', 'c'], items: [4, 5] },
      { leastCast: { met: true } },
      like({ wordings: ['a', 'c'], items: [4] }),
    ],
    [{}, { carried: true }, null],
    [{}, { leastCast: { met: false } }, null],
    [{}, { tally: [0, 0, 0] }, null],
    [{ kind: 'motion' }, {}, null],
  ],
)
