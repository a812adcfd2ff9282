import { like, testRows } from '../../../test/support/rows.ts'
import { declaredOutcome, fitsQuestion } from './declaration.ts'
import { isUncontested } from './uncontested.ts'

const motion = { kind: 'motion', answers: ['Yes', 'No'] }
const choice = { kind: 'choice', answers: ['A', 'B'] }
const election = {
  kind: 'election',
  answers: ['A', 'B', 'C', 'Nobody'],
  election: { seats: 2, reopen: true },
}
const elected = (...winners) => ({ result: 'elected', winners })
const chosen = (...winners) => ({ result: 'chosen', winners })

testRows('only a result that a count could have is declared', fitsQuestion, [
  [{ result: 'disposed' }, motion, false],
  [{ result: 'carried', winners: [0] }, motion, false],
  [{ result: 'accepted' }, { ...motion, bloc: ['A'] }, false],
  [{ result: 'rejected' }, { ...motion, bloc: ['A'] }, true],
  [chosen(1), choice, true],
  [chosen(0, 1), choice, false],
  [{ result: 'chosen' }, choice, false],
  [chosen(1), election, false],
  [elected(0, 2), election, true],
  [elected(), election, false],
  [elected(0, 0), election, false],
  [elected(3), election, false],
  [elected(0, 1, 2), election, false],
])

testRows(
  'a declared outcome has its winners and no figures',
  (declared, asked) => declaredOutcome(declared, asked, 5),
  [
    [
      chosen(1),
      choice,
      like({ carried: true, winner: 1, tally: [null, null], tied: false, atLeast: false, yes: 0 }),
    ],
    [{ result: 'disposed' }, motion, like({ carried: false })],
    [{ result: 'rejected' }, motion, like({ carried: false })],
    [
      elected(1),
      election,
      like({ carried: false, winner: null, election: like({ elected: [1], drawn: [], runOff: [] }) }),
    ],
    [elected(1, 2), election, like({ carried: true })],
  ],
)

testRows('an election is uncontested if all its names have a seat', isUncontested, [
  [{ seats: 1 }, ['A'], true],
  [{ seats: 1 }, [], false],
  [{ seats: 1 }, ['A', 'B'], false],
  [{ seats: 1, reopen: true }, ['A'], false],
])
