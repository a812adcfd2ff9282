import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readAssembly } from '../../src/meeting/store/assembly.ts'
import { prepareMeeting, signedMinutes } from '../support/advance.ts'
import { houseRules } from '../support/assembly.ts'
import { election, makeLongVote } from '../support/long-vote.ts'
import { openMailingClub } from '../support/mailing-club.ts'
import { until } from '../support/until.ts'

const { club, members, mails } = await openMailingClub()
const [chair] = members
const rules = { majorities: houseRules.majorities }

test("the minutes of a table name the organiser who had the chair's link", async () => {
  for (const isByOrganiser of [true, false]) {
    const meeting = { table: { items: ['Fees'] } }
    const { id, give, vote } = await prepareMeeting(club, { chair, items: [], rules, meeting })
    await club.call('GET', `/meetings/${id}/visit?to=${isByOrganiser ? 'desk' : 'prepare'}`)
    for (const type of ['open', 'finish']) await give({ type })
    const { text } = await signedMinutes(vote)
    assert.equal(text.includes('Olga had the link of the chair, Ada'), isByOrganiser)
  }
})

test("Home asks for a new board by its name, and warns while the old one's discharge is ahead", async () => {
  await club.ok('PUT', '/groups/1', { name: 'Committee', members: [chair] })
  const vote = await makeLongVote(club, { chair, questions: [election('Treasurer', ['Bo', 'Cy'])] })
  await vote.cast(chair, [1, 0])
  await vote.end()
  const need = async () => (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'newBoard')
  await until('Home asks for the board', async () => (await need()) !== undefined)
  const items = [{ title: 'Discharge of the board', kind: 'motion' }]
  const { give } = await prepareMeeting(club, { chair, items, rules })
  assert.equal((await need()).values.discharge, 'Annual meeting')
  for (const type of ['open', 'finish']) await give({ type })
  assert.deepEqual((await need()).values, {
    title: 'Circular resolution',
    board: 'Committee',
    discharge: 'none',
  })
})

test('an invitation offers apologies', async () => {
  const id = await club.schedule(chair)
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite', insists: true })
  assert.match(await mails(), /bo@.*Send apologies \S+#apologies/)
})

test('letters that were opened once lead to a second print', async () => {
  await club.addMembers([{ name: 'Peg' }])
  const path = `/meetings/${await club.schedule(chair)}/invitations/print`
  const print = async (query = '?form=letters&group=toPrint') => (await club.call('GET', path + query)).text
  assert.match(await print(), /Dear Peg/)
  const [, again] = /href="(\?[^"]+)"/.exec(await print()) ?? assert.fail('there is no link')
  assert.deepEqual((await print(again.replace(/&(amp|#38);/g, '&'))).match(/Dear \w+/g), ['Dear Peg'])
})

test('the minutes of a discharge name the voters who were taken off the board before it', async () => {
  const [, bo, cy] = members
  for (const board of [
    [chair, bo],
    [chair, cy],
  ])
    await club.ok('PUT', '/board', { members: board })
  for (const [title, named] of [
    ['Discharge of the board', 'Bo'],
    ['Buy a boat', undefined],
  ]) {
    const { give, vote } = await prepareMeeting(club, { chair, items: [{ title, kind: 'motion' }], rules })
    for (const type of ['open', 'finish']) await give({ type })
    assert.equal(/taken off the board[^:]*: ([^.]+)/.exec((await signedMinutes(vote)).text)?.[1], named)
  }
})

test('a discharge bars the board of the opening and those who have lately left it, whoever is entered afterwards', async () => {
  const [, bo, cy] = members
  const items = [{ title: 'Discharge of the board', kind: 'motion' }]
  const { id, give, vote } = await prepareMeeting(club, { chair, items, rules })
  const boardOf = async () => (await readAssembly(club.db.sql, id)).parts.details.board
  await give({ type: 'open' })
  await club.ok('PUT', '/board', { members: [members[3]] })
  assert.deepEqual(await boardOf(), [chair, bo, cy])
  assert.deepEqual(await club.ok('GET', '/board/discharges'), [])
  await give({ type: 'finish' })
  assert.equal(/taken off the board[^:]*: ([^.]+)/.exec((await signedMinutes(vote)).text)?.[1], 'Bo')
  await club.ok('PUT', '/board', { members: [chair, cy] })
})

test('a discharge bars nobody if no board was entered at the opening, or lately', async () => {
  const [, bo, cy] = members
  await club.ok('PUT', '/board', { members: [] })
  await club.db.sql`update plenum.activity set done_at = done_at - interval '61 days'`
  const items = [{ title: 'Discharge of the board', kind: 'motion' }]
  const { id, give } = await prepareMeeting(club, { chair, items, rules })
  await give({ type: 'open' })
  await club.ok('PUT', '/board', { members: [bo] })
  assert.equal((await readAssembly(club.db.sql, id)).parts.details.board, undefined)
  await give({ type: 'finish' })
  await club.ok('PUT', '/board', { members: [chair, cy] })
})

test('the minutes name a former member of the board who is struck off after the discharge', async () => {
  const [, bo, cy] = members
  await club.ok('PUT', '/board', { members: [chair, bo] })
  const items = [{ title: 'Discharge of the board', kind: 'motion' }]
  const { give, vote } = await prepareMeeting(club, { chair, items, rules })
  await give({ type: 'open' }, { type: 'roll', user: cy, entitled: false, reason: 'Has resigned' })
  await give({ type: 'finish' })
  assert.match((await signedMinutes(vote)).text, /taken off the board[^:]*: [^.]*Cy/)
  await club.ok('PUT', '/board', { members: [chair, cy] })
})

test('the board is whichever group was chosen, for programs, for a discharge and for its minutes', async () => {
  const [, bo, cy] = members
  const { id } = await club.ok('POST', '/groups', { name: 'Trustees', members: [chair] })
  await club.ok('PUT', `/groups/${id}`, { isBoard: true })
  await club.ok('PUT', '/board', { members: [chair, bo] })
  assert.deepEqual(
    (await club.ok('GET', '/groups')).map(({ name, isBoard, members }) => [name, isBoard, members]),
    [
      ['Trustees', true, [chair, bo]],
      ['Committee', false, [chair, cy]],
    ],
  )
  assert.equal((await club.call('DELETE', `/groups/${id}`)).status, 409)
  assert.equal((await club.call('PUT', '/groups/999', { isBoard: true })).status, 404)
  assert.equal((await club.ok('GET', '/board')).length, 2)
  const items = [{ title: 'Discharge of the board', kind: 'motion' }]
  const { give, vote } = await prepareMeeting(club, { chair, items, rules })
  for (const type of ['open', 'finish']) await give({ type })
  assert.match((await signedMinutes(vote)).text, /taken off the board[^:]*: [^.]*Cy/)
})
