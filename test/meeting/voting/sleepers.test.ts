import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect } from 'node:net'
import { test } from 'node:test'
import { ask, enroll } from '../../support/assembly.ts'
import { askAll, v1 } from '../../support/desk-page.ts'
import { fetch } from '../../support/fetch.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import {
  checkerOf,
  draw,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { contents } from '../../support/table-contents.ts'
import { until } from '../../support/until.ts'

const motion = (question) => ({ type: 'newpoll', kind: 'motion', question, minutes: 5 })

async function openAssembly(t, size) {
  const fixture = await openServerFixture(t, { grace: 0 })
  const plenum = await fixture.start()
  const { sql } = fixture.db
  const meeting = await createMeetingFixture(sql, plenum, size, { allowrejoin: true })
  await enroll(sql, meeting, [...meeting.members.keys()])
  const members = []
  for (const one of meeting.members.keys()) members.push(await meeting.join(one, v1))
  await askAll(members[0], { type: 'rules', rules: secretRules }, { type: 'open' })
  return { fixture, plenum, sql, meeting, members }
}

async function query(chair, type) {
  await askAll(chair, { type })
  return chair.frames.findLast((frame) => frame.type === type).data
}

test('after an outage a vote has another minute, and waits only for those who neither left nor were marked as gone', async (t) => {
  const { fixture, plenum, sql, meeting, members } = await openAssembly(t, 4)
  const [chair, markedGone, leaver, sleeper] = members
  const departure = (one) => chair.next('removeuser', ({ data }) => data.id === meeting.user(one))
  await markedGone.reset()
  await departure(1)
  await askAll(chair, motion('First?'), { type: 'endpoll', gone: [meeting.user(1)] })
  await sleeper.reset()
  await departure(3)
  await askAll(chair, motion('Second?'), { type: 'vote', question: 'Second?', vote: 0 })
  await leaver.close(1000)
  await departure(2)
  await plenum.kill()
  await sql`update plenum.poll set closes_at = now() - interval '2 seconds' where ended_at is null`
  await fixture.restart(plenum)

  const back = await meeting.join(0, v1)
  await back.line('Question 2: the server was interrupted, so the vote lasts another minute')
  assert.deepEqual(
    (await query(back, 'missing')).people.map(({ id, connection }) => [id, connection]),
    [
      [meeting.user(3), 'lost'],
      [meeting.user(2), 'left'],
    ],
  )
  await askAll(await meeting.join(3, v1), { type: 'vote', question: 'Second?', vote: 0 })
  const { ending, tally } = (await back.next('pollend')).data
  assert.deepEqual([ending, tally], ['voted', [2, 0, 0]])
})

test('a plain poll without rules waits for seven locked phones, and not for somebody who only looked in', async (t) => {
  const fixture = await openServerFixture(t, { grace: 0 })
  const { sql } = fixture.db
  const first = await fixture.start()
  const meeting = await createMeetingFixture(sql, first, 11, { allowrejoin: true })
  const watcher = await meeting.join(0)
  await (await meeting.join(10)).reset()
  await watcher.next('removeuser')
  await first.kill()
  await sql`update plenum.attendance set left_at = now() - interval '4 hours' where member_id = ${meeting.user(10)}`
  await fixture.restart(first)

  const members = []
  for (let one = 0; one < 10; one++) members.push(await meeting.join(one))
  const [chair] = members
  chair.send({ type: 'open' })
  await chair.line('This meeting is now open')
  for (let one = 3; one < 10; one++) {
    await members[one].reset()
    await chair.line(`Member ${meeting.name(one)} left the meeting`)
  }
  chair.send({ type: 'newpoll', question: 'Move?', answers: ['Yes', 'No'], minutes: 5 })
  await chair.next('poll', ({ data }) => data !== null)
  for (const member of members.slice(0, 3)) member.send({ type: 'vote', question: 'Move?', vote: 0 })
  await chair.next('poll', ({ data }) => data?.tally[0] === 3)
  for (let one = 3; one < 10; one++)
    (await meeting.join(one)).send({ type: 'vote', question: 'Move?', vote: 1 })
  await chair.line('All attendees have voted, poll has completed.')
  await chair.line('Answer "Yes": 3 votes')
  await chair.line('Answer "No": 7 votes')
})

