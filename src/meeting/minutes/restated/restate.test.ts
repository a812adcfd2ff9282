import * as v from 'valibot'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { like, testRows } from '../../../../test/support/rows.ts'
import { StatementFields } from './findings.ts'
import { restate } from './restate.ts'
import { sealedValues } from './values.ts'

const { facts: sample } = minutesOf()
const [report, accounts, statutes] = sample.items
const facts = {
  ...sample,
  items: [report, { ...accounts, parent: 1 }, { ...statutes, followUp: { owner: 'Ben', due: '2026-04-01' } }],
  apologies: [{ id: 5, name: 'Eve' }],
  visitors: ['Gus', 'Hal'],
  timedNotes: [{ id: 1, text: 'Break' }],
}
const restated = (statement) =>
  restate(facts, [{ name: 'Sue', added: facts.finished, restated: [statement] }])

function beforeAndAfter(subject, value: string): string[] {
  return [facts, restated({ ...subject, value })].map((one) => sealedValues(one)(subject))
}

testRows('a statement replaces the sealed value, which is empty if there was none', beforeAndAfter, [
  [{ field: 'place' }, 'Hut', ['', 'Hut']],
  [{ field: 'chair' }, 'Ben', ['Ada', 'Ben']],
  [{ field: 'secretary' }, 'Ben', ['Cleo', 'Ben']],
  [{ field: 'guests' }, 'Gus', ['Gus\nHal', 'Gus']],
  [{ field: 'presence', id: 4 }, 'apologies', ['present', 'apologies']],
  [{ field: 'presence', id: 5 }, '', ['apologies', '']],
  [{ field: 'presence', id: 6 }, 'present', ['', 'present']],
  [{ field: 'title', id: 3 }, 'Rules', ['Statutes', 'Rules']],
  [{ field: 'task', id: 9, under: 1 }, 'Buy tea', ['', 'Buy tea']],
  [{ field: 'mover', id: 2 }, 'Ben', ['the auditors', 'Ben']],
  [{ field: 'seconder', id: 2 }, 'Ben', ['', 'Ben']],
  [{ field: 'owner', id: 3 }, 'Dan', ['Ben', 'Dan']],
  [{ field: 'due', id: 3 }, '2026-05-01', ['2026-04-01', '2026-05-01']],
  [{ field: 'note', id: 1 }, 'Tea', ['Break', 'Tea']],
])

testRows('a statement changes what follows from it, and invents nothing', restated, [
  [
    { field: 'place', value: 'Hut' },
    like({ details: { association: '', kind: '', timezone: '', place: 'Hut' } }),
  ],
  [{ field: 'chair', value: 'Ben' }, like({ officers: [...facts.officers, { name: 'Ben', role: 'chair' }] })],
  [
    { field: 'name', id: 4, name: 'Dan', value: 'Don' },
    like({ mandates: [like({ principal: 'Don', holder: 'Ben' })] }),
  ],
  [{ field: 'day', value: '2026-03-07' }, like({ restated: like({ hasDay: true, hasAttendance: false }) })],
  [
    { field: 'about', value: '5' },
    like({ restated: like({ about: 5, hasDay: false, hasAttendance: true }) }),
  ],
  [{ field: 'presence', id: 4, value: '' }, like({ restated: like({ hasAttendance: true }) })],
  [{ field: 'presence', id: 5, value: '' }, like({ restated: like({ hasAttendance: false }) })],
])

testRows(
  'a decision keeps the former titles of its item and of those above it',
  (id) =>
    restated({ field: 'title', id, value: 'Other' }).restated.decisions[1].putAs.map(({ sealed }) => sealed),
  [
    [1, [report.title]],
    [2, [accounts.title]],
    [3, []],
  ],
)

testRows(
  'a verifier accepts only statements that it knows',
  (statement) => v.is(StatementFields, statement),
  [
    [{ field: 'wording', id: 1, was: 'Tea', value: 'Coffee', isAfterSending: true }, true],
    [{ field: 'presence', id: 1, value: 'present', isVoteless: true }, true],
    [{ field: 'tally', value: '9' }, false],
    [{ field: 'place', value: 'Hut', tally: '9' }, false],
    [{ field: 'place' }, false],
  ],
)
