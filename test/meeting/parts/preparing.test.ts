import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ItemNews } from '../../../src/meeting/parts/agenda/data.ts'
import { ask, enroll, houseRules, toldOf } from '../../support/assembly.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }

const itemTold = async (member: Member, is: (item: ItemNews) => boolean): Promise<ItemNews | undefined> =>
  (await toldOf(member, 'agenda', ({ items }) => items.some(is))).items.find(is)

test('a member amends a motion by editing its text, and the text as moved outlasts a crash', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
  const meeting = await createMeetingFixture(sql, target, 2, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1])
  const [chair, ben] = [await meeting.join(0, v1), await meeting.join(1, v1)]
  assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
  const original = 'The fee rises to 120 euros.'
  const items = [{ title: 'A slip' }, { title: 'Fee', text: original, kind: 'motion' }, { title: 'Other' }]
  assert.equal(await ask(chair, { type: 'items', items }), 'done')
  assert.equal(await ask(ben, { type: 'removeitem', item: 1 }), 'Permission denied')
  assert.equal(await ask(chair, { type: 'removeitem', item: 1 }), 'done')
  await itemTold(ben, ({ id, label }) => id === 2 && label === '1')
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await ben.line('Members on the roll: 2')
  assert.equal(
    await ask(chair, { type: 'removeitem', item: 3 }),
    'After the opening an item can only be withdrawn',
  )

  const amend = (text: string, more = {}): object => ({ type: 'amend', item: 2, text, original, ...more })
  const text = 'The fee rises to 110 euros.'
  assert.equal(await ask(ben, amend(`${original} `)), 'This amendment changes nothing in the text')
  assert.equal(await ask(ben, amend(text, { item: 3 })), 'An amendment needs its motion')
  assert.equal(await ask(ben, amend(text, { mover: 'Somebody else' })), 'done')
  assert.equal(await ask(ben, amend(`${original} Juniors pay half.`)), 'done')
  const { kind, parent, title, mover, proposed, ...moved } = (await itemTold(
    chair,
    ({ id }) => id === 4,
  )) ?? { id: 0 }
  assert.deepEqual(
    [kind, parent, title, mover, proposed, moved.text, moved.original],
    ['amendment', 2, 'Fee: 120 → 110', meeting.name(1), true, text, original],
  )
  assert.equal((await itemTold(chair, ({ id }) => id === 5))?.title, 'Fee: + Juniors pay half.')

  assert.equal(await ask(chair, { type: 'item', item: 4, state: 'planned' }), 'done')
  const carry = async (item: number, purpose: string): Promise<void> => {
    const question = `Item ${item}?`
    assert.equal(
      await ask(chair, { type: 'newpoll', kind: 'motion', question, minutes: 5, item, purpose }),
      'done',
    )
    for (const one of [chair, ben]) assert.equal(await ask(one, { type: 'vote', question, vote: 0 }), 'done')
    await itemTold(ben, ({ id, voted }) => id === item && voted === true)
  }
  await carry(4, 'amendment')
  assert.equal(await ask(chair, { type: 'item', item: 2, text }), 'done')
  assert.equal(await ask(ben, amend('The fee stays.')), 'The text of the motion has changed meanwhile')
  // A proposal that nobody has answered does not hold up the motion, and comes too late after it.
  await carry(2, 'motion')
  assert.equal(
    await ask(chair, { type: 'item', item: 5, state: 'planned' }),
    'This item has been voted on and cannot be changed',
  )

  await plenum.kill()
  plenum = await fixture.start()
  const { items: stored } = await toldOf(await meeting.join(1, v1), 'agenda')
  assert.deepEqual(
    stored.map((item) => [item.label, item.original, item.text]),
    [
      ['1', original, text],
      ['1.1', original, text],
      ['', original, `${original} Juniors pay half.`],
      ['2', undefined, ''],
    ],
  )
})

test('details are set at the desk or in their table, and reach those who are in the meeting', async (t) => {
  const fixture = await openServerFixture(t, { poll: 0.1 })
  const { sql } = fixture.db
  const meeting = await createMeetingFixture(sql, await fixture.start(), 3, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1, 2])
  await sql`insert into plenum.details (meeting_id, association) values (${meeting.id}, 'Rowing Club')`
  const [chair, ben] = [await meeting.join(0, v1), await meeting.join(1, v1)]
  assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
  await toldOf(ben, 'details', ({ association }) => association === 'Rowing Club')

  const set = (fields: object, by = chair): Promise<string> => ask(by, { type: 'details', ...fields })
  assert.equal(await set({ place: 'Pub' }, ben), 'Permission denied')
  for (const call of ['javascript:alert(1)', 'example.org', 'https://'])
    assert.equal(await set({ call }), 'A link has to begin with https:// or http://')
  for (const timezone of ['Europe/Atlantis', '+01:00'])
    assert.equal(await set({ timezone }), 'There is no such time zone')
  const given = { kind: 'Annual general meeting', timezone: 'Europe/Berlin', call: 'https://example.org/agm' }
  assert.equal(await set(given), 'done')
  await sql`update plenum.details set place = 'Boathouse' where meeting_id = ${meeting.id}`
  const [{ begins }] =
    await sql`select round(extract(epoch from dateandtime) * 1000)::float8 begins from membership_meeting where id = ${meeting.id}`
  const all = { ...given, association: 'Rowing Club', place: 'Boathouse', begins }
  assert.deepEqual(await toldOf(ben, 'details', ({ place }) => place !== ''), all)
  assert.deepEqual(await toldOf(await meeting.join(2, v1), 'details'), all)
  await assert.rejects(sql`update plenum.details set call_url = 'javascript:alert(1)'`, { code: '23514' })

  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await ben.line('Members on the roll: 3')
  assert.equal(await ask(chair, { type: 'finish' }), 'done')
  assert.equal(await set({ place: 'Pub' }), 'The details cannot be changed after the meeting')
})
