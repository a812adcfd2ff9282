import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { answersFor, tokenActorName } from './actor.ts'
import { isReplaced } from './changes.ts'
import { loggedColumns } from './columns.ts'

test('each column that a rule reads in the log is one of its table', () => {
  const tables = readFileSync('docs/reference/tables.sql', 'utf8').split(/CREATE TABLE (?:plenum\.)?/)
  for (const [subject, columns] of Object.entries(loggedColumns)) {
    const table = tables.find((one) => one.startsWith(`${subject} (`)) ?? assert.fail(subject)
    for (const column of Object.keys(columns)) assert.match(table, new RegExp(`\\b${column} `))
  }
})

test('an organiser answers for their tokens and their former name, and not for a member with their id', () => {
  const olga = { id: 3, name: 'Olga (board)' }
  assert.ok(answersFor(olga, { type: 'token', name: tokenActorName(olga.name, 'sync') }))
  assert.ok(answersFor(olga, { type: 'organiser', name: 'Organiser', id: 3 }))
  assert.ok(!answersFor(olga, { type: 'organiser', name: 'Pia', id: 4 }))
  assert.ok(!answersFor(olga, { type: 'chair', ...olga }))
})

test('another case is no other address', () => {
  const replaces = (email) => isReplaced({ before: { email: 'a@example.org' }, after: { email } }, 'email')
  assert.deepEqual(['A@Example.org', 'b@example.org', undefined].map(replaces), [false, true, true])
})