test('a restart does not reopen a vote whose time ran out while the hall was counting', async (t) => {
  const { fixture, plenum, sql, meeting, members } = await openAssembly(t, 2)
  await askAll(members[0], { type: 'checkin', user: meeting.user(1), way: 'paper' }, motion('Tea?'))
  await plenum.kill()
  await sql`update plenum.poll set closes_at = now() + interval '25 seconds'`
  const second = await fixture.restart(plenum)
  await until(
    'the time is up',
    async () => (await sql`select from plenum.poll where is_time_up`).length > 0,
    90_000,
  )
  await second.kill()
  await fixture.restart(second)
  const chair = await meeting.join(0, v1)
  const vote = { type: 'vote', question: 'Tea?', vote: 0 }
  assert.equal(await ask(chair, vote), 'There is no active poll')
  await askAll(chair, { type: 'extendpoll', minutes: 1 }, vote)
  assert.equal((await sql`select from plenum.poll where is_time_up`).length, 0)
})

test('an open box takes the ballots of senders who are gone, and nothing dates their connections', async (t) => {
  const { plenum, sql, meeting, members } = await openAssembly(t, 6)
  const [chair] = members
  await askAll(chair, secretMotion)
  const checker = await checkerOf(meeting.id, await secretPollOf(chair))
  const ballots = []
  for (const [n, member] of members.entries())
    ballots.push(await (await draw(member, checker, meeting.user(n)))(1))
  await askAll(members[1], { type: 'sleep', asleep: true })
  await members[2].reset()
  await ask(chair, { type: 'openurn' })
  const observed = async () => ({
    tables: { ...(await contents(sql, 'plenum', 'public')), 'plenum.urn': null },
    versions: [...(await sql`select xmin::text from plenum.attendance order by member_id`)],
    status: JSON.parse((await plenum.get('/__meetingstatus')).body).meetings,
    logged: plenum.logs.filter((entry) => 'member' in entry && entry.member !== meeting.user(2)),
    presence: chair.frames.filter(({ type }) => /user/.test(type)),
    asleep: await query(chair, 'asleep'),
    missing: (await query(chair, 'missing'))?.people,
  })
  const before = await observed()
  assert.deepEqual([before.asleep, before.missing], [{ count: 0, people: [] }, []])

  const path = `/ballot/${checker.vote.poll}`
  for (const n of [5, 3, 4]) {
    const body = JSON.stringify(ballots[n])
    const socket = connect(plenum.port, '127.0.0.1')
    const head = `POST ${path} HTTP/1.1\r\nhost: ${plenum.listen}\r\ncontent-length: ${body.length}\r\n\r\n`
    socket.write(head + body, () => socket.destroy())
    await once(socket, 'close')
    await members[n].reset()
  }
  // One wakes after a lost connection, and one before the server has noticed the loss.
  for (const n of [2, 1]) {
    await meeting.join(n, v1)
    const init = { method: 'POST', body: JSON.stringify(ballots[n]), headers: { prefer: 'respond-async' } }
    assert.equal((await fetch(plenum.url(path), init)).status, 202)
  }
  await secretPollOf(chair, undefined, ({ cast }) => cast === 5)
  assert.deepEqual(await observed(), before)

  await stampOf(plenum, checker.vote.poll, ballots[0])
  assert.deepEqual((await chair.next('pollend')).data.tally, [0, 6, 0])
  await (await meeting.join(5, v1)).reset()
  await until('the late loss is noticed', async () => (await query(chair, 'asleep')).lost.count === 3)
  const after = await observed()
  assert.deepEqual(
    [after.versions, after.status, after.presence],
    [before.versions, before.status, before.presence],
  )
  assert.ok(after.logged.every(({ event }) => event === 'entered'))
})
