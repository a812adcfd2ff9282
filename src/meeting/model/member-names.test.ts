import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseMember } from './member-names.ts'

const all = [
  'Åsa Öberg',
  'Jürgen Weiß',
  'Seán O’Brien',
  'Jean-Luc Picard',
  'İpek Işık',
  'Anna Berg',
  'Anna Müller',
  'Anna Muller',
].map((name, at) => ({ id: at + 1, name }))

test('a name is found without its accents and punctuation, but one that has them as typed comes first', () => {
  for (const [name, id] of Object.entries({
    ...{ 'Asa Oberg': 1, 'Öberg, Åsa': 1, 'JÜRGEN WEISS': 2, 'Juergen Weiss': 2, "Seán O'Brien": 3 },
    ...{ 'Jean Luc Picard': 4, 'ipek ışık': 5, 'anna müller': 7, 'Anna Mueller': 7, 'Anna Muller': 8 },
  }))
    assert.equal(chooseMember(all, name, 7), all[id - 1], name)
})

test('an ambiguous name lists its members, and an unknown one the near ones', () => {
  assert.deepEqual(
    ['Anna', 'Anna Brg', 'Zed'].map((name) => chooseMember(all, name, 7)),
    [
      'several members go by the name "Anna", give the id of one: 6 "Anna Berg", 7 "Anna Müller", 8 "Anna Muller"',
      'no member with the name "Anna Brg" has a key of meeting 7; did you mean 6 "Anna Berg"?',
      'no member with the name "Zed" has a key of meeting 7',
    ],
  )
})
