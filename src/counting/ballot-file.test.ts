import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readBlt, writeBlt } from './blt.ts'
import { isPrefLib, readPrefLib } from './preflib.ts'
import { rowsOf } from './table-csv.ts'
import { readTable } from './table.ts'

const readRanksCsv = (text: string) => readTable(rowsOf(text)).elections[0]

const papersIn = ({ papers }: ReturnType<typeof readBlt>) =>
  papers.map(({ weight, paper }) => [weight, ...paper])
const plain = '3 2\n4 2 1 0\n1 3 0\n2 0\n0\n"Ada"\n"Bo"\n"Cy"\n"Board"\n'
const plainPapers = [
  [4n, 2, 1, 0],
  [1n, 0, 0, 1],
  [2n, 0, 0, 0],
]

test('a BLT file reads the same however it was saved', () => {
  for (const text of [
    plain,
    plain.replaceAll('\n', '\r\n'),
    plain.replaceAll('\n', '\r'),
    plain.replaceAll('\n', ',\n'),
    plain.replaceAll('\n', ' \n\n'),
    plain.replaceAll('"', ''),
    plain.replaceAll('"', '"""'),
    plain.replaceAll(' ', '\t'),
    plain.replaceAll('"\n"', '" "'),
    plain.replace('4 2 1 0', '(first box) 4.0 2 1 0 # recounted'),
    `# exported\n${plain.trimEnd()}`,
    plain.replace(/"(Ada|Bo|Cy)"/g, '# ALTERNATIVE NAME 1: $1'),
  ]) {
    const file = readBlt(text)
    assert.deepEqual([file.names, file.title, file.seats], [['Ada', 'Bo', 'Cy'], 'Board', 2], text)
    assert.deepEqual(papersIn(file), plainPapers, text)
  }
})

test('a BLT file may have parties, withdrawn candidates, equal ranks and weights with decimals', () => {
  const file = readBlt(
    '3 1\n-2 -3\n0.25 1=3 - 2 0\n2 1 0\n0\n"Ada" "Greens"\n"""Bo"" ""Reds"" "\n"Lab ""Cy"""',
  )
  assert.deepEqual(file.names, ['Ada (Greens)', 'Bo (Reds)', 'Lab "Cy"'])
  assert.deepEqual([file.withdrawn, file.places, file.title], [[1, 2], 2, null])
  assert.deepEqual(papersIn(file), [
    [25n, 1, 3, 1],
    [200n, 1, 0, 0],
  ])
})

test('a broken BLT file gets its line and the cause', () => {
  for (const [from, to, message] of [
    ['3 2\n', '3\n', /^line 1: expected the number of candidates and the number of seats/],
    ['3 2\n', '501 2\n', /^line 1: at most 500 candidates/],
    ['3 2\n', '3 2\n-4\n', /^line 2: "4" is not a candidate's number from 1 to 3$/],
    ['4 2 1 0', '4 2 1', /^line 2: a paper must end with 0$/],
    ['4 2 1 0', '4 2 0 1 0', /^line 2: "0" is not a candidate's number/],
    ['1 3 0', '1 3 3 0', /^line 3: candidate 3 is ranked twice$/],
    ['1 3 0', '-1 3 0', /^line 3: "-1" is not a number of papers$/],
    ['1 3 0', '0\n1 3 0', /^line 4: this is a paper, but the papers have ended at line 3$/],
    ['\n0\n', '\n', /^line 5: .* a line "0" must come before the names$/],
    ['"Cy"\n"Board"\n', '', /^line 7: the file ends after 2 of 3 names$/],
    [/\n0\n.*/s, '', /^line 4: the file ends without the line "0"/],
  ] as const)
    assert.throws(() => readBlt(plain.replace(from, to).replaceAll('\n', '\r\n')), { message })
})

test('a written BLT file has equal papers on one line, and no name breaks out of its own', () => {
  const papers = [
    [0, 5, 2],
    [1, 1, 0],
    [0, 0, 0],
    [0, 2, 1],
  ].map((paper) => ({ paper, weight: 1n }))
  const names = ['Ada "A"', 'Bo\n1 0', 'Cy']
  const text = writeBlt({ title: 'Board', names, seats: 2, withdrawn: [0], places: 0, papers })
  assert.equal(text, `3 2\n-1\n1 0\n1 1=2 0\n2 3 2 0\n0\n"Ada 'A'"\n"Bo 1 0"\n"Cy"\n"Board"\n`)
  assert.equal(readBlt(text).papers.length, 3)
})

test('PrefLib’s orders are read in both of its forms, and a file that was cut short is refused', () => {
  const names = ['Ada', 'Bo', 'Cy'].map((name, n) => `# ALTERNATIVE NAME ${n + 1}: ${name}`).join('\n')
  const newer = `# TITLE: Board\n# DATA TYPE: toi\n# NUMBER VOTERS: 5\n${names}\n4: 2,1\n1: 3, {1, 2}\n`
  for (const text of [newer, '3\n1,Ada \n2,Bo\n3,Cy\n5,5,2\n4,2,1\n1,3,{1,2}\n']) {
    const file = readPrefLib(text)
    assert.deepEqual(
      [isPrefLib(text), file.names, ...papersIn(file)],
      [true, ['Ada', 'Bo', 'Cy'], [4n, 2, 1, 0], [1n, 2, 2, 1]],
    )
  }
  assert.equal(isPrefLib(plain.replace(/"(Ada|Bo|Cy)"/g, '# ALTERNATIVE NAME 1: $1')), false)
  for (const [from, to, message] of [
    ['4: 2,1\n', '', /^line 3: this line announces 5 papers, and the file has 1$/],
    ['4: 2,1', '4: 2,7', /^line 7: "7" is not the number of an alternative$/],
    ['toi', 'cat', /^line 2: the type "cat" has no orders/],
  ] as const)
    assert.throws(() => readPrefLib(newer.replace(from, to)), { message })
})

const table = 'Ada,Bo,Cy\n2,1,\n,,1\n'

test('a table of ranks reads the same however it was saved', () => {
  for (const text of [
    table,
    table.replaceAll(',', ';').replaceAll('\n', '\r\n'),
    table.replaceAll(',', '\t'),
    `sep=;\n${table.replaceAll(',', ';')}`,
    `Board election,,\n,,\n${table}\n`,
    table.replaceAll('\n', ',,\n'),
    '"Ada", Bo ,Cy\n2.0,1st,No opinion\n-,,1',
  ]) {
    const file = readRanksCsv(text)
    assert.deepEqual(file.names, ['Ada', 'Bo', 'Cy'], text)
    assert.deepEqual(
      papersIn(file),
      [
        [1n, 2, 1, 0],
        [1n, 0, 0, 1],
      ],
      text,
    )
  }
})

test('a broken table gets its line and the cause', () => {
  for (const [text, message] of [
    ['1,2,3\n2,1,3', /^line 1: expected the candidates' names/],
    ['"Ada\nAdler",Bo\n1,x', /^line 3: "x" under "Bo" is not a rank from 1 to 2/],
    ['Voter,Ada,Bo\n1,1,2\n17,2,1', /^line 3: "17" under "Voter" is not a rank/],
    [`${table}1,2`, /^line 4: this row has 2 cells, and there are 3 candidates$/],
    [`${table}1,2,3,1`, /^line 4: "1" stands in a column without a name$/],
    [`${table}"1,2,3\n`, /^line 4: a quote is not closed$/],
    ['', /^line 1: expected/],
  ] as const)
    assert.throws(() => readRanksCsv(text), { message })
})
