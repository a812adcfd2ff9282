import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { newKey } from '../../../src/meeting/cli/rehearsal/association.ts'
import { createDatabase } from '../../support/database.ts'
import { disconnectText, createMeetingFixture, settle, toldDuring } from '../../support/meeting-fixture.ts'
import type { MeetingFixture } from '../../support/meeting-fixture.ts'
import { join } from '../../support/meeting-client.ts'
import { rawConnection } from '../../support/raw-request.ts'
import { clientFrame, upgradeRequest } from '../../support/raw-connection.ts'
import { startPlenum } from '../../support/server.ts'
import { meetingStatus } from '../../support/status.ts'
import { until } from '../../support/until.ts'
import { graceHasPassed } from '../../support/server-timers.ts'

const db = await createDatabase()
const options = { database: db.url, grace: 1, poll: 0.5, flags: ['-rate', '0'] }
let plenum = await startPlenum(options)
after(async () => {
  await plenum.kill()
  await db.drop()
})

const poll = { type: 'newpoll', question: 'Shall we?', answers: ['yes', 'no'], minutes: 5 }

/** Assigns a proxy as the site does, by putting a new key in the member's row. */
async function assignProxy(meeting: MeetingFixture, index: number, proxyname: string): Promise<string> {
  const key = newKey()
  await db.sql`
    update membership_membermeetingkey set key = ${key}, proxyname = ${proxyname}, proxyaccesskey = md5(${key})
    where id = ${meeting.keyId(index)}`
  return key
}

test('a line is the same in history as it was live, its sender included', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const [first, second] = await meeting.joinAll(0, 1)
  second.say('hello')
  const live = await first.line('hello')
  assert.equal(live.from, meeting.user(1))
  await second.close()
  const again = await meeting.join(1, { first: live.id - 1 })
  assert.deepEqual(await again.line('hello'), live)
})

test('a member has one id everywhere, and it is their user id', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 3, { state: 1, allowrejoin: true })
  assert.notEqual(meeting.user(1), meeting.keyId(1))
  const [chair, member, other] = await meeting.joinAll(0, 1, 2)
  const { users } = (await member.next('users')).data
  assert.deepEqual(
    users.map(({ id }) => id),
    [meeting.user(0), meeting.user(1)],
  )
  assert.equal((await chair.next('adduser')).data.id, meeting.user(1))
  chair.send(poll)
  member.send({ type: 'vote', question: poll.question, vote: 0 })
  const { data } = await chair.next('poll', ({ data }) => data?.tally[0] === 1)
  assert.deepEqual(data?.voted, [meeting.user(1)])
  chair.send({ type: 'kick', user: meeting.user(1), canrejoin: true })
  assert.equal((await other.next('removeuser')).data.id, meeting.user(1))
  await disconnectText(member)
})

test("a member's second session takes over without anybody seeing them leave", async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const [chair, old] = await meeting.joinAll(0, 1)
  const session = await meeting.join(1)
  assert.match(await disconnectText(old), /^You have connected from a different session/)
  await settle(chair, session)
  // The old server removed them when the older connection ended, which may not happen immediately.
  assert.deepEqual(await toldDuring(chair, session, () => graceHasPassed(db.sql, plenum)), [])
  for (const member of [chair, session]) assert.ok(!member.frames.some(({ type }) => type === 'removeuser'))
  const left = (await meeting.texts()).filter((text) => text.endsWith('left the meeting'))
  assert.deepEqual(left, [])
  const people = (await meetingStatus(plenum, meeting.id))?.members
  assert.equal(people?.length, 2)
})

test('a second session that is refused does not disturb the first', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2, { state: 1, allowrejoin: true })
  const [chair, member] = await meeting.joinAll(0, 1)
  chair.send({ type: 'finish' })
  await member.line('This meeting is now finished')
  const told = await toldDuring(member, chair, async () => {
    const second = await meeting.connect(1)
    assert.equal(
      await disconnectText(second),
      'This meeting is already finished and can no longer be joined.',
    )
  })
  assert.deepEqual(told, [])
})

test('a takeover adds one line to the record and does not change the user list', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 3)
  const [chair, , other] = await meeting.joinAll(0, 1, 2)
  const told = await toldDuring(chair, other, async () => {
    for (let n = 0; n < 3; n++) await meeting.join(1)
  })
  const text = `Member ${meeting.name(1)} re-joined the meeting`
  assert.deepEqual(
    told.map((frame) => (frame.type === 'message' ? frame.data.message : frame.type)),
    [text, text, text],
  )
})

