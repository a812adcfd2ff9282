import assert from 'node:assert/strict'
import { test } from 'node:test'
import { column, fileOf, remarks } from '../../../test/support/lists.ts'
import { importText } from '../../../test/support/nightly-import.ts'
import type { Known } from './match.ts'

const exported = (name: string): string => fileOf(`exports/${name}.csv`).toString()
const again = (before: string, after: string) => importText(after, importText(before).stored)
const changedNames = ({ plan }: ReturnType<typeof importText>): string[] =>
  [...plan.changed, ...plan.gone].map(({ before }) => before.name)

/** The members of a list, with the fields that an earlier release read otherwise. It remembered no rows. */
const storedEarlier = (text: string, ...fields: Partial<Known>[]) => ({
  members: importText(text).stored.members.map((one, at) => ({ ...one, ...fields[at] })),
  leftOut: [],
})

test("a member's row is not taken for the headings", () => {
  for (const name of ['notices-first', 'notices-second', 'google-groups', 'roles']) {
    assert.deepEqual(column(exported(name), 'name'), ['Ada Berg', 'Bo Dahl', 'Cleo Ekman', 'Dan Frost'], name)
    assert.equal(column(exported(name), 'email').filter(Boolean).length, name === 'roles' ? 0 : 4, name)
    assert.deepEqual(column(exported(name), 'number').filter(Boolean), [], name)
  }
  assert.equal(column('Bo Dahl,Member,No\nAda Berg,Chair,Yes\nCy Ek,Member,Yes', 'name').length, 3)
})

test('repeated words in lower case are no names', () => {
  const list = 'Email,Posting,Nickname\nada@example.org,allowed,Ada Berg\nbo@example.org,allowed,Bo Dahl'
  assert.deepEqual(column(list, 'name'), ['Ada Berg', 'Bo Dahl'])
})

test('full rows above the headings are named, and a title is not', () => {
  const list = 'Rowing club\nAda Berg,ada@example.org\nName,Email\nBo Dahl,bo@example.org'
  assert.deepEqual(remarks(list), ['aboveHeadings 2'])
})

test('what a misread list has left behind does not spoil the next', () => {
  const { plan } = importText(exported('notices-second'), storedEarlier('Name\nAl Ek', { name: 'Member' }))
  assert.deepEqual([plan.added.length, plan.gone.length], [4, 1])
})

test('a login is no caption, and may begin with a capital', () => {
  assert.deepEqual(column(exported('login-like-caption'), 'entitled'), [true, true, true, true])
  assert.deepEqual(column(exported('first-account'), 'entitled'), [true, true, true])
  assert.deepEqual(column('GitHub\nAdaBerg\nPast\nCleo-E', 'account'), ['AdaBerg', 'Past', 'Cleo-E'])
  assert.deepEqual(column('GitHub\nada\nFormer members\nbo', 'entitled'), [true, false])
})

test('"Paid" and "Yes" are no accounts, even if they are stored as such', () => {
  assert.deepEqual(column(exported('account-yes-no'), 'account').filter(Boolean), [])
  const list = 'ID,Name,Account\n1,Ada Berg,Paid\n2,Bo Lind,Paid\n3,Cy Holm,Owing'
  for (const fields of [[], ['Paid', 'Paid', 'Owing'].map((account) => ({ account }))]) {
    const next = importText(list.replace('2,Bo Lind', '4,Di Ek'), storedEarlier(list, ...fields))
    assert.deepEqual([changedNames(next), next.plan.doubts, next.plan.added.length], [['Bo Lind'], [], 1])
  }
})

test('a group whose stored members vote goes on voting, and is asked about until a flag decides', () => {
  for (const groups of ['Ehemalige', 'Oud', 'Left', 'Anciens', 'Board; Past']) {
    const list = `Name,Email,Groups\nAda Berg,,Board\nBo Lind,,${groups}`
    const stored = storedEarlier(list, {}, { entitled: true, groups })
    const next = importText(list, stored)
    assert.deepEqual([changedNames(next), next.list.columns[2]!.doubt], [[], 'values'])
    const statuses = { [groups.split(' ').at(-1)!.toLowerCase()]: 'left' } as const
    assert.deepEqual(changedNames(importText(list, stored, { statuses })), ['Bo Lind'])
  }
})

