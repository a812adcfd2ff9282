import assert from 'node:assert/strict'
import { test } from 'node:test'
import { read, today } from '../../../test/support/lists.ts'
import type { Listed } from '../list/types.ts'
import { type Known, type Member, planImport } from './match.ts'

type Person = [number: string | null, name: string, email: string | null]

function plan(known: Person[], rows: Person[], answers = {}, keepsOthers = false) {
  const members = known.map(([number, name, email], id): Member => ({
    id,
    number,
    name,
    email,
    entitled: true,
    left: null,
    weight: '1',
  }))
  const list = rows.map(([number, name, email], at): Listed => ({
    row: at + 2,
    number,
    name,
    email,
    entitled: true,
    left: null,
  }))
  const { added, changed, gone, freed, doubts } = planImport(members, list, { answers, keepsOthers, today })
  return [
    ...added.map(({ row }) => `new row ${row}`),
    ...[...changed, ...freed].map(
      ({ after }) => `${after.id} becomes ${after.number} ${after.name} ${after.email}`,
    ),
    ...gone.map(({ after }) => `${after.id} is gone with number ${after.number}`),
    ...doubts
      .filter(({ isSame }) => isSame === null)
      .map(({ listed, member }) => `is row ${listed.row} ${member.id}?`),
  ]
}

test('the same list again changes nothing, also with namesakes and a shared address', () => {
  const list: Person[] = [
    [null, 'Anna Berg', 'a@x.org'],
    [null, 'Anna Berg', 'b@x.org'],
    [null, 'Bo Berg', 'a@x.org'],
    [null, 'Cy', null],
    [null, 'Cy', null],
  ]
  assert.deepEqual(plan(list, list.toReversed()), [])
})

test('a number identifies a member through a new address or surname, and keeps its zeros', () => {
  assert.deepEqual(plan([['007', 'Anna Berg', 'a@x.org']], [['7', 'Anna Berg', 'n@x.org']]), [
    '0 becomes 007 Anna Berg n@x.org',
  ])
  assert.deepEqual(plan([['7', 'Anna Berg', 'a@x.org']], [['7', 'Anna Ek', 'a@x.org']]), [
    '0 becomes 7 Anna Ek a@x.org',
  ])
})

test('a row that shares only a name, an address or a number is asked about', () => {
  const anna: Person[] = [['1', 'Anna Berg', 'a@x.org']]
  for (const row of [
    [null, 'Anna Berg', 'n@x.org'],
    [null, 'Bo Berg', 'a@x.org'],
    ['1', 'Cy Ek', null],
    ['2', 'Anna Berg', 'a@x.org'],
  ] as Person[])
    assert.deepEqual(plan(anna, [row]), ['is row 2 0?'])
  assert.deepEqual(plan(anna, [[null, 'Anna Berg', 'n@x.org']], { 2: true }), [
    '0 becomes 1 Anna Berg n@x.org',
  ])
  assert.deepEqual(plan(anna, [['1', 'Cy Ek', null]], { 2: false }), [
    'new row 2',
    '0 is gone with number null',
  ])
})

test('a column that only counts the rows does not swap people', () => {
  const [anna, bo]: Person[] = [
    ['1', 'Anna Berg', 'a@x.org'],
    ['2', 'Bo Ek', 'b@x.org'],
  ]
  const rows: Person[] = [['1', 'Bo Ek', 'b@x.org']]
  assert.deepEqual(plan([anna!, bo!], rows), ['0 is gone with number null', 'is row 2 1?'])
  assert.deepEqual(plan([anna!, bo!], rows, { 2: true }), [
    '1 becomes 1 Bo Ek b@x.org',
    '0 is gone with number null',
  ])
})

test('an addition leaves the others their vote', () => {
  assert.deepEqual(plan([[null, 'Anna Berg', 'a@x.org']], [[null, 'Bo Berg', 'a@x.org']], {}, true), [
    'new row 2',
  ])
})

test('a column that a list lacks changes nothing, and one that it has decides', () => {
  const bo = { id: 1, number: null, name: 'Bo', email: null, entitled: false, left: null, weight: '2' }
  const [barred, gone, hasLeft] = [bo, { ...bo, isUnlisted: true }, { ...bo, left: '2025-01-31' }]
  const after = (member: Known, list: string) => {
    const { changed, voteless } = planImport([member], read(list).members, {
      answers: {},
      keepsOthers: false,
      today,
    })
    const { entitled, left, weight } = changed[0]?.after ?? member
    return `${entitled ? 'votes' : voteless.length > 0 ? 'still not' : 'not'} ${left} ${weight}`
  }
  assert.equal(after(barred, 'Name\nBo'), 'still not null 2')
  assert.equal(after(barred, 'Name,Last day\nBo,2099-01-31'), 'still not 2099-01-31 2')
  assert.equal(after(barred, 'Name,Status\nBo,'), 'still not null 2')
  assert.equal(after(barred, 'Name,Status\nBo,active'), 'votes null 2')
  assert.equal(after(hasLeft, 'Name,May vote\nBo,yes'), 'still not 2025-01-31 2')
  assert.equal(after(hasLeft, 'Name,Last day\nBo,'), 'votes null 2')
  assert.equal(after(gone, 'Name\nBo'), 'votes null 2')
  assert.equal(after({ ...bo, entitled: true }, 'Name,Last day\nBo,2025-01-31'), 'not 2025-01-31 2')
})
