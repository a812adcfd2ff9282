// Each typed field of an item gets a value here, which then has to go where the table says, and nowhere else.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { columnOf, fieldsWith, storedFields } from '../../../src/meeting/parts/agenda/item-fields.ts'
import { ask } from '../../support/assembly.ts'
import { changeMember } from '../../support/organisers.ts'
import { RealMeeting } from '../../support/real-meeting.ts'

const typedFields = [...fieldsWith('line'), ...fieldsWith('paragraphs')]
const having = (trait) => typedFields.filter((field) => fieldsWith(trait).includes(field))
const filledIn = (item) => typedFields.filter((field) => item[field] === 'Dag')

test('each stored field has its column in the reference, which `npm run docs` writes', () => {
  const [table] = /CREATE TABLE plenum\.item \([^;]*/.exec(readFileSync('docs/reference/tables.sql', 'utf8'))
  for (const field of storedFields) assert.match(table, new RegExp(`^  "?${columnOf(field)}"? `, 'm'))
})

test('a typed field is frozen, sealed, copied, carried over and erased as its row says', async (t) => {
  const meeting = await RealMeeting.found(t, 4, 'Olga')
  const { club, ids } = meeting
  const values = Object.fromEntries(typedFields.map((field) => [field, 'Dag']))
  await meeting.call([])
  for (const title of ['Decided', 'Postponed']) await meeting.add({ kind: 'motion', title, ...values })
  await meeting.open('Ada', 'Bo')
  await meeting.assent('Decided')
  for (const field of typedFields) {
    const answer = await ask(meeting.desk, { type: 'item', item: 1, [field]: 'Other' })
    assert.equal(answer !== 'done', having('frozen').includes(field), field)
  }
  await meeting.on('Postponed', 'item', { state: 'postponed' })
  assert.deepEqual(filledIn((await meeting.finish()).facts.items[1]), having('sealed'))

  const next = await club.schedule(ids.Ada, { copyOf: meeting.id })
  async function stored(title: string) {
    const [row] = await club.db
      .sql`select * from plenum.item where meeting_id = ${next} and title = ${title} order by id desc`
    return Object.fromEntries(typedFields.map((field) => [field, row[columnOf(field)]]))
  }
  assert.deepEqual(filledIn(await stored('Postponed')), having('copied'))
  await club.ok('POST', `/meetings/${next}/open-items`, { matters: [`${meeting.id}.2`] })
  assert.deepEqual(filledIn(await stored('Postponed')), having('carriedOver'))

  assert.equal(await ask(await club.join(next, ids.Ada), { type: 'item', title: 'New', ...values }), 'done')
  await changeMember(club, ids.Dag, { entitled: false, isVoteless: false })
  await club.ok('DELETE', `/members/${ids.Dag}`)
  const erased = await stored('New')
  assert.deepEqual(
    typedFields.filter((field) => erased[field] === ''),
    having('name'),
  )
})
