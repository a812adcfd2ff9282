import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import type { AgendaData } from '../../../src/meeting/parts/agenda/data.ts'
import { ask, enroll, houseRules, toldOf } from '../../support/assembly.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { runPlenum } from '../../support/server.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }

test('a secretary is appointed and prepares the agenda; an amendment is carried, and a crash changes nothing', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, { socketUrl: (path) => plenum.socketUrl(path) }, 3, {
    allowrejoin: true,
  })
  await enroll(sql, meeting, [0, 1, 2])
  const chair = await meeting.join(0, v1)
  const ben = await meeting.join(1, v1)
  const appoint = (index: number, role: string, changes: object = {}): object => ({
    ...{ type: 'appoint', user: meeting.user(index), role },
    ...changes,
  })
  assert.equal(await ask(chair, appoint(1, 'secretary')), 'This meeting has no rules')
  assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
  assert.equal(await ask(ben, appoint(1, 'secretary')), 'Permission denied')
  assert.equal(await ask(chair, appoint(1, 'king')), 'Invalid or no role')
  assert.equal(await ask(chair, { ...appoint(1, 'teller'), user: 1 }), 'There is no such member')
  assert.equal(await ask(chair, appoint(1, 'secretary')), 'done')
  assert.equal(await ask(chair, appoint(0, 'teller')), 'done')
  assert.equal(await ask(chair, appoint(0, 'teller', { appointed: false })), 'done')
  await ben.line(`${meeting.name(1)} is secretary`)
  await ben.line(`${meeting.name(0)} is teller no more`)
  const officers = [{ user: meeting.user(1), name: meeting.name(1), role: 'secretary' }]
  assert.deepEqual(await toldOf(ben, 'offices', (data) => data.length === 1), officers)

  // The operator imports the invitation's agenda, and all attendees receive it.
  const folder = await mkdtemp(join(tmpdir(), 'plenum-agenda-'))
  t.after(() => rm(folder, { recursive: true }))
  const file = join(folder, 'invitation.md')
  await writeFile(file, '# Accounts\n\nOf 2025.\n')
  const { stdout } = await runPlenum(['agenda', String(meeting.id), file, '-dburl', fixture.db.url])
  assert.equal(stdout, `items on the agenda of meeting ${meeting.id}: 1`)
  await toldOf(ben, 'agenda', ({ items }) => items.length === 1)

  // The secretary's page prepares the rest, and everybody sees it.
  const motion = { title: 'Fees', kind: 'motion', text: 'The fee is 10.' }
  const draft = { question: 'Shall the fee be 15?', answers: ['Yes', 'No'], minutes: 5, kind: 'motion' }
  const amendment = { title: '15', kind: 'amendment', parent: 2, mover: meeting.name(2), draft }
  const election = { title: 'The board', kind: 'election' }
  for (const item of [motion, amendment, election])
    assert.equal(await ask(ben, { type: 'item', ...item }), 'done')
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await ben.line('Members on the roll: 3')
  for (const item of [1, 2, 3]) assert.equal(await ask(chair, { type: 'goto', item }), 'done')
  await ben.line('Item 2.1: 15')
  const put = (question: string, item: number): object => ({
    ...{ type: 'newpoll', kind: 'motion', minutes: 5, question, item },
    purpose: item === 3 ? 'amendment' : 'motion',
  })
  assert.equal(
    await ask(chair, put('Shall we?', 2)),
    'An amendment is to be put first: put it to the vote, or withdraw it',
  )
  assert.equal(await ask(chair, put('15', 3)), 'done')
  assert.equal(await ask(chair, { type: 'vote', question: '15', vote: 0 }), 'done')
  assert.equal(await ask(chair, { type: 'endpoll' }), 'done')
  const isAmended = ({ items }: AgendaData): boolean =>
    items.some((item) => 'amended' in item && item.amended)
  await toldOf(ben, 'agenda', isAmended)
  assert.equal(await ask(ben, { type: 'item', item: 3, notes: 'Carried after a short discussion' }), 'done')
  assert.equal(await ask(chair, { type: 'nominate', item: 4, user: meeting.user(1) }), 'done')
  assert.equal(await ask(ben, { type: 'stand', item: 4, accept: true }), 'done')
  assert.equal(await ask(ben, { type: 'nominate', item: 4, name: 'Grace Hopper' }), 'done')

  await plenum.kill()
  plenum = await fixture.restart(plenum)
  const stock = await meeting.join(2)
  const again = await meeting.join(1, v1)
  assert.deepEqual(await toldOf(again, 'offices'), officers)
  const common = {
    ...{ text: '', mover: '', proposed: false, voted: false, amended: false, parent: null, candidates: [] },
  }
  const candidates = [
    { user: meeting.user(1), name: meeting.name(1), stands: true },
    { user: null, name: 'Grace Hopper', stands: false },
  ]
  const items = [
    { ...common, id: 1, label: '1', kind: 'other', title: 'Accounts', text: 'Of 2025.', state: 'done' },
    { ...common, id: 2, label: '2', ...motion, state: 'planned', amended: true, unconfirmed: [3] },
    { ...common, id: 3, label: '2.1', title: '15', kind: 'amendment', parent: 2, state: 'now', voted: true },
    { ...common, id: 4, label: '3', ...election, state: 'planned', candidates },
  ]
  const mover = meeting.name(2)
  assert.deepEqual(await toldOf(again, 'agenda'), {
    items: items.map((item) =>
      item.id === 3 ? { ...item, mover, outcome: { verdict: 'carried', names: [] } } : item,
    ),
    order: [1, 2, 3, 4],
  })
  const notes = await toldOf(again, 'agenda', ({ items }) => items.some((item) => 'notes' in item))
  assert.deepEqual(notes.items[2], { id: 3, notes: 'Carried after a short discussion', draft })
  const confirm = { type: 'item', item: 2, text: 'The fee is 15.' }
  assert.equal(await ask(again, put('Shall we?', 2)), 'Permission denied')
  assert.equal(await ask(again, confirm), 'done')
  await again.line('The text of item 2 is confirmed as amended')
  const second = await meeting.join(0, v1)
  const board = { kind: 'election', election: { method: 'single', seats: 1 }, answers: ['Grace Hopper'] }
  assert.equal(await ask(second, { ...put('Who?', 4), ...board }), 'Grace Hopper does not stand for election')
  assert.equal(await ask(second, put('Shall we?', 2)), 'done')
  const { data } = await second.next('poll', ({ data }) => data?.question === 'Shall we?')
  assert.equal((data as { item?: number }).item, 2)
  const told: string[] = stock.frames.map(({ type }) => type)
  assert.ok(!told.includes('offices'))
})

