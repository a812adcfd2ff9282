import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf } from '../../../test/support/long-form.ts'
import { column, fileOf, read, remarks, today } from '../../../test/support/lists.ts'
import { Random, seed } from '../../../test/support/random.ts'
import { type Known, planImport } from './match.ts'
import { compareRights } from './rights.ts'
import { findTwins } from './twins.ts'

const stored = (id: number, fields: Partial<Known>): Known => ({
  name: '',
  entitled: true,
  ...fields,
  id,
  number: fields.number ?? null,
  email: fields.email ?? null,
  left: null,
  weight: fields.weight ?? '1',
})

const plan = (members: Known[], text: string, options = {}) =>
  planImport(members, read(text).members, { answers: {}, keepsOthers: false, today, ...options })

const changesOf = ({ added, changed, gone, freed, doubts }) => [
  ...added,
  ...changed,
  ...gone,
  ...freed,
  ...doubts,
]

test('the same account, or the same name and address, is one member', () => {
  assert.deepEqual(column(fileOf('exports/account-twice.csv'), 'account'), [
    'ada-example',
    'bo-example',
    'cleo-example',
  ])
  assert.deepEqual(column(fileOf('exports/row-per-group.csv'), 'groups'), ['Board; Choir', 'Choir'])
  assert.deepEqual(remarks(fileOf('exports/row-per-group.csv')), ['joined 3'])
  assert.equal(read('Ada K. Berg <a@x.org>\nBERG, Ada K <a@x.org>').members.length, 1)
  assert.deepEqual(column('a@x.org\nAda Berg <A@x.org>', 'name'), ['Ada Berg'])
})

test('the longer of two memberships counts', () => {
  assert.deepEqual(column('Name,Email,Until\nAda,a@x.org,2031-01-01\nAda,a@x.org,2030-01-01', 'left'), [
    '2031-01-01',
  ])
})

test('rows that may be two people or two flats stay apart, and each can be unticked', () => {
  for (const text of [
    'Name,Email,Born\nJo Ek,a@x.org,1960-01-01\nJo Ek,a@x.org,1990-01-01',
    'Name,Email,ID\nJo Ek,a@x.org,1\nJo Ek,a@x.org,2',
    'Name,Email,Shares\nJo Ek,a@x.org,10\nJo Ek,a@x.org,20',
    'First name,Last name,Suffix,Email\nJo,Ek,,a@x.org\nJo,Ek,Jr.,a@x.org',
    'Name,GitHub\nJo Ek,ek\nAl Ek,ek',
    'Name\nJo Ek\nJo Ek',
  ]) {
    assert.deepEqual([read(text).members.length, read(text).borderline.length], [2, 2], text)
    assert.equal(read(text, { rows: { 3: false } }).borderline[0]!.isMember, false)
  }
})

test('a row without a name is named by its address, unless its member has a name', () => {
  const text = fileOf('exports/one-without-name.csv').toString()
  assert.deepEqual(column(text, 'name'), ['Ada Berg', 'bo@example.org', 'Cleo Ekman'])
  assert.deepEqual(remarks(text), ['addressAsName 3'])
  assert.equal(plan([stored(1, { name: 'Bo Dahl', email: 'bo@example.org' })], text).unchanged, 1)
})

test('an account that is stored as a name with its bullet is the same member', () => {
  const { changed, gone, doubts } = plan([stored(1, { name: '- ada' })], '- ada\n- bo')
  assert.deepEqual([changed[0]?.after, gone, doubts], [stored(1, { name: 'ada', account: 'ada' }), [], []])
})

test('equal rows stay two members if the stored ones have shares, or differ in what the list lacks', () => {
  const jo = { name: 'Jo Ek', email: 'a@x.org' }
  for (const fields of [
    [{ weight: '10' }, { weight: '10' }],
    [{ number: '1' }, { number: '2' }],
    [{ born: '1960-01-01' }, { born: '1990-01-01' }],
  ]) {
    const members = fields.map((own, id) => stored(id, { ...jo, ...own }))
    assert.equal(plan(members, 'Name,Email\nJo Ek,a@x.org\nJo Ek,a@x.org').unchanged, 2)
    const { changed } = plan(members, 'Name,Email,Status\nJo Ek,a@x.org,Active\nJo Ek,a@x.org,Resigned')
    assert.deepEqual(
      changed.map(({ after }) => [after.id, after.entitled]),
      [[1, false]],
    )
    assert.equal(compareRights(members, plan(members, 'Name,Email\nJo Ek,a@x.org'), today).dropped, 1)
  }
})

