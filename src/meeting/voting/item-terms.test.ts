import { like, testRows } from '../../../test/support/rows.ts'
import { draftFor } from './item-terms.ts'
import { guess, isBoardOffice, namesOffices } from './item-kinds.ts'

const setting = { majorities: { statutes: {} }, board: [1, 2] }
const all = {
  majority: 'statutes',
  mode: 'secret',
  seal: 'tellers',
  signers: true,
  hallTotals: true,
  barred: [3],
  barredGroup: {},
  class: {},
}

testRows(
  'a proposal has the terms above it that it does not set itself',
  (above, own) => {
    const items = [
      { id: 1, ...above },
      { id: 2, parent: 1, ...own },
    ].map((one) => ({ kind: 'motion', title: 'Roof', ...one }))
    return draftFor(items, items[1], setting)
  },
  [
    [{ draft: { ...all, minutes: 3 } }, {}, { question: '', ...all }],
    [
      { draft: all },
      { draft: { manner: 'hands', majority: null, class: null, barred: [], inherits: true } },
      { question: '', manner: 'hands', majority: 'statutes', hallTotals: true, barred: [], inherits: true },
    ],
    [{ draft: all }, { draft: { majority: null } }, { majority: null }],
    [{ title: 'Discharge' }, { draft: { question: 'Thanks?' } }, { question: 'Thanks?' }],
    [{ draft: all }, { draft: { inherits: false } }, { inherits: false }],
    [
      { draft: all },
      { kind: 'amendment', title: 'Amend the statutes', draft: { barred: [], inherits: true } },
      like({ mode: 'secret', majority: undefined, barred: [] }),
    ],
    [{ draft: all, kind: 'election' }, {}, null],
    [{ title: 'Discharge' }, {}, { question: '', barred: [1, 2] }],
    [{ title: 'Discharge of the board and the auditors' }, {}, like({ barred: [1, 2] })],
    [{ title: 'Discharge of the auditors' }, {}, null],
  ],
)

testRows(
  'a title tells whether it elects to offices, and to those of the board',
  (title) => [namesOffices(title), isBoardOffice(title)],
  [
    ['Treasurer', [true, true]],
    ['Elections', [true, true]],
    ['Election of a venue', [false, true]],
    ['AOB', [false, true]],
    ...['Auditor', 'Kassenprüfer', 'Commissaires', 'Revisorer'].map((title) => [title, [true, false]]),
    ['The election', [true, true]],
  ],
)

testRows(
  'the first subject of a title gives its kind, and a doubt about the statutes is marked',
  (title) => Object.values(guess({ title })),
  [
    ['Election and report', ['election', null, false]],
    ['Report and election', ['report', null, false]],
    ['Appointment of a plumber', ['other', null, false]],
    ['Dissolution', ['motion', 'dissolution', false]],
    ['Dissolution of the reserve', ['other', null, true]],
    ['Change of objects', ['motion', 'purpose', false]],
    ['Lost objects', ['other', null, false]],
    ['Change of objects in the statutes', ['motion', 'purpose', true]],
    ['Merger', ['motion', 'statutes', true]],
    ['Change rule 4', ['motion', 'statutes', true]],
    ['Rule 4', ['other', null, true]],
    ['Fees under rule 4', ['other', null, false]],
    ['New fees under the statutes', ['other', null, true]],
    ['Report on the statutes', ['report', null, true]],
  ],
)
