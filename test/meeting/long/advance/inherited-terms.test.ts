import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readIncidents } from '../../../../src/meeting/incidents/store.ts'
import {
  answeredKeepTerms,
  askedApartStayIndependent,
  sentKeepTerms,
} from '../../../../src/meeting/parts/agenda/standing/schema.ts'
import { prepareMeeting } from '../../../support/advance.ts'
import { houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { motion, RealMeeting, subItems } from '../../../support/real-meeting.ts'
import { until } from '../../../support/until.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])

/** Bo says yes in advance to a sub-item of a motion with this draft. */
async function answered(draft, status = 200) {
  const meeting = await prepareMeeting(club, {
    chair: ada,
    rules: { majorities: houseRules.majorities },
    items: [
      { kind: 'motion', title: 'Charter', text: 'It is renewed.', draft },
      { kind: 'motion', title: 'Seats', text: 'Seats are five.', parent: 1 },
    ],
  })
  assert.equal((await meeting.vote.as(bo, 'answers', { answers: [{ item: 2, choice: 0 }] })).status, status)
  return meeting
}

test('a program that puts a sub-item gets its inherited majority, and counts the votes in advance', async () => {
  const { desk, give } = await answered({ question: '', majority: 'statutes' })
  await give({ type: 'open' })
  await give({ type: 'newpoll', kind: 'motion', question: 'Seats', minutes: 5, item: 2 })
  await give({ type: 'vote', question: 'Seats', vote: 0 })
  const { majority, outcome } = (await desk.next('pollend')).data
  assert.deepEqual([majority, outcome.yes], [houseRules.majorities.statutes, 2])
})

for (const terms of [{ majority: 'statutes' }, { mode: 'secret' }])
  test(`the upgrade keeps an answer to a sub-item that had not inherited the ${Object.keys(terms).join()}`, async () => {
    const { id, vote } = await answered(null)
    // 0.5.0 left the sub-item as it was.
    await club.db.sql`
      update plenum.item set draft = ${JSON.stringify({ question: '', ...terms })}::text::jsonb where meeting_id = ${id} and id = 1`
    await club.db.sql.unsafe(answeredKeepTerms)
    const { json } = await vote.as(bo, 'json')
    assert.deepEqual(
      json.answers.map(({ item, choice }) => [item, choice]),
      [[2, 0]],
    )
  })

test('a sub-item that inherits secrecy or a bar takes no answer in advance', async () => {
  await answered({ question: '', mode: 'secret' }, 422)
  await answered({ question: '', barred: [bo] }, 403)
})

for (const terms of [{ majority: 'statutes' }, { mode: 'secret' }])
  test(`the ${Object.keys(terms).join()} above an answered sub-item is set only once the chair knows, with a record`, async () => {
    const { id, give } = await answered(null)
    const draft = { question: '', ...terms }
    await assert.rejects(give({ type: 'item', item: 1, draft, advanceKnown: false }), /in advance/)
    await assert.rejects(give({ type: 'item', item: 1, draft }), /in advance/)
    await give({ type: 'item', item: 1, draft, advanceKnown: true })
    const incidents = await readIncidents(club.db.sql, id, 'advanceLapsed')
    assert.deepEqual(
      incidents.map(({ members }) => members),
      [[bo]],
    )
  })

/** 0.5.0 left a sub-item as it was when its motion got other terms. */
const setAbove = (id: number) =>
  club.db
    .sql`update plenum.item set draft = '{"question": "", "mode": "secret"}' where meeting_id = ${id} and id = 1`

test('the upgrade keeps a sub-item on the forms that were sent, though nobody has answered it yet', async () => {
  const { id, vote } = await answered(null)
  await club.db.sql`delete from plenum.written_vote where meeting_id = ${id}`
  await club.ok('GET', `/meetings/${id}/invitations/links.csv`)
  await club.db.sql`update plenum.sent_plan set kept_at = null where meeting_id = ${id}`
  const offered = async () => (await vote.as(bo, 'json')).json.questions.find(({ item }) => item === 2)
  const { version } = await offered()
  await setAbove(id)
  assert.equal(await offered(), undefined)
  await club.db.sql.unsafe(sentKeepTerms)
  assert.equal((await offered()).version, version)
})

test('the upgrade keeps the terms of a meeting that was sent without any votes in advance', async () => {
  const meeting = new RealMeeting(club, { Ada: ada })
  await meeting.call([
    motion('Amendment of the statutes', 'As enclosed.'),
    ...subItems(motion('Notary', 'One is hired.')),
  ])
  await club.ok('GET', `/meetings/${meeting.id}/invitations/links.csv`)
  const { sql } = club.db
  await sql`update plenum.sent_plan set kept_at = null where meeting_id = ${meeting.id}`
  await sql.unsafe(sentKeepTerms)
  const items = await sql`select draft from plenum.item where meeting_id = ${meeting.id} order by id`
  assert.deepEqual(
    items.map(({ draft }) => draft),
    [null, { question: '', inherits: false }],
  )
  const copy = await club.schedule(ada, { copyOf: meeting.id })
  const copied = await sql`select draft from plenum.item where meeting_id = ${copy}`
  assert.deepEqual(
    copied.map(({ draft }) => draft),
    [null, null],
  )
})

test('a sub-item that keeps its terms at the upgrade does not differ from the opening', async () => {
  for (const [migrations, differences] of [
    [[answeredKeepTerms], 1],
    [[answeredKeepTerms, sentKeepTerms], 0],
  ] as const) {
    const { id, give } = await answered(null)
    await setAbove(id)
    await give({ type: 'open' })
    await until(
      'the agenda is kept',
      async () =>
        (
          await club.db
            .sql`select from plenum.assembly where meeting_id = ${id} and opened_agenda is not null`
        ).count > 0,
    )
    for (const migration of migrations) await club.db.sql.unsafe(migration)
    await give({
      type: 'newpoll',
      kind: 'motion',
      question: 'Seats',
      minutes: 5,
      item: 2,
      advanceKnown: true,
    })
    assert.equal((await readIncidents(club.db.sql, id, 'putDiffers')).length, differences)
  }
})

test('a sub-item is no clause after the upgrade if it was answered in advance, or its motion was put without it', async () => {
  const { sql } = club.db
  const meetings = [await answered(null)]
  for (const put of [['Van'], ['Logo', 'Van'], []]) {
    const meeting = new RealMeeting(club, { Ada: ada })
    await meeting.call([motion('Van', 'We buy one.'), ...subItems(motion('Logo', 'It has our logo.'))])
    await meeting.open('Ada')
    for (const title of put) await meeting.hands(title, [1, 0, 0])
    meetings.push(meeting)
  }
  // 0.5.0 stored no purposes.
  await sql`update plenum.poll set purpose = null where meeting_id >= ${meetings[0].id}`
  await sql.unsafe(askedApartStayIndependent)
  const items = await sql`
    select relation from plenum.item where id = 2 and meeting_id >= ${meetings[0].id} order by meeting_id`
  assert.deepEqual(
    items.map(({ relation }) => relation),
    ['independent', 'independent', null, null],
  )
  const [{ opened }] =
    await sql`select opened_agenda opened from plenum.assembly where meeting_id = ${meetings[1].id}`
  assert.deepEqual(
    opened.map(({ relation }) => relation),
    [undefined, 'independent'],
  )
})