test('whichever rows were stored twice, only joining leaves each person one vote, by the record in use', () => {
  const random = new Random(seed)
  const people = ['Ada', 'Bo', 'Cy', 'Di', 'Eva']
  for (let round = 0; round < casesOf(60); round++) {
    const [headings, rowOf] = random.pick<[string, (name: string) => string]>([
      ['GitHub', (name) => `${random.pick([name, name.toLowerCase()])}-x`],
      ['Name,Email,Group', (name) => `${name} Ek,family@x.org,${random.pick(['Choir', 'Youth', ''])}`],
      ['Name,Email,GitHub', (name) => `${name} Ek,${name}@x.org,${random.pick([`${name}-x`, ''])}`],
      ['Name,Email,GitHub', (name) => `${name} Ek,${name}${random.below(2)}@x.org,${name}-x`],
    ])
    const rows = random.shuffled([...people, ...people.map(() => random.pick(people))]).map(rowOf)
    const text = [headings, ...rows].join('\n')
    const before = rows.map((row, id) => stored(id, read(`${headings}\n${row}`).members[0] as Partial<Known>))
    const inUse = random.below(rows.length)
    assert.deepEqual(changesOf(plan(before, text)), [], text)
    assert.equal(findTwins(before, () => false).length, people.length, text)

    const first = plan(before, text, { joinsTwins: true, uses: new Map([[inUse, 1]]) })
    const { dropped, voters } = compareRights(before, first, today)
    assert.deepEqual(
      [first.doubts, first.added, dropped, voters],
      [[], [], people.length, people.length],
      text,
    )

    const changes = [...first.changed, ...first.gone, ...first.freed]
    const after = before.map((one) => changes.find((change) => change.before === one)?.after ?? one)
    assert.equal(after.filter(({ entitled }) => entitled).length, people.length, text)
    assert.ok(after[inUse]!.entitled, text)
    const next = plan(after, text)
    assert.deepEqual([next.unchanged, next.gone, next.doubts], [people.length, [], []], text)
  }
})

const bo = { name: 'Bo Lind', email: 'lind@x.org' }
const [father, son] = [stored(1, { ...bo, joined: '1990-03-15' }), stored(2, { ...bo, joined: '2021-06-20' })]
const listOf = (...rows: string[]): string =>
  ['Name,Email,Joined,Status', ...rows.map((row) => `Bo Lind,lind@x.org,${row}`)].join('\n')
const losersOf = ({ changed, gone }) =>
  [...changed, ...gone].flatMap(({ after }) => (after.entitled ? [] : after.id))

test('each twin follows its own row, in whichever order', () => {
  assert.deepEqual(changesOf(plan([father, son], listOf('2021-06-20,Active', '1990-03-15,Active'))), [])
  assert.deepEqual(losersOf(plan([father, son], listOf('2021-06-20,Resigned', '1990-03-15,Active'))), [2])
})

test('a twin without a row stays, gains no vote, and leaves with the person', () => {
  assert.deepEqual(changesOf(plan([father, son], listOf('2021-06-20,Active'))), [])
  const voteless = { ...father, entitled: false, isVoteless: true }
  assert.deepEqual(changesOf(plan([voteless, son], listOf('2021-06-20,Active'))), [])
  assert.equal(
    compareRights([father, son], plan([father, son], listOf('2021-06-20,Resigned')), today).dropped,
    2,
  )
})

test('two people are never joined, and each needs a row', () => {
  const options = { joinsTwins: true, areTwoPeople: () => true }
  assert.deepEqual(
    changesOf(plan([father, son], listOf('1990-03-15,Active', '2021-06-20,Active'), options)),
    [],
  )
  assert.deepEqual(losersOf(plan([father, son], listOf('2021-06-20,Active'), options)), [1])
})

test('an entry that was joined does not return', () => {
  const members = [{ ...father, entitled: false, isUnlisted: true }, son]
  for (const text of [
    'Name,Email\nBo Lind,lind@x.org',
    'Name,Email\nBo Lind,lind@x.org\nBo Lind,lind@x.org',
    'Name,Email,Votes\nBo Lind,lind@x.org,1',
  ])
    assert.deepEqual(changesOf(plan(members, text)), [], text)
})

test('those who differ from the first of their name can be twins of each other', () => {
  const third = stored(3, bo)
  assert.deepEqual(
    findTwins([father, son, third], (one) => one === father),
    [[son, third]],
  )
})
