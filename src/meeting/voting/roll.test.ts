import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Roll } from '../model/assembly.ts'
import { findMembers } from './roll.ts'

test('a chair’s search finds people on the roll, struck off it, or only in the meeting', () => {
  const roll: Roll = new Map([
    [1, { name: 'Zoë Müller', struck: false }],
    [2, { name: 'Ada Muller', struck: true }],
    [3, { name: 'Ben Example', struck: false }],
  ])
  const guests = [
    [1, { name: 'Zoë Müller' }],
    [4, { name: 'Cy MULLER' }],
  ] as const
  const namesOf = (search: string) => findMembers(roll, guests, search).people.map(({ name }) => name)
  assert.deepEqual(namesOf('müller'), ['Ada Muller', 'Cy MULLER', 'Zoë Müller'])
  assert.deepEqual(namesOf('zoe'), ['Zoë Müller'])
  assert.deepEqual(findMembers(null, guests, 'example'), { count: 0, people: [] })
})

test('a search finds letters that have no accent to take off', () => {
  const roll: Roll = new Map([[1, { name: 'Søren O’Łukasiewicz-Strauß', struck: false }]])
  for (const search of ['soren', 'SØREN', 'lukas', 'strauss', 'STRAUẞ', "o'luk", 'wicz strau'])
    assert.equal(findMembers(roll, [], search).count, 1, search)
})

test('if many people match, the first ones are listed and all are counted', () => {
  const roll: Roll = new Map(
    Array.from({ length: 250 }, (_, n) => [n, { name: `Member ${1249 - n}`, struck: false }] as const),
  )
  const { count, people } = findMembers(roll, [], '')
  assert.deepEqual([count, people.length, people[0]], [250, 100, { id: 249, name: 'Member 1000' }])
})