test('a date in another order changes no other, and a chosen order changes all', () => {
  const { stored } = importText('Name;Expires\nAda Berg;06/01/2027\nBo Lind;07/02/2027', undefined, {
    dates: 'dmy',
  })
  const list = 'Name;Expires\nCy Holm;12/31/2027\nAda Berg;06/01/2027\nBo Lind;07/02/2027'
  const next = importText(list, stored)
  assert.deepEqual(
    [changedNames(next), next.plan.added[0]!.left, next.list.columns[1]!.doubt],
    [[], '2027-12-31', 'dates'],
  )
  assert.equal(importText(list, stored, { dates: 'mdy' }).plan.changed.length, 2)
})

test('a sum that is out of date does not become a member', () => {
  const list = 'Name;Shares\nAda Berg;20\nBo Lind;35\nCy Holm;45\nWhole House;100'
  assert.equal(again(list, list.replace('35', '36')).list.members.length, 3)
})

test('a word among ticks renames no group', () => {
  const list = 'Name;Committee\nAda Berg;Yes\nBo Lind;No\nCy Holm;No'
  assert.deepEqual(changedNames(again(list, `${list}\nDi Ek;Chair`)), [])
})

test('a changed cell that looks like a heading changes no member', () => {
  assert.equal(again(exported('notices-first'), exported('notices-second')).plan.unchanged, 4)
})

test('offices stay the groups that they are stored as', () => {
  const list = 'Name;Committee\nAda Berg;Chair\nBo Lind;Treasurer\nCy Holm;'
  assert.deepEqual(
    changedNames(importText(list, storedEarlier(list, { groups: 'Chair' }, { groups: 'Treasurer' }))),
    [],
  )
  assert.deepEqual(changedNames(again(list, list.replace('Treasurer', ''))), ['Bo Lind'])
})

test('a real change is not explained away', () => {
  for (const [heading, before, after] of [
    ['Status', 'Active', 'Resigned'],
    ['Groups', 'Full', 'Resigned'],
    ['Committee', 'No', 'Yes'],
    ['Expires', '15-06-27', '15-06-26'],
    ['Shares', '1', '2'],
    ['Account', '', 'bo'],
    ['No', '', '7'],
  ]) {
    const listWith = (cell = ''): string => `${heading};Name\n${before};Ada Berg\n${cell};Bo Lind`
    assert.deepEqual(changedNames(again(listWith(before), listWith(after))), ['Bo Lind'], heading)
  }
  assert.deepEqual(
    changedNames(again('Name\nAda Berg\nBo Lind', 'Name\nAda Berg\nFormer members\nBo Lind')),
    ['Bo Lind'],
  )
})

const people = ['Ines Moreau', 'Karl Weber', 'Lena Novak', 'Omar Haddad', 'Pia Sund']
const listOf = (headings: string, ...cells: string[]): string =>
  [`Name;${headings}`, ...cells.map((cell, at) => `${people[at]};${cell}`)].join('\n')

for (const [change, before, after] of [
  [
    'a column comes beside an empty rival',
    listOf('Town', 'Ulm', 'Pau'),
    listOf('Member number;ID', '1;', '2;'),
  ],
  [
    'accounts come beside a sparse rival',
    listOf('Town', 'Ulm', 'Pau'),
    listOf('GitHub;Account', 'ines;x1', 'karl;'),
  ],
  [
    'a plain heading replaces a doubtful one',
    listOf('Account', 'u1', 'u2'),
    listOf('Account;GitHub', 'u1;ines', 'u2;karl'),
  ],
  [
    'a whole committee is replaced',
    listOf('Committee', 'Yes', 'Yes', 'No', 'No', 'No'),
    listOf('Committee', 'No', 'No', 'Yes', 'Yes', 'No'),
  ],
  [
    'all renew, and one day fits another order',
    listOf('Expires', '27/03/26', '15/04/26', '20/05/26'),
    listOf('Expires', '26/03/27', '14/04/27', '19/05/27'),
  ],
  [
    'a share that passed for a sum is corrected',
    `${listOf('Shares', '20', '30', '10')}\nBauhaus;60`,
    `${listOf('Shares', '20', '30', '10')}\nBauhaus;6`,
  ],
  ['a login is the word of the heading', 'GitHub\nines\ngithub\nkarl', 'GitHub\nines\ngithub\nkarl\npia'],
] as const)
  test(`the stored members do not overrule the list when ${change}`, () => {
    assert.deepEqual(again(before, after).list.members, importText(after).list.members)
  })
