import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guessGroup } from './elected-group.ts'
import { awaitsUpdate, dueElections } from './seat-data.ts'
import { subjectOf } from './seat-texts.ts'
import { otherHolders, proposeRows, wonSeats } from './succession.ts'

const names = ['', 'Ada', 'Bo', 'Cy', 'Di', 'Ed']
const board = { id: 1, name: 'Committee', isBoard: true }
const auditors = { id: 2, name: 'Auditors', isBoard: false }

const seat = (name: string, office = '', due: number | null = null, more = {}) => ({
  ...{ group: 1, member: names.indexOf(name), name, office, since: '2020-03-01', due, electedIn: null },
  ...more,
})

type Election = [title: string, winners: string[], losers?: string[]]

function play(seats, held: Election[], { awaitsRunOff = false, entered = null as string[] | null } = {}) {
  const day = '2027-03-10'
  const stood = (side: 1 | 2) =>
    held.flatMap((election, item) =>
      (election[side] ?? []).map((name) => ({
        ...{ name, item, title: election[0], key: `${item} ${name}`, meeting: 9, day },
        member: names.includes(name) ? names.indexOf(name) : null,
        subject: subjectOf(election[0]),
      })),
    )
  const group = {
    ...board,
    entered,
    items: held.flatMap(([title], item) => (title === 'Auditor' ? [] : item)),
  }
  const elections = {
    meeting: 9,
    title: '',
    day,
    awaitsRunOff,
    winners: stood(1),
    losers: stood(2),
    groups: [group],
  }
  const rows = proposeRows(elections, group, seats)
  const holders = otherHolders(elections, group, seats, rows)
  const who = (leaves) => holders.flatMap((one) => (one.leaves === leaves ? one.seat.name : [])).join()
  return {
    ...{ rows, holders, won: wonSeats(seats, rows), isAsked: awaitsUpdate(elections, group) },
    proposal: { leave: who(true), asked: who(null) },
  }
}

test('who is ticked as leaving, and who needs an answer', () => {
  const cases: [string, object[], Election[], string, string][] = [
    ['a sole holder is replaced', [seat('Ada', 'Chair', 2027)], [['Chair', ['Bo']]], 'Ada', ''],
    ['a by-election', [seat('Ada', 'Chair', 2029)], [['Chair', ['Bo']]], 'Ada', ''],
    ['more words', [seat('Ada', 'Chair', 2027)], [['Election of the youth chair', ['Bo']]], '', 'Ada'],
    ['in a sentence', [seat('Ada', 'Chair', 2027)], [['Election of the chair', ['Bo']]], 'Ada', ''],
    ['a short word', [seat('Ada', 'Secretary', 2030)], [['Bar Secretary', ['Bo']]], '', ''],
    ['the next one', [seat('Ada', 'President', 2030)], [['President Elect', ['Bo']]], '', ''],
    ['re-elected', [seat('Ada', 'Chair', 2027)], [['Chair', ['Ada']]], '', ''],
    [
      'moved',
      [seat('Ada', 'Chair', 2027), seat('Cy', 'Secretary'), seat('Di', 'Secretary')],
      [
        ['Chair', ['Bo'], ['Ada']],
        ['Secretary', ['Ada']],
      ],
      '',
      '',
    ],
    ['a new deputy', [seat('Ada', 'Chair', 2028)], [['Vice chair', ['Bo']]], '', ''],
    ['a new deputy beside a due chair', [seat('Ada', 'Chair', 2027)], [['Vice chair', ['Bo']]], '', 'Ada'],
    ['an assistant', [seat('Ada', 'Secretary')], [['Election of an assistant secretary', ['Bo']]], '', ''],
    ['a deputy in short', [seat('Ada', 'Kassenwart')], [['Wahl des stv. Kassenwarts', ['Bo']]], '', ''],
    ['a deputy behind', [seat('Ada', 'Trésorier')], [['Élection du trésorier adjoint', ['Bo']]], '', ''],
    ['lost as deputy', [seat('Ada', 'Chair', 2027)], [['Vice chair', ['Bo'], ['Ada']]], '', 'Ada'],
    ['as Plenum titles it', [seat('Ada', 'Chair', 2027)], [['Election: Chair', ['Bo']]], 'Ada', ''],
    ['in another language', [seat('Ada', 'Chair', 2029)], [['Wahl: Chair', ['Bo']]], 'Ada', ''],
    ['of a section', [seat('Ada', 'Chair', 2029)], [['Youth section: Chair', ['Bo']]], '', ''],
    ['a known deputy', [seat('Ada', 'Chair'), seat('Cy', 'Vice chair')], [['Vice chair', ['Bo']]], 'Cy', ''],
    [
      'one of two',
      [seat('Ada', 'Steward', 2027), seat('Cy', 'Steward', 2028)],
      [['Steward', ['Bo']]],
      '',
      'Ada',
    ],
    ['due and lost', [seat('Ada', '', 2026)], [['Committee', ['Bo'], ['Ada']]], 'Ada', ''],
    ['lost, not due', [seat('Ada', '', 2028)], [['Chair', ['Bo'], ['Ada']]], '', ''],
    ['lost, no year', [seat('Ada')], [['Committee', ['Bo'], ['Ada']]], '', 'Ada'],
    ['lost another office', [seat('Ada', 'Treasurer', 2027)], [['Chair', ['Bo'], ['Ada']]], '', 'Ada'],
    ['two offices', [seat('Ada', 'Chair, Treasurer', 2028)], [['Chair', ['Bo'], ['Ada']]], '', ''],
    ['lost as auditor', [seat('Ada', '', 2027)], [['Auditor', ['Bo'], ['Ada']]], '', 'Ada'],
    ['lost an honour', [seat('Ada', '', 2027)], [['Honorary president', ['Bo'], ['Ada']]], '', 'Ada'],
    ['the winner is no member', [seat('Ada', 'Chair', 2027)], [['Chair', ['Otto']]], '', 'Ada'],
  ]
  for (const [name, seats, held, leave, asked] of cases)
    assert.deepEqual(play(seats, held).proposal, { leave, asked }, name)
})

