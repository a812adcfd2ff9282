import assert from 'node:assert/strict'
import { test } from 'node:test'
import { column, fileOf, read, remarks, today } from '../../../test/support/lists.ts'
import { Random, seed } from '../../../test/support/random.ts'
import { type Known, planImport } from './match.ts'
import { compareRights } from './rights.ts'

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

const plan = (members: Known[], text: string, uses = new Map<number, number>()) =>
  planImport(members, read(text).members, { answers: {}, keepsOthers: false, today, uses })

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

test('whichever rows were stored twice, each person keeps one vote, by the record in use', () => {
  const random = new Random(seed)
  const people = ['Ada', 'Bo', 'Cy', 'Di', 'Eva']
  for (let round = 0; round < 60; round++) {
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
    const first = plan(before, text, new Map([[inUse, 1]]))
    const { dropped, voters } = compareRights(before, first, today)
    assert.deepEqual([first.doubts, first.added, dropped, voters], [[], [], 0, people.length], text)

    const changes = [...first.changed, ...first.gone, ...first.freed]
    const after = before.map((one) => changes.find((change) => change.before === one)?.after ?? one)
    assert.equal(after.filter(({ entitled }) => entitled).length, people.length, text)
    assert.ok(after[inUse]!.entitled, text)
    const next = plan(after, text)
    assert.deepEqual([next.unchanged, next.gone, next.doubts], [people.length, [], []], text)
  }
})
