import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import type { Line, Member } from '../../support/meeting-client.ts'
import { createMeetingFixture, type MeetingFixture, settle } from '../../support/meeting-fixture.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }

/** A new question is announced to everybody, whatever its text says. */
const asked = 'Is it as Ada voted in May?'
const ascending = (a: number, b: number): number => a - b

/** Returns the user list as a member's page would show it. */
function seenBy({ frames }: Member, meeting: MeetingFixture): string[] {
  const people = new Map<number, string>()
  for (const frame of frames) {
    if (frame.type === 'users') people.clear()
    if (frame.type === 'users') for (const { id, name } of frame.data.users) people.set(id, name)
    if (frame.type === 'adduser') people.set(frame.data.id, frame.data.name)
    if (frame.type === 'removeuser') people.delete(frame.data.id)
  }
  return [0, 1, 2, 3, 4, 5, 6]
    .filter((index) => people.has(meeting.user(index)))
    .map((index) => String(index))
}

test("in a crowd, only admins are notified of members' arrivals, departures and votes, and the record has them all", async (t) => {
  const fixture = await openServerFixture(t, { grace: 0, flags: ['-rate', '0', '-crowd', '3'] })
  const server = await fixture.start()
  const meeting = await createMeetingFixture(fixture.db.sql, server, 7, { state: 1, allowrejoin: true })
  const [chair, second, third] = await meeting.joinAll(0, 1, 2)
  await settle(chair, second, third)
  assert.deepEqual(seenBy(second, meeting), ['0', '1', '2'], 'three are no crowd')

  const fourth = await meeting.connect(3, v1)
  await settle(chair, second, third, fourth)
  assert.deepEqual(seenBy(chair, meeting), ['0', '1', '2', '3'])
  assert.deepEqual(seenBy(second, meeting), ['0'], 'admins, and who has spoken')
  assert.deepEqual(seenBy(fourth, meeting), ['0', '3'], 'and oneself')
  assert.deepEqual((await fourth.next('here')).data, { count: 4 })

  third.say('I say so')
  await second.line('I say so')
  assert.deepEqual(seenBy(second, meeting), ['0', '2'])
  const fifth = await meeting.connect(4)
  await settle(chair, second, third, fourth, fifth)
  assert.deepEqual(seenBy(fifth, meeting), ['0', '2', '4'])
  chair.send({ type: 'newpoll', question: asked, answers: ['Yes', 'No'], minutes: 5 })
  await fifth.next('poll', ({ data }) => data !== null)
  await fifth.line(`A new poll has been posted for ${asked}`)
  second.send({ type: 'vote', question: asked, vote: 0 })
  await fifth.next('poll', ({ data }) => data?.tally[0] === 1)
  await third.close()
  await fifth.close()
  await chair.line(`Member ${meeting.name(4)} left the meeting`)
  await settle(chair, second, fourth)
  assert.deepEqual(seenBy(second, meeting), ['0'], 'who was seen is seen to go')

  const isPersonal = (text: string): boolean =>
    !text.includes(asked) && / (joined|left) the meeting| voted /.test(text)
  const toldTo = (member: Member): string[] => member.texts().filter((text) => !text.startsWith('mark '))
  const record = await meeting.texts()
  assert.deepEqual(toldTo(chair), record)
  const later = record.slice(record.indexOf(`Member ${meeting.name(3)} joined the meeting`))
  const general = later.filter((text) => !isPersonal(text))
  assert.ok(general.length < later.length - 4)
  assert.deepEqual(toldTo(second).slice(-general.length), general)
  // A newcomer gets no more than those present, whether from memory or from the database.
  const [sixth, seventh] = [await meeting.connect(5, v1), await meeting.connect(6, { first: 1 })]
  for (const late of [sixth, seventh]) {
    await settle(chair, late)
    assert.deepEqual(late.texts().filter(isPersonal), [])
    assert.ok(late.texts().includes('I say so'))
  }

  sixth.send({ type: 'present', id: 'all' })
  const everybody = (await sixth.next('present')).data
  assert.deepEqual(
    [everybody.count, everybody.people.map(({ id }) => id).sort(ascending)],
    [5, [0, 1, 3, 5, 6].map((index) => meeting.user(index)).sort(ascending)],
  )
  sixth.send({ type: 'present', search: meeting.name(3).toUpperCase(), skip: 0 })
  assert.deepEqual(
    (await sixth.next('present')).data.people.map(({ id }) => id),
    [meeting.user(3)],
  )
  await fixture.db
    .sql`update membership_member set fullname = 'Søren Strauß' where user_id = ${meeting.user(3)}`
  sixth.send({ type: 'present', search: 'soren strauss' })
  assert.deepEqual(
    (await sixth.next('present')).data.people.map(({ id }) => id),
    [meeting.user(3)],
  )
  sixth.send({ type: 'earlier', before: 2 ** 40 })
  const earlier = (await sixth.next('earlier')).data.lines.map(({ message }) => message)
  assert.deepEqual([earlier.filter(isPersonal), earlier.includes('I say so')], [[], true])
  sixth.send({ type: 'present', skip: 4 })
  assert.deepEqual((await sixth.next('present')).data.people.length, 1)
  sixth.send({ type: 'present', skip: -1, id: 'bad' })
  assert.equal((await sixth.next('error', ({ id }) => id === 'bad')).msg, 'Invalid skip')

  // Only the operator learns the details of a broken site table.
  await fixture.db.sql`alter table membership_membermeetingkey rename proxyname to proxy`
  sixth.send({ type: 'present', id: 'broken' })
  await sixth.next('error', ({ id }) => id === 'broken')
  assert.match(String((await server.logged(({ event }) => event === 'readFailed'))['error']), /proxyname/)
})