test('a winner is ticked only if the title is the group’s name, or one of its offices', () => {
  const seats = [seat('Ada', 'President, Treasurer'), seat('Cy', 'Health & Safety Officer')]
  for (const [title, isTicked] of [
    ['Election of the committee', true],
    ['Social committee', false],
    ['Committee for the regatta', false],
    ['Election: Captain (Committee)', true],
    ['Election: treasurer', true],
    ['Health & Safety Officer', true],
    ['Election of an honorary president', false],
    ['Secretary', false],
  ] as const) {
    const { rows, isAsked } = play(seats, [[title, ['Di']]])
    assert.deepEqual([rows[0].joins, isAsked], [isTicked, true], title)
  }
})

test('only a comma parts two offices', () => {
  for (const office of ['Health & Safety Officer', 'Press / Web', 'Bar + Kitchen; Hall']) {
    const seats = [seat('Cy', office, 2027)]
    assert.deepEqual(dueElections([board], seats, 2027), [{ name: office, holders: ['Cy'] }])
    assert.equal(play(seats, [[office, ['Di']]]).won[0].office, office)
  }
})

test('nothing is ticked while a run-off is pending', () => {
  const { rows, proposal } = play([seat('Ada', '', 2027)], [['Committee', ['Bo'], ['Ada']]], {
    awaitsRunOff: true,
  })
  assert.deepEqual([rows[0].joins, proposal.leave], [false, ''])
})

test('only a re-election to the same office keeps the day, and two offices make one seat', () => {
  const won = (seats, ...held: Election[]) =>
    play(seats, held).won.map(({ office, since }) => `${office} ${since}`)
  assert.deepEqual(won([seat('Ada', 'Chair', 2027)], ['Election: Chair', ['Ada']]), ['Chair 2020-03-01'])
  assert.deepEqual(won([seat('Ada', '', 2027)], ['Committee', ['Ada']]), [' 2020-03-01'])
  const others = [seat('Cy', 'Chair'), seat('Di', 'Treasurer')]
  assert.deepEqual(won([seat('Ada', 'Secretary', 2028), ...others], ['Chair', ['Ada']]), ['Chair 2027-03-10'])
  assert.deepEqual(won(others, ['Chair', ['Ada']], ['Treasurer', ['Ada']]), ['Chair, Treasurer 2027-03-10'])
  assert.deepEqual(won([seat('Ada', 'Chair', 2027)], ['Chair', ['Bo']], ['Committee', ['Ada']]), [
    'Chair 2027-03-10',
    ' 2027-03-10',
  ])
  const both = [seat('Ada', 'Chair, Treasurer', 2027)]
  assert.deepEqual(won(both, ['Chair', ['Ada']], ['Treasurer', ['Ada']]), ['Chair, Treasurer 2020-03-01'])
  assert.deepEqual(won(both, ['Chair', ['Ada']], ['Treasurer', ['Bo']]), [
    'Chair 2020-03-01',
    'Treasurer 2027-03-10',
  ])
  assert.equal(play(both, [['Chair', ['Bo']]]).holders[0].office, 'Treasurer')
})

