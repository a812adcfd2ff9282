import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { rankedMethods } from '../../src/counting/ranked-methods.ts'
import { counted, refused } from '../support/ballot-files.ts'
import { runCommand } from '../support/command.ts'
import { runPlenum } from '../support/server.ts'
import { rowsOf, workbookOf } from '../support/workbook.ts'

const folder = await mkdtemp(join(tmpdir(), 'plenum-count-'))
after(() => rm(folder, { recursive: true }))

async function count(name: string, content: string | Buffer, ...flags: string[]) {
  await writeFile(join(folder, name), content)
  return await runCommand(['count', join(folder, name), ...flags])
}

test('the example in the manual prints what the manual shows', async () => {
  const page = readFileSync('docs/reference/counting.md', 'utf8')
  const [file = '', session = ''] = Array.from(
    page.matchAll(/```text\n(.*?)```/gs),
    ([, block = '']) => block,
  )
  const [command = '', ...printed] = session.split('\n')
  const [name = '', ...flags] = command.replace('$ plenum count ', '').split(' ')
  const { code, stdout } = await count(name, file, ...flags)
  assert.deepEqual([code, stdout], [0, printed.join('\n').trimEnd()])
})

test("a form's workbook is counted as its CSV is, and a damaged one is refused by name", async () => {
  const rows = [
    ['Id', 'Start time', 'Completion time', 'Email', 'Name', 'Rank the candidates', 'Last modified time'],
    ...['Bo;Ada;Cy;', 'Bo;Cy;Ada;', 'Ada;Bo;Cy;'].map((order, at) => [
      String(at + 1),
      '3/14/27 19:02:11',
      '3/14/27 19:03:40',
      'anonymous',
      '',
      order,
    ]),
  ]
  const csv = rows.map((cells) => rows[0].map((_, at) => cells[at] ?? '').join()).join('\n')
  const flags = ['-method', 'scottish']
  const plain = await count('form.csv', csv, ...flags)
  assert.match(plain.stdout, /^Elected: "Bo"/m)
  assert.deepEqual(await count('form.xlsx', workbookOf([rowsOf(...rows)]), ...flags), plain)

  const second = { settings: '<bookViews><workbookView activeTab="1"/></bookViews>' }
  const filtered = rowsOf(...rows).replace('</row><row>', '</row><row hidden="1">')
  const { stdout } = await count('two.xlsx', workbookOf([rowsOf(['Notes']), filtered], second), ...flags)
  assert.match(stdout, /Only the sheet "S1" is read.*Elected: "Bo".*hides are counted too: 1\./s)

  const cut = await count('cut.xlsx', workbookOf([rowsOf(...rows)]).subarray(0, 400), ...flags)
  assert.deepEqual([cut.code, cut.stderr.replace(/.*\//, '')], [2, 'cut.xlsx" is damaged or cut off'])
})

test('borda adds points, leaves out a paper that lacks a rank, and refuses a file of such papers', async () => {
  const flags = ['-method', 'borda']
  const blt = '4 1\n-4\n3 1 4 2 3 0\n2.5 2 3 1 0\n2 1 0\n1 1 2=3 0\n0\nAda\nBo\nCy\nDi\nChair'
  const { elected, points, void: lines } = JSON.parse((await count('b.blt', blt, ...flags, '-json')).stdout)
  assert.deepEqual([elected, points, lines], [[2], ['11.5', '13.5', '8.0', '0.0'], [5, 6]])
  assert.match((await count('b.blt', blt, ...flags)).stdout, /^Void: 2 \(lines 5, 6\).*^ +13.5 +"Bo"/ms)
  // The site gives the favourite the highest number.
  const scores = await count('site.csv', 'Ada,Bo,Cy\n3,2,1\n3,1,2', ...flags, '-best', 'highest')
  assert.match(scores.stdout, /^ +6 +"Ada"/m)
  const partial = await count('few.csv', 'Ada,Bo,Cy\n1,,\n1,2,\n3,2,1', ...flags)
  assert.equal(partial.code, 2)
  assert.match(partial.stderr, /line 2: most papers would be void.* none for "Bo"/)
})

test('a typo that changes who is elected stops the count, unless the names are declared distinct', async () => {
  const table = (...firsts: string[]) =>
    ['Rank 1,Rank 2', ...firsts.map((name) => `${name},Cy`), ...Array(3).fill('Bo,Cy')].join('\n')
  const split = table('Alice', 'Alice', 'Alcie', 'Alcie')
  // None of these slips changes the result by itself.
  const twice = table('Alice', 'Alcie', 'Alice B', 'Alic')
  for (const method of ['scottish', 'meek', 'schulze', 'borda'])
    for (const text of [split, twice]) {
      const { code, stderr } = await count('typo.csv', text, '-method', method)
      assert.equal(code, 2, method)
      assert.match(stderr, method === 'borda' ? /would be void/ : /may be one person.*-distinct \d,\d/)
    }
  const apart = await count('typo.csv', split, '-method', 'schulze', '-distinct', '2,1')
  assert.deepEqual([apart.code, apart.stdout.includes('Warning')], [0, false])
  const harmless = await count('typo.csv', table('Alice', 'Alcie'), '-method', 'scottish')
  assert.match(harmless.stdout, /^Elected: "Bo".*^Warning: "Alcie" and "Alice" may be one person/ms)
  assert.equal(harmless.code, 0)
})

test('with fewer names than seats the other seats stay empty', async () => {
  for (const method of ['scottish', 'meek', 'schulze']) {
    const { code, stdout } = await count('few.csv', 'Ada;Bo\n1;2\n1;2\n', '-method', method, '-seats', '3')
    assert.equal(code, 0)
    assert.match(stdout, /Elected: "Ada".*"Bo".*\nSeats that stay empty: 1$/m)
  }
})

test('a tie is reported with status 1, and the count goes on with the lot', async () => {
  const table = Buffer.from('\ufeffAda;Bo;Cy\r\n1;2;3\r\n2;1;3\r\n', 'utf16le')
  const stopped = await count('tie.csv', table, '-method', 'schulze', '-json')
  const { elected, tie, pairs } = JSON.parse(stopped.stdout)
  assert.deepEqual(
    [stopped.code, elected, tie, pairs[0]],
    [1, [], { for: 'seat', among: [1, 2] }, ['0', '1', '2']],
  )
  assert.match((await count('tie.csv', table, '-method=schulze')).stdout, /count again with -lots NUMBER$/)
  const drawn = await count('tie.csv', table, '--method', 'schulze', '-lots', '2')
  assert.equal(drawn.code, 0)
  assert.match(drawn.stdout, /\nElected: "Bo" \(2\)$/)
  const both = await count('tie.csv', table, '-method', 'schulze', '-seats', '2', '-json')
  assert.deepEqual(JSON.parse(both.stdout).elected, [1, 2])
})

test('what cannot be counted ends with status 2 and the cause', async () => {
  const file = '2 1\n3 1 0\n1 2=1 0\n0\nAda\nBo\n'
  for (const [content, flags, message] of [
    [file, '', /count takes FILE -method/],
    [file, '-method coombs', /count takes FILE -method/],
    [file, '-method scottish -best highest', /are for tables/],
    [file, '-method scottish -question 2', /-question takes a number from 1 to 1/],
    [file, '-method scottish -unranked last', /-unranked does not apply to scottish/],
    [file, '-method schulze -seats 0', /-seats takes a number from 1/],
    [file, '-method schulze -lots 1', /more lots than ties/],
    [file.replace('3 1 0', '3 7 0'), '-method schulze', /line 2: "7" is not a candidate's number/],
  ] as const) {
    const { code, stdout, stderr } = await count('bad.blt', content, ...flags.split(' ').filter(Boolean))
    assert.deepEqual([code, stdout], [2, ''])
    assert.match(stderr, message)
  }
})

const ordinary = (name: string, ...flags: string[]) =>
  runCommand(['count', `test/files/ordinary/10-${name}.csv`, ...flags])

test("the built program prints what the command returns in the test's process", async () => {
  const file = 'test/files/ordinary/10-higher-is-better.csv'
  for (const [code, ...args] of [
    [0, file, '-method', 'schulze', '-best', 'highest'],
    [2, file, '-method', 'unknown'],
    [2, join(folder, 'missing'), '-method', 'schulze'],
  ] as const) {
    const printed = await runPlenum(['count', ...args])
    assert.equal(printed.code, code)
    assert.deepEqual(await runCommand(['count', ...args]), printed)
  }
})

test("the files of other tools elect the voters' choice, or are refused with the cause", async () => {
  for (const [name, text] of Object.entries(counted)) {
    const { code, stdout, stderr } = await count(name, text, '-method', 'scottish')
    assert.deepEqual([code, stdout.match(/^Elected: "\w+"/gm), stderr], [0, ['Elected: "Ada"'], ''], name)
    assert.equal(stdout.includes('Warning'), name.startsWith('harmless'), name)
  }
  for (const [text, cause] of refused) {
    const { code, stderr } = await count('other', text, '-method', 'scottish')
    assert.equal(code, 2, text)
    assert.match(stderr, cause)
  }
})

test('a doubt is settled by the flag that its message names', async () => {
  for (const [text, ...flags] of [
    ['Email,Ada,Bo\na@x.org,1,2\na@x.org,1,2\nb@x.org,2,1', '-ignore', 'Email'],
    ['First,Second\nBlank,Bo\nBlank,Bo\nBo,Blank', '-best', 'lowest'],
    ['n,First,Second\n5,Ada,Bo\n1,Bo,Ada\n1,Bo,Ada', '-weights', 'n'],
  ])
    for (const method of Object.keys(rankedMethods)) {
      assert.ok((await count('doubt', text, '-method', method)).stderr.includes(flags[0]))
      assert.match((await count('doubt', text, '-method', method, ...flags)).stdout, /Elected: "\w+" \(1\)$/)
    }
})

test('higher numbers that seem to mean better stop the count, and a flag turns them round', async () => {
  const { code, stderr } = await ordinary('higher-is-better', '-method', 'schulze')
  assert.equal(code, 2)
  assert.match(stderr, /higher means better.*-best highest/)
  const turned = await ordinary('higher-is-better', '-method', 'schulze', '-best', 'highest')
  assert.match(turned.stdout, /^The highest number is read as the best\..*Elected: "Ada" \(1\)$/s)
})

test('two offices in one file are two elections', async () => {
  const { stdout } = await ordinary('two-questions', '-method', 'schulze')
  assert.match(
    stdout,
    /^The file has 2 questions.*Question 1: "Chair".*Elected: "Ada".*Question 2: "Treasurer".*Elected: "Cy"/s,
  )
  const { questions } = JSON.parse((await ordinary('two-questions', '-method', 'schulze', '-json')).stdout)
  const second = JSON.parse(
    (await ordinary('two-questions', '-method', 'schulze', '-json', '-question', '2')).stdout,
  )
  assert.deepEqual(
    [questions.map(({ title }) => title), second.candidates],
    [
      ['Chair', 'Treasurer'],
      ['Cy', 'Di'],
    ],
  )
})

test('a paper with an overvote counts up to it, and is named', async () => {
  const { stdout } = await ordinary('one-overvote', '-method', 'scottish')
  assert.match(stdout, /Overvotes: 1 \(line 3\).*3\.00000 {2}"Ada" \(1\): elected/s)
  const file = '4 1\n-4\n4 1 0\n3 2 0\n2 3 1=2 0\n1 1=2 3 0\n1 2=4 0\n1 1 0\n0\nAda\nBo\nCy\nDi\n'
  const { overvotes, blank, stages } = JSON.parse(
    (await count('over.blt', file, '-method', 'scottish', '-json')).stdout,
  )
  assert.deepEqual([overvotes, blank, stages[1].slice(0, 2)], [[5, 6], 1, ['5.00000', '4.00000']])
})

test('a form’s export counts as it comes', async () => {
  const { stdout } = await ordinary('ranks-form', '-method', 'scottish')
  assert.match(stdout, /^Columns that are left out: "Timestamp"\..*Elected: "Ada" \(1\)$/s)
})

// Real elections are other people's data, and so are not in the repository. PLENUM_BALLOTS names their folder, and
// CONTRIBUTING.md their sources. In that folder, expected.json has the results by file name, with the fields read below.
const real = process.env['PLENUM_BALLOTS'] ?? ''
const index = join(real, 'expected.json')

test(
  'real elections have their published winners and stages',
  { skip: real === '' && 'PLENUM_BALLOTS is not set' },
  async () => {
    const elections = Object.entries<Record<string, never>>(JSON.parse(readFileSync(index, 'utf8')))
    assert.ok(elections.length > 0)
    for (const [name, { seats, papers, unranked, published, computed }] of elections)
      for (const method of Object.keys(rankedMethods)) {
        const results = [computed?.[method], published?.['method'] === method && published].filter(Boolean)
        if (results.length === 0) continue
        const flags = ['-method', method, '-seats', String(seats), '-json']
        if (unranked === 'no opinion') flags.push('-unranked', 'no-opinion')
        const found = JSON.parse((await runCommand(['count', join(real, name), ...flags])).stdout)
        const what = `${name} by ${method}`
        assert.deepEqual([found.papers, found.warnings], [papers, []], what)
        for (const { winners, stages, order, pairwise } of results as Record<string, unknown>[]) {
          assert.deepEqual(found.elected, winners, what)
          if (stages) assert.deepEqual(found.stages, stages, what)
          if (order) assert.deepEqual(found.order, order, what)
          if (pairwise)
            assert.deepEqual(
              found.pairs.map((row: string[]) => row.map(Number)),
              pairwise,
              what,
            )
        }
      }
  },
)
