import { like, testRows } from '../../../test/support/rows.ts'
import { successionOf, withoutSeat } from './succession.ts'
import { decide } from './outcome.ts'
import { moreThanHalf } from './needed.ts'
import { runOffIn } from './seats.ts'
import { afterTiebreak, standDown } from './lots.ts'
import { reasonsFor } from './reasons.ts'

const answers = ['A', 'B', 'C', 'D']

/** A paper is written as its names, in order: "AB" marks or ranks A and B. */
function count(method, papers, { majority = null, ...more } = {}) {
  const isMarked = ['single', 'limited', 'approval'].includes(method)
  const ballots = papers.split(' ').map((paper) => ({
    choice: answers.map((name) => (isMarked ? Number(paper.includes(name)) : paper.indexOf(name) + 1)),
    weight: 1_000_000n,
    source: 'online',
  }))
  const terms = {
    kind: 'election',
    answers,
    election: { method, seats: 1, ...more },
    majority,
    barred: [],
    census: { entitled: 10 },
  }
  return { ...terms, outcome: decide(terms, ballots, { heads: 10, shares: 0n }) }
}
const half = { majority: moreThanHalf }
const gives = (successors, more?) => ({ successors, tied: [], lots: [], ...more })
const passed = (name, successors, more?) => ({ name, ...gives(successors, more) })
const inOrder = (more?) => count('approval', 'ABC AB A', more)
const clear = (more?) => count('single', 'A A A A A A A B B C C D', { ...half, ...more })
const drawLast = (among) => among.at(-1)

testRows('a freed seat goes to the next who has enough votes', successionOf, [
  [inOrder(), [], 'A', gives(['B'])],
  [inOrder(), [], 'B', null],
  [inOrder({ seats: 2 }), [], 'A', gives(['C'])],
  [inOrder({ seats: 3 }), [], 'A', gives([])],
  [inOrder({ withdrawn: [1] }), [], 'A', gives(['C'])],
  [inOrder(half), [], 'A', gives(['B'])],
  [inOrder(half), [passed('A', ['B'])], 'B', gives([])],
  [inOrder({ majority: { ...moreThanHalf, by: 'shares' } }), [passed('A', ['B'])], 'B', gives([])],
  [inOrder({ majority: { ...moreThanHalf, minimum: { need: [3, 10], atLeast: true } } }), [], 'A', gives([])],
  [
    inOrder({ majority: { ...moreThanHalf, minimum: { need: [2, 10], atLeast: true } } }),
    [],
    'A',
    gives(['B']),
  ],
  [inOrder(), [], 'A', undefined, { unavailable: ['B', 'X'] }, gives(['C'])],
  [inOrder(), [], 'A', undefined, { byRunOff: ['C'] }, gives(['C'])],
  [inOrder(), [], 'A', undefined, { byRunOff: ['B', 'C'] }, null],
  [inOrder({ seats: 2 }), [], 'A', undefined, { byRunOff: ['B'] }, null],
  [inOrder({ seats: 2 }), [], 'A', undefined, { byRunOff: ['A'] }, null],
  [count('approval', 'ABC A'), [], 'A', gives([], { tied: ['B', 'C'] })],
  [count('approval', 'ABC A'), [], 'A', drawLast, gives(['C'], { lots: ['C'] })],
  [count('approval', 'ABC A', { openTie: true }), [], 'A', drawLast, like({ tied: ['B', 'C'] })],
  [count('approval', 'ABD A', { reopen: true }), [], 'A', gives([])],
  [count('approval', 'ABC', { seats: 2 }), [], 'A', gives(['B', 'C'])],
  [count('limited', 'A A B'), [], 'A', gives(['B'])],
  [count('limited', 'A A B', half), [], 'A', gives([], { runOff: ['B', 'C', 'D'] })],
  [clear(), [], 'A', gives([], { runOff: ['B', 'C'] })],
  [clear({ dropsLast: true, reopen: true }), [], 'A', gives([], { runOff: ['B', 'C'] })],
  [clear({ withdrawn: [1] }), [], 'A', gives([], { runOff: ['C', 'D'] })],
  [count('single', 'A A D', { ...half, reopen: true }), [], 'A', gives([])],
  [count('borda', 'ACBD'), [], 'A', gives(['C'])],
  [count('scottish', 'AC AC B'), [], 'A', gives(['C'])],
  [count('schulze', 'AB AC'), [], 'A', gives([], { tied: ['B', 'C'] })],
  [count('meek', 'AB AC'), [], 'A', drawLast, gives(['B'], { lots: ['C'] })],
  [count('single', 'A A A A A A A B C C D D D', half), [], 'A', gives([], { runOff: ['C', 'D'] })],
])

testRows('somebody without a seat can leave the line, once', withoutSeat, [
  [inOrder(), [], 'B', gives([], { hadNoSeat: true })],
  [inOrder(), [], 'A', null],
  [inOrder(), [], 'X', null],
  [inOrder(), [passed('B', [])], 'B', null],
  [count('approval', 'AB'), [], 'C', like({ tied: ['A', 'B'] })],
  [clear(), [passed('A', [], { unavailable: ['C'] })], 'B', like({ runOff: ['D'] })],
])

