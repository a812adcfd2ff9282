import { testRows } from '../../../test/support/rows.ts'
import { lastByOfficer, passingsOn, refilledSeats } from './seats.ts'

const out = (name, successor, more?) => ({
  type: 'passedOver',
  item: 1,
  name,
  cause: 'declined',
  successors: [successor],
  ...more,
})
const back = (name, successor, more?) => out(name, successor, { type: 'reinstated', ...more })

testRows(
  'the changes of an item’s seats add up to who is out, and to what an officer can take back',
  (...changes) => {
    const passings = passingsOn(1, changes)
    return [
      passings.map(({ name }) => name),
      lastByOfficer(passings, changes)?.name,
      refilledSeats(1, changes),
    ]
  },
  [
    [[[], undefined, null]],
    [
      out('A', 'B'),
      out('X', 'Y', { item: 2, isRedone: true }),
      out('Y', 'Z', { item: 2 }),
      { type: 'extended', item: 1 },
      [['A'], 'A', null],
    ],
    [out('A', 'B'), out('B', 'C'), back('B', 'C'), [['A'], 'A', null]],
    [out('A', 'B'), out('B', 'C', { cause: 'otherOffice' }), [['A', 'B'], 'A', null]],
    [
      out('A', 'B'),
      back('A', 'B', { isRedone: true }),
      out('A', 'C', { isRedone: true }),
      [['A'], 'A', { seated: ['C'], unseated: ['B'] }],
    ],
  ],
)
