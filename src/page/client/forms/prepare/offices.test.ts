import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readInvitation } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { byOffice } from './offices.ts'

function titles(item: string): string[] {
  const read = readInvitation(`Tagesordnung\n1. Begrüßung\n2. ${item}\n3. Verschiedenes`)
  assert.ok('items' in read, item)
  return read.items
    .slice(1, -1)
    .flatMap(byOffice)
    .map(({ title }) => title)
}

test('an election with sub-items is one for each office', () => {
  for (const item of [
    'Neuwahlen\n   a) 1. Vorsitz\n   b) Kasse',
    'Neuwahlen:\n2.1 1. Vorsitz\n2.2 Kasse',
    'Neuwahlen\n   - 1. Vorsitz,\n   - Kasse',
    'Neuwahlen a) 1. Vorsitz und b) Kasse',
    'Neuwahlen\n   a) 1. Vorsitz b) Kasse',
  ])
    assert.deepEqual(titles(item), ['Neuwahlen: 1. Vorsitz', 'Neuwahlen: Kasse'], item)
  assert.deepEqual(titles('Val av\n\ta) ordförande\n\tb) två justerare'), [
    'Val av ordförande',
    'Val av två justerare',
  ])
  assert.deepEqual(titles('Wahl\n  a) des Vorstands\n  b) Nachwahl der Kasse'), [
    'Wahl des Vorstands',
    'Nachwahl der Kasse',
  ])
})

test('other lists, and an election with a description, stay one item', () => {
  assert.deepEqual(titles('Berichte\n   a) Vorstand\n   b) Kasse'), ['Berichte'])
  assert.deepEqual(titles('Wahl des Vorsitzes\n   Es kandidieren:\n   - Ada\n   - Ben'), [
    'Wahl des Vorsitzes',
  ])
  assert.deepEqual(titles('Wahlen\n   a) Vorsitz'), ['Wahlen'])
})
