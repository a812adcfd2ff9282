import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { faultInMinutes, faultOfEvidence, faultOfForm, faultOfWording } from './refusals.ts'
import { restate } from './restate.ts'

/** It ran on 14 March from 19:02 to 20:15, with votes on devices from 19:11 to 19:13. */
const { facts: online } = minutesOf()
const votedInAdvance = (fields = {}) => ({
  ...online,
  polls: [],
  advanceVoters: [{ at: '2026-03-01T12:00:00+01:00' }, { at: '2026-03-10T12:00:00+01:00', ...fields }],
})

testRows('a value has the form of its field', (field, value) => faultOfForm({ field, value }), [
  ...['day', 'chair', 'secretary', 'name', 'title', 'note', 'wording'].map((field) => [field, '', 'empty']),
  ...['correction', 'guests', 'note', 'wording'].map((field) => [field, 'x'.repeat(10_000), null]),
  ...['24:00', '19:60', '119:00', '19:000'].map((time) => ['start', time, 'invalid']),
  ...['0', '-1', '1.5'].map((number) => ['about', number, 'invalid']),
  ['about', '120', null],
  ['end', '', null],
  ['end', '23:59', null],
  ['day', '1899-12-31', 'invalid'],
  ['presence', 'late', 'invalid'],
  ['nominee', 'elected', 'invalid'],
])

testRows(
  'a statement cannot contradict what members did on their devices',
  (facts, field, value, id) => faultOfEvidence(facts, { field, value, id }),
  [
    [online, 'presence', '', 1, 'hasVoted'],
    [online, 'presence', 'present', 1, null],
    [online, 'presence', '', 4, null],
    [online, 'start', '19:11', null],
    [online, 'start', '19:12', 'datedBack'],
    [online, 'end', '19:13', null],
    [online, 'end', '19:12', 'datedBack'],
    [online, 'end', '', null],
    [votedInAdvance(), 'day', '2026-03-09', 'datedBack'],
    [votedInAdvance(), 'day', '2026-03-10', null],
    [votedInAdvance({ enteredBy: 'Ada' }), 'day', '2026-03-09', null],
  ],
)

const overnight = { ...online, finished: '2026-03-15T00:30:00+01:00' }

function faultAfter(facts, field: string, value: string) {
  const statement = { field, value }
  return faultInMinutes(restate(facts, [{ restated: [statement] }]), new Map(), statement)
}

testRows('times and numbers have to fit the rest of the minutes', faultAfter, [
  [online, 'end', '19:02', null],
  [online, 'end', '19:01', 'endsEarly'],
  [overnight, 'start', '19:00', null],
  [overnight, 'end', '18:00', 'endsEarly'],
  [online, 'about', '4', null],
  [online, 'about', '5', null],
  [online, 'about', '6', 'number'],
  [{ ...online, voteless: 1 }, 'about', '6', null],
])

const [onDevices] = online.polls
const byHand = { ...onDevices, decision: { ...onDevices.decision, manner: 'hands', purpose: 'motion' } }
const annulled = { by: 'Ada' }

testRows(
  'another vote fixes the words of a decision only if it was on the same item',
  (other) =>
    faultOfWording(
      { ...online, polls: [other, { ...byHand, id: 2 }] },
      { isAtTable: true, invited: [] },
      { field: 'wording', id: 2 },
    ),
  [
    [{ ...onDevices, item: 1 }, null],
    [{ ...onDevices, annulled }, 'fixed.fromDevices'],
    [{ ...byHand, item: 1 }, null],
    [byHand, 'fixed.notSingle'],
    [{ ...byHand, annulled }, null],
    [{ ...byHand, decision: { ...byHand.decision, purpose: 'side' } }, null],
  ],
)
