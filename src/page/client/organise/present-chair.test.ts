import { testRows } from '../../../../test/support/rows.ts'
import { chairsOfCopy } from './present-chair.ts'

const groups = [
  { id: 1, isBoard: true },
  { id: 2, isBoard: false },
]
const seat = (member: number, office: string, group = 1) => ({ member, office, group })

testRows(
  'a copy proposes whoever alone holds the chair’s office now',
  (seats, group = null) => chairsOfCopy({ chairs: [{ id: 7 }, { id: 8 }], group }, groups, seats),
  [
    [[], [7, 8]],
    [
      [seat(9, 'Chair'), seat(7, 'Vice chair'), seat(6, 'Youth chair')],
      [9, 8],
    ],
    [
      [seat(9, '1. Vorsitzende'), seat(6, '2. Vorsitzender')],
      [9, 8],
    ],
    [[seat(8, 'Treasurer, President')], [8]],
    [
      [seat(9, 'Chair'), seat(6, 'Chair')],
      [7, 8],
    ],
    [[seat(9, 'Chair', 2)], [7, 8]],
    [[seat(9, 'Chair'), seat(6, 'Ordförande', 2)], 2, [6, 8]],
  ],
)
