import { testRows } from '../../../../test/support/rows.ts'
import { apartFrom, togetherWith } from './together.ts'

const choice = { answers: ['A', 'B'] }
const each = { ...choice, election: { method: 'each', seats: 1 } }
const ranked = { ...choice, election: { method: 'meek', seats: 1 } }
const totals = (papers, tally, blank, more?) => ({ totals: { papers, tally, blank, ...more } })
const [first, second] = [
  [1, 2],
  [2, 1],
]

testRows('a few papers are published only together with the ballots online', togetherWith, [
  [choice, totals(2, [1, 0], 1), [1, 1, null, 'unread'], totals(5, [1, 2], 2)],
  [each, totals(1, [1, 0], 0), [[1, -1]], totals(2, [2, 0], 0, { against: [0, 1] })],
  [ranked, { rankings: [second] }, [first, null, second], { rankings: [first, second, second] }],
])

testRows('a recount takes the ballots online out again, and notices a missing one', apartFrom, [
  [choice, totals(5, [1, 2], 2), [1, 1, null, 'unread'], totals(2, [1, 0], 1)],
  [choice, { ...totals(0, [0, 0], 0), rankings: [] }, [], null],
  [
    ranked,
    { rankings: [first, first, second, second, second] },
    [second, second],
    { rankings: [first, first, second] },
  ],
  [ranked, { rankings: [first, second] }, [first, second, second], null],
])