test('a title gives only an office that the group has, and a person says what becomes of the winner’s own', () => {
  const seats = [seat('Ada', 'Chair'), seat('Bo', 'Secretary'), seat('Cy', 'Treasurer')]
  for (const [title, name, office, heldOffice] of [
    ['Election: Treasurer', 'Bo', 'Treasurer', 'Secretary'],
    ['secretary', 'Bo', 'Secretary', ''],
    ['Election of the Treasurer', 'Cy', 'Treasurer', ''],
    ['Wahl des Treasurers', 'Cy', 'Treasurer', ''],
    ['Élection du Chair', 'Bo', 'Chair', 'Secretary'],
    ['Election of the Membership Secretary', 'Bo', '', 'Secretary'],
    ['Election of the Safeguarding Officer', 'Cy', '', 'Treasurer'],
    ['Committee', 'Ada', '', 'Chair'],
    ['Treasurer (2 years)', 'Di', '', ''],
    ['Youth section: Chair', 'Di', '', ''],
  ]) {
    const [row] = play(seats, [[title, [name]]]).rows
    assert.deepEqual([row.office, row.heldOffice], [office, heldOffice], title)
  }
})

test('a winner is asked about each office that they have not just won, and is saved as the form shows', () => {
  const seats = [seat('Bo', 'Secretary, Treasurer')]
  const { rows } = play(seats, [
    ['Secretary', ['Bo']],
    ['Treasurer', ['Di']],
  ])
  assert.deepEqual([rows[0].office, rows[0].heldOffice], ['Secretary', 'Treasurer'])
  const saved = (office: string) => wonSeats(seats, [{ ...rows[0], office }])[0].office
  assert.equal(saved('Secretary'), 'Secretary')
  assert.equal(saved('Secretary, Treasurer'), 'Secretary, Treasurer')
})

test('after a winner has dropped out, the form keeps what was entered and asks about them', () => {
  const seats = [seat('Ada', 'Webmaster', 2030, { electedIn: 9 }), seat('Bo', '', 2029, { electedIn: 9 })]
  const entered = ['0 Ada', '0 Bo', '0 Di']
  assert.equal(play(seats, [['Committee', ['Ada', 'Bo', 'Di']]], { entered }).isAsked, false)
  const { rows, proposal, isAsked } = play(seats, [['Committee', ['Ada', 'Di', 'Cy']]], { entered })
  assert.deepEqual(
    rows.map(({ joins, office, due }) => [joins, office, due]),
    [
      [true, 'Webmaster', 2030],
      [false, '', null],
      [true, '', null],
    ],
  )
  assert.deepEqual([isAsked, proposal], [true, { leave: '', asked: 'Bo' }])
})

test('an election is proposed for the group that it seems to fill', () => {
  const groups = [board, auditors, { id: 3, name: 'Boat committee', isBoard: false }]
  const seats = [seat('Di', '', 2027, { group: 2 }), seat('Ed', 'Chair', 2027, { group: 3 })]
  for (const [title, member, group] of [
    ['Treasurer', 1, 'Committee'],
    ['Election: Auditors', 1, 'Auditors'],
    ['Independent examiner', 4, 'Auditors'],
    ['Independent examiner', 1, undefined],
    ['Nominating committee', 1, undefined],
    ['Chair of the meeting', 1, undefined],
    ['Election: Chair (Boat committee)', 1, 'Boat committee'],
  ] as const)
    assert.equal(guessGroup([{ title, member, name: '', item: 1 }], groups, seats, 2027)?.name, group, title)
})

test('each office that is due is one election, and so are a group’s other seats', () => {
  const seats = [
    seat('Ada', 'Chair, Treasurer', 2026),
    seat('Bo', '', 2027),
    seat('Cy', '', 2027),
    seat('Di', '', 2028),
    seat('Ed', 'Auditor', 2027, { group: 2 }),
    seat('Di', 'Chair', 2027, { group: 2 }),
  ]
  assert.deepEqual(
    dueElections([board, auditors], seats, 2027).map(({ name, holders }) => `${name}: ${holders.join()}`),
    ['Chair: Ada', 'Treasurer: Ada', 'Committee: Bo,Cy', 'Auditors: Ed', 'Chair (Auditors): Di'],
  )
})