const among = (names, more?) => ({ answers: names.split(''), election: { seats: 1, ...more } })
testRows('a run-off is among all who can still win, for the seats that are left', runOffIn, [
  [inOrder(), null],
  [count('approval', 'ABC A', { seats: 2, reopen: true }), among('BC', { reopen: false })],
  [count('scottish', 'A A A BC BC CB CB'), among('ABC')],
  [count('scottish', 'A A A BC BC CB CB', { withdrawn: [3] }), among('ABC')],
  [count('schulze', 'A B'), among('AB')],
  [count('schulze', 'A B', { seats: 3 }), among('CD')],
  [{ ...clear(), passings: [passed('A', [], { runOff: ['B', 'C'] })] }, among('BC')],
  [
    {
      ...count('scottish', 'A A B C'),
      passings: [passed('A', [], { tied: ['B', 'D'], unavailable: ['C'] })],
    },
    among('BD'),
  ],
])

const afterLot = (counted, answer) => ({
  ...counted,
  outcome: afterTiebreak(counted, counted.outcome, { answer, by: 'lot', name: 'Ada' }).outcome,
})
testRows('a lot fills one seat at a time', (counted, answer) => afterLot(counted, answer).outcome, [
  [
    count('approval', 'ABC', { seats: 2 }),
    1,
    like({ tied: true, carried: false, election: like({ elected: [1], drawn: [1], runOff: [0, 2] }) }),
  ],
  [count('approval', 'ABC'), 1, like({ tied: false, carried: true, election: like({ runOff: [] }) })],
  [
    afterLot(count('schulze', 'A B C', { seats: 2 }), 2),
    1,
    like({ carried: true, election: like({ elected: [2, 1], drawn: [2, 1] }) }),
  ],
  [count('scottish', 'A B'), 0, like({ election: like({ elected: [1], drawn: [] }) })],
])

const empty = (n = 1) => ({ type: 'empty', values: { n } })
const reason = (type, names, values?) => ({ type, names: names.split(''), ...(values && { values }) })
const tie = count('approval', 'AB')
const freed = { type: 'seatFreed', values: { name: 'A', cause: 'declined', office: '' } }
const declined = (successors, more?) => ({
  ...inOrder(),
  passings: [passed('A', successors, { cause: 'declined', ...more })],
})
const firstCount = reason('firstCount', 'A', { n: 1 })
testRows(
  'the result of an election says why a seat is not simply filled',
  (counted) => reasonsFor(counted, counted.outcome),
  [
    [inOrder(), []],
    [count('approval', '-'), [{ type: 'nobodyVoted' }, empty()]],
    [
      inOrder({ leastCast: { persons: 4 } }),
      [{ type: 'fewVoters', values: { cast: 3, needed: 4 } }, empty()],
    ],
    [tie, [reason('equal', 'AB'), empty()]],
    [afterLot(tie, 1), [reason('byLot', 'B')]],
    [{ ...tie, outcome: standDown(tie.outcome, tie.election, 0) }, [reason('stoodDown', 'A')]],
    [
      count('single', 'A A B B C', half),
      [reason('short', 'ABCD', { needed: 3 }), reason('runOff', 'AB'), empty()],
    ],
    [
      inOrder({ seats: 4, withdrawn: [0] }),
      [reason('short', 'D', { needed: 0 }), reason('passedOver', 'A', { method: 'approval' }), empty(2)],
    ],
    [count('approval', 'ABCD', { seats: 5 }), [{ type: 'fewNames', values: { n: 4, seats: 5 } }, empty()]],
    [
      count('single', 'D', { ...half, reopen: true }),
      [reason('short', 'ABC', { needed: 0 }), empty(), { type: 'reopened' }],
    ],
    ...['borda', 'schulze', 'meek'].map((method) => [
      count(method, 'DABC', { reopen: true }),
      [empty(), { type: 'reopened' }],
    ]),
    [count('schulze', 'DABC', { reopen: true, seats: 2 }), [empty(2), { type: 'reopened' }]],
    [count('borda', 'DABC', { reopen: true, seats: 2 }), [empty(2), { type: 'reopened' }]],
    [count('meek', 'AB', { withdrawn: [0] }), [reason('passedOver', 'A', { method: 'ranked' })]],
    [count('borda', 'ABCD BACD'), [reason('equal', 'AB'), empty()]],
    [count('schulze', 'A B', { openTie: true }), [reason('ranked.tie.open', 'AB'), empty()]],
    [{ ...count('schulze', 'A B'), awaited: 'lot' }, [reason('ranked.tie.seat', 'AB')]],
    [afterLot(count('scottish', 'A B'), 0), [reason('ranked.lot', 'A', { pick: 'exclusion' })]],
    [declined(['B']), [firstCount, freed, reason('successors', 'B', { n: 1, lots: 0 })]],
    [declined([]), [firstCount, freed, reason('successors', '', { n: 0, lots: 0 })]],
    [declined([], { tied: ['B', 'C'] }), [firstCount, freed, reason('equal', 'BC')]],
    [declined([], { runOff: ['B', 'C'] }), [firstCount, freed, reason('restRunOff', 'BC')]],
    [
      { ...declined([], { hadNoSeat: true, tied: ['B'] }), ...count('single', 'A B C', half) },
      [like({ names: [] }), like({ type: 'short' }), freed],
    ],
  ],
)
