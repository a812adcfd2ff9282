import { today } from '../../../test/support/lists.ts'
import { testRows } from '../../../test/support/rows.ts'
import { captionColumn } from '../list/types.ts'
import { planLines, questionLines, readingLines, valueLines } from './report.ts'

/** Each row gives a pattern for each line. The patterns hold the data and the flags, and leave the prose free. */
function testLines(title: string, linesOf, rows: [input: unknown, patterns: RegExp[]][]): void {
  const matched = (input, patterns: RegExp[]) =>
    linesOf(input).map((line, n) => (patterns[n]?.test(line) ? patterns[n] : line))
  testRows(
    title,
    matched,
    rows.map(([input, patterns]) => [input, patterns, patterns]),
  )
}

const sheet = { name: 'Members', rows: [['Rowers'], ['Who', 'Kind']] }
const layout = { header: 1, columns: ['name', null] }
const file = { sheet, layout, today }
const columnLines = [/^columns: name = "Who"$/, /^not used: "Kind"$/]

testLines(
  'the report names what was read, and what was not',
  ({ others = [], header = 1, remarks = [], borderline = [] }) =>
    readingLines([sheet, ...others], sheet, { ...layout, header }, { remarks, borderline }),
  [
    [{}, columnLines],
    [{ header: null }, [/^columns: name = column 1$/]],
    [{ others: [{ name: 'Fees' }] }, [/^sheet: "Members"[^"]*"Fees".*-sheet/, ...columnLines]],
    [{ remarks: [{ code: 'noHeader', values: {} }] }, [...columnLines, /^note: .*-columns/]],
    [
      {
        borderline: [
          { row: 2, name: 'Bo', isMember: true },
          { row: 3, name: 'Total' },
        ],
      },
      [...columnLines, /^left out: .*Total.*-member 3/],
    ],
  ],
)

const column = (fields) => ({
  at: 1,
  heading: 'Kind',
  role: null,
  samples: [],
  values: null,
  dates: null,
  doubt: null,
  ...fields,
})
const values = {
  all: [
    { word: 'Active', count: 5, meaning: 'votes', isKnown: true },
    { word: 'Friend', count: 2, meaning: 'voteless', isKnown: false },
  ],
}
const dated = { samples: ['03/04/2001'], dates: { order: 'dmy' } }

testLines(
  'it shows how used values and dates are read, but no sample of a date of birth',
  (fields) => valueLines([column(fields)], file),
  [
    [{ role: 'status', values }, [/Kind.*Active.*5.* = votes; Friend.*2.* = no vote$/]],
    [{ values }, []],
    [{ role: 'joined', ...dated }, [/03\/04\/2001.*2001-04-03$/]],
    [{ role: 'born', ...dated }, []],
  ],
)

testLines(
  'a question names its column, and the flags that answer it',
  (columns) => questionLines(columns.map(column), file),
  [
    [[{}], []],
    [[{ doubt: 'new' }], [/^question: .*“Kind”/]],
    [[{ doubt: 'new', heading: '' }], [/“2”/]],
    [[{ doubt: 'new' }, { doubt: 'new', heading: 'Boat' }], [/“Kind”, “Boat”.*-columns name,skip/]],
    [
      [{ doubt: 'unused', question: { role: 'status' }, values }],
      [/Active.*Friend.*name,status.*name,groups.*name,skip/],
    ],
    [
      [{ doubt: 'unused', question: { role: 'weight' }, samples: ['12'] }],
      [/12.*name,weight[^-]*-columns name,skip/],
    ],
    [[{ doubt: 'guessed', role: 'name', at: 0 }], [/-columns skip,skip/]],
    [[{ doubt: 'values', role: 'status', values }], [/^(?!.*Active).*Friend.*-no-vote/]],
    [[{ doubt: 'values', role: 'status', values, at: captionColumn, heading: '' }], [/“\D+”/]],
    [
      [{ doubt: 'dates', role: 'joined', dates: { example: { cell: '03/04/2001' } } }],
      [/2001-04-03 with -dates dmy.*2001-03-04 with -dates mdy\.$/],
    ],
  ],
)

const bo = { name: 'Bo', entitled: true }
const change = { before: bo, after: { ...bo, name: 'Bob' } }
const doubt = { listed: { row: 2, name: 'Bob' }, member: bo, isSame: null }

testLines(
  'a plan has a line for each person concerned, and then its numbers',
  (plan) =>
    planLines({
      added: [],
      changed: [],
      gone: [],
      freed: [],
      voteless: [],
      leavers: [],
      doubts: [],
      unchanged: 7,
      ...plan,
    }),
  [
    [{ added: [bo, { ...bo, weight: '3' }] }, [/^new: Bo$/, /^new: Bo.*3$/, /^2 new.*7 unchanged$/]],
    [{ changed: [change], freed: [change] }, [/^changed: .*Bob/, /^changed: .*Bob/, / 2 changed/]],
    [{ gone: [change] }, [/^gone: Bo$/, / 1 gone/]],
    [{ doubts: [doubt, { ...doubt, isSame: true }] }, [/^doubtful: .*Bob/, / 1 doubtful/]],
  ],
)