test('a voter finds and nominates an absent member, and somebody without a vote cannot', async (t) => {
  const fixture = await openServerFixture(t)
  const meeting = await createMeetingFixture(fixture.db.sql, await fixture.start(), 4)
  await enroll(fixture.db.sql, meeting, [0, 1, 2])
  const [chair, voter, visitor] = [
    await meeting.join(0, v1),
    await meeting.join(1, v1),
    await meeting.join(3, v1),
  ]
  const absent = { id: meeting.user(2), name: meeting.name(2) }
  const search = { type: 'nominees', search: absent.name }
  const nominate = { type: 'nominate', item: 1, user: absent.id }
  for (const command of [{ type: 'rules', rules: houseRules }, { type: 'open' }]) await ask(chair, command)
  assert.match(await ask(voter, search), /no election/)
  await ask(chair, { type: 'item', title: 'The board', kind: 'election' })
  for (const one of [voter, visitor]) assert.equal(await ask(one, search), 'done')
  assert.deepEqual((await toldOf(voter, 'members')).people, [absent])
  assert.deepEqual((await toldOf(visitor, 'members')).people, [])
  assert.equal(await ask(visitor, nominate), 'There is no such member')
  assert.equal(await ask(voter, nominate), 'done')
  await chair.line(`${meeting.name(1)} nominated ${absent.name} on item 1`)
})