test('a member of a crowd who becomes an admin while catching up gets each line once, in order', async (t) => {
  const fixture = await openServerFixture(t, { grace: 0, poll: 0.1, flags: ['-rate', '0', '-crowd', '1'] })
  const { sql } = fixture.db
  const server = await fixture.start()
  const meeting = await createMeetingFixture(sql, server, 6, { state: 1, allowrejoin: true })
  // More than the buffers between the server and a client that does not read.
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
    select now(), repeat('x', 4000), ${meeting.id}, ${meeting.user(0)} from generate_series(1, 4000)`
  const late = { ...v1, first: 2 ** 31 - 1 }
  const [chair] = [await meeting.join(0, late), await meeting.join(1, late)]
  const slow = await meeting.connect(2, v1)
  slow.ws.pause()
  await meeting.join(3, late)
  chair.say('Before')
  await chair.line('Before')
  await sql`
    insert into membership_meeting_meetingadmins (meeting_id, member_id) values (${meeting.id}, ${meeting.user(2)})`
  await chair.next('meeting', ({ data }) => data.admins.includes(meeting.user(2)))
  assert.ok(slow.lines().length < 4000, 'still catching up')
  await meeting.join(4, late)
  chair.say('After')
  await chair.line('After')
  slow.ws.resume()
  await slow.line('After')
  await meeting.join(5, late)
  await slow.line(`Member ${meeting.name(5)} joined the meeting`)

  const record =
    await sql`select id from membership_meetingmessagelog where meeting_id = ${meeting.id} order by id`
  assert.deepEqual(
    slow.lines().map(({ id }) => id),
    record.map(({ id }) => id),
  )
})

test('in a crowd a client can do without the lines that list voters and proxies; others still get them', async (t) => {
  const fixture = await openServerFixture(t, { flags: ['-rate', '0', '-crowd', '3'] })
  const { sql } = fixture.db
  const server = await fixture.start()
  const meeting = await createMeetingFixture(sql, server, 8, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7])
  const brief = { ...v1, first: '0?crowd=brief' }
  const [chair, early] = [await meeting.join(0, brief), await meeting.join(1, brief)]
  const done = async (member: Member, command: object) => assert.equal(await ask(member, command), 'done')
  const record = (principal: number, holder: number) =>
    done(chair, {
      type: 'mandate',
      principal: meeting.user(principal),
      holder: meeting.user(holder),
      note: '',
    })
  await done(chair, { type: 'rules', rules: { ...houseRules, quorum: null } })
  await chair.next('assembly')
  await record(6, 1)
  await early.line(`${meeting.name(6)} gave ${meeting.name(1)} a proxy (recorded by ${meeting.name(0)})`)

  const [full, stock] = [await meeting.join(2, v1), await meeting.join(3, { first: brief.first })]
  await record(7, 2)
  await done(chair, { type: 'open' })
  await chair.next('message', ({ data }) => data.code === 'proxies')
  await done(chair, { type: 'newpoll', kind: 'motion', mode: 'hidden', question: asked, minutes: 5 })
  await done(early, { type: 'vote', question: asked, vote: 0 })
  await done(chair, { type: 'endpoll' })
  await settle(chair, early, full, stock)

  const rostersOf = (lines: Line[]) =>
    lines.flatMap(({ message }) => /gave|^Proxies|^Votes (held|for)/.exec(message)?.[0] ?? [])
  const all = ['gave', 'gave', 'Proxies', 'Votes held', 'Votes for']
  for (const member of [chair, full, stock]) assert.deepEqual(rostersOf(member.lines()), all)
  assert.deepEqual(rostersOf(early.lines()), ['gave'], 'which came before the crowd')
  const late = await meeting.join(4, brief)
  late.send({ type: 'earlier', before: 2 ** 40 })
  for (const lines of [late.lines(), (await late.next('earlier')).data.lines]) {
    assert.deepEqual(rostersOf(lines), [])
    assert.ok(lines.some(({ code }) => code === 'carried'))
  }
  assert.deepEqual(rostersOf((await meeting.join(5, v1)).lines()), all)
})