test('a kick removes the member from the list once and is announced once', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 3)
  const [chair, member, other] = await meeting.joinAll(0, 1, 2)
  const told = await toldDuring(chair, other, async () => {
    chair.send({ type: 'kick', user: meeting.user(1), canrejoin: true })
    await disconnectText(member)
    await graceHasPassed(db.sql, plenum)
  })
  assert.deepEqual(
    told.map((frame) => (frame.type === 'message' ? frame.data.message : frame.type)),
    ['removeuser', `User ${meeting.name(1)} has been disconnected by ${meeting.name(0)}`],
  )
})

test("a person who joins with a member's new key replaces them, and the two share one vote", async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2, { state: 1, allowrejoin: true })
  const [chair, old] = await meeting.joinAll(0, 1)
  chair.send(poll)
  old.send({ type: 'vote', question: poll.question, vote: 0 })
  await chair.line(`${meeting.name(1)} voted yes`)
  const key = await assignProxy(meeting, 1, 'Prudence')
  const proxy = await join(plenum, meeting.id, key)
  const { users } = (await proxy.next('users')).data
  assert.deepEqual(
    users.map(({ id }) => id),
    [meeting.user(0), meeting.user(1)],
  )
  await disconnectText(old)
  proxy.send({ type: 'vote', question: poll.question, vote: 1 })
  chair.send({ type: 'vote', question: poll.question, vote: 1 })
  await chair.line('All attendees have voted, poll has completed.')
  await chair.line('Answer "yes": 0 votes')
  await chair.line('Answer "no": 2 votes')
  assert.equal(await disconnectText(await meeting.connect(1)), 'You are not allowed to enter this meeting')
})

test('a key that the site has replaced stops working for the client that is connected with it', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const [chair, old] = await meeting.joinAll(0, 1)
  await assignProxy(meeting, 1, 'Prudence')
  assert.equal(await disconnectText(old), 'You are not allowed to enter this meeting')
  assert.equal((await chair.next('removeuser')).data.id, meeting.user(1))
})

test("a kick reaches a member's current connection", async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const [chair] = await meeting.joinAll(0, 1)
  const proxy = await join(plenum, meeting.id, await assignProxy(meeting, 1, 'Prudence'))
  await proxy.next('messages')
  chair.send({ type: 'kick', user: meeting.user(1), canrejoin: true })
  assert.equal(await disconnectText(proxy), 'You have been forcibly disconnected from this meeting')
})

test('the list has the same order for everyone, every time', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 12)
  const indexes = [7, 2, 9, 0, 4, 11, 1, 10, 3, 8, 6, 5]
  for (const index of indexes) await meeting.join(index)
  for (const index of [4, 4, 7, 0]) {
    const { users } = (await (await meeting.join(index)).next('users')).data
    assert.deepEqual(
      users.map(({ id }) => id),
      indexes.map((each) => meeting.user(each)),
    )
  }
})

test("a proxy speaks under the member's name, and their join line names them", async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const chair = await meeting.join(0)
  const proxy = await join(plenum, meeting.id, await assignProxy(meeting, 1, 'Prudence'))
  await chair.line(`Member ${meeting.name(1)} joined the meeting (through proxy Prudence)`)
  assert.equal((await chair.next('adduser')).data.name, meeting.name(1))
  proxy.say('on behalf')
  assert.equal((await chair.line('on behalf')).fromname, meeting.name(1))
})

test('system lines are colored sys, live and in history', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const chair = await meeting.join(0)
  chair.send({ type: 'open' })
  const live = await chair.line('This meeting is now open')
  assert.deepEqual(
    { color: live.color, from: live.from, fromname: live.fromname },
    { color: 'sys', from: -1, fromname: '' },
  )
  await chair.close()
  assert.deepEqual(await (await meeting.join(0)).line('This meeting is now open'), live)
})

test('a connection that the client half-closes is closed completely', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const chair = await meeting.join(0)
  const { socket, ended } = rawConnection(plenum.port, [
    upgradeRequest(`/ws/meeting/${meeting.id}/${meeting.key(1)}/0`),
    clientFrame({ type: 'message', message: 'and goodbye' }),
  ])
  await chair.line('and goodbye')
  socket.end()
  assert.match(await ended, /and goodbye/)
  await chair.line(`Member ${meeting.name(1)} left the meeting`)
})

test("a member's color survives a server restart", async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 3)
  const [, member] = await meeting.joinAll(2, 1)
  member.say('before')
  const { color } = await member.line('before')
  await plenum.stop()
  plenum = await startPlenum({ ...options, listen: plenum.listen })
  // Join in reverse order: the old server assigned colors in order of arrival.
  const [again] = await meeting.joinAll(1, 0)
  await until('who was not back in time has left', async () =>
    (await meeting.texts()).includes(`Member ${meeting.name(2)} left the meeting`),
  )
  again.say('after')
  assert.equal((await again.line('after')).color, color)
  assert.equal((await again.line('before')).color, color)
  const { users } = (await again.next('users')).data
  assert.equal(users.find(({ id }) => id === meeting.user(1))?.color, color)
})
