import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCluster, createDatabase } from '../../support/database.ts'
import { holdTransaction } from '../../support/held-transaction.ts'
import { disconnectText, createMeetingFixture, settle } from '../../support/meeting-fixture.ts'
import type { MeetingFixture } from '../../support/meeting-fixture.ts'
import type { Frame, Member } from '../../support/meeting-client.ts'
import { startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const db = await createDatabase()
const plenum = await startPlenum({ database: db.url, grace: 1, poll: 0.5, flags: ['-rate', '0'] })
after(async () => {
  await plenum.kill()
  await db.drop()
})

const maxLines = 500
const ids = (lines: readonly { id: number }[]): number[] => lines.map(({ id }) => id)
const parts = ({ frames }: Member) =>
  frames.flatMap((frame: Frame) => (frame.type === 'messages' ? [frame.data] : []))

/** Inserts lines that predate this server's involvement in the meeting. */
async function said(
  sql: typeof db.sql,
  meeting: MeetingFixture,
  count: number,
  length: number,
): Promise<void> {
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
    select now() - interval '1 hour' + n * interval '1 ms', n || ' ' || repeat('.', ${length}::int), ${meeting.id},
      ${meeting.user(1)}
    from generate_series(1, ${count}::int) n`
}

/** Joins, and reads nothing until `resume`. */
async function joinPaused(meeting: MeetingFixture, index: number): Promise<Member> {
  const member = await meeting.connect(index)
  member.ws.pause()
  await until(`${index} is in`, async () =>
    (await meeting.texts()).some((text) => text.startsWith(`Member ${meeting.name(index)} joined`)),
  )
  return member
}

/**
 * Joins and reads everything. If that takes a few seconds, the member's own join line also arrives as
 * history.
 */
async function joinAndRead(meeting: MeetingFixture, index: number): Promise<Member> {
  const member = await meeting.join(index)
  await member.line(`Member ${meeting.name(index)} joined the meeting`, 20_000)
  return member
}

async function untilTheyHave(member: Member, text: string): Promise<void> {
  await until('they have all', () => member.texts().includes(text), 20_000)
}

for (const [count, length] of [
  [1, 10],
  [499, 10],
  [500, 10],
  [501, 10],
  [2500, 10],
  [100, 9000],
] as const)
  test(`a history of ${count} lines of ${length} characters arrives in parts, each line once and in order`, async () => {
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    await said(db.sql, meeting, count, length)
    const member = await meeting.join(1)
    const joined = await member.next('message')
    const history = parts(member)
    const record = ids(await meeting.record())
    assert.deepEqual(ids(history.flat()), record.slice(0, count))
    assert.deepEqual([joined.data.id], record.slice(count))
    for (const part of history) {
      assert.ok(part.length <= maxLines)
      assert.ok(part.length === 1 || JSON.stringify(part.slice(0, -1)).length < 150_000)
    }
    assert.ok(
      history.length >= Math.floor(count / maxLines) && history.length <= 20,
      `${history.length} parts`,
    )
    // Joining from any line yields the rest.
    const from = Math.floor(count / 2)
    const again = await meeting.join(1, { first: record[from] ?? 0 })
    await again.line(`Member ${meeting.name(1)} re-joined the meeting`)
    assert.deepEqual(ids(parts(again).flat()), record.slice(from + 1))
  })

const newestFirst = { first: '0?history=newest', protocols: ['plenum.v1'] }

for (const [count, length] of [
  [1, 10],
  [500, 10],
  [1201, 10],
  [30, 9000],
] as const)
  test(`with ${count} lines of ${length} characters, the newest arrive first and the others on request`, async () => {
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    await said(db.sql, meeting, count, length)
    const member = await meeting.join(1, newestFirst)
    await member.line(`Member ${meeting.name(1)} joined the meeting`)
    let { lines, more } = (await member.next('earlier')).data
    assert.equal(lines.length, Math.min(count, length === 10 ? maxLines : 8))
    while (more) {
      member.send({ type: 'earlier', before: lines[0]?.id })
      const { data } = await member.next('earlier')
      lines = [...data.lines, ...lines]
      more = data.more
    }
    assert.deepEqual(ids([...lines, ...member.lines()]), ids(await meeting.record()))
  })

test('readers who page back from different lines soon request the same pages', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  await said(db.sql, meeting, 4000, 10)
  const record = ids(await meeting.record())
  const member = await meeting.join(1, newestFirst)
  await member.next('earlier')
  const asked = new Set<number | undefined>()
  for (let back = 1; back <= 10; back++) {
    let before = record.at(-7 * back)
    for (let more = true; more;) {
      asked.add(before)
      member.send({ type: 'earlier', before })
      const { data } = await member.next('earlier')
      ;[before, more] = [data.lines[0]?.id, data.more]
    }
  }
  // Each has a first page of their own; unaligned, they would ask for 80.
  assert.ok(asked.size <= 30, `${asked.size} pages`)
})

test('a client that already has lines, or uses the stock protocol, gets all the lines it lacks', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  await said(db.sql, meeting, 1200, 10)
  const record = ids(await meeting.record())
  const stock = await meeting.join(0, { first: newestFirst.first })
  const back = await meeting.join(1, { ...newestFirst, first: `${record[9]}?history=newest` })
  await settle(stock, back)
  assert.deepEqual(ids(stock.lines()).slice(0, 1200), record)
  assert.deepEqual(ids(back.lines()).slice(0, 1190), record.slice(10))
  stock.send({ type: 'earlier', before: 5 })
  assert.equal((await stock.next('error')).msg, 'Unknown command')
})

test('a member has one request for earlier lines served at a time, and gets only lines of their own meeting', async () => {
  await said(db.sql, await createMeetingFixture(db.sql, plenum, 2), 10, 10)
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  const member = await meeting.join(1, newestFirst)
  await member.next('message')
  const lock = await holdTransaction(db.url, (tx) => tx`lock table membership_meetingmessagelog`)
  for (const id of ['a', 'b']) member.send({ type: 'earlier', before: Number.MAX_SAFE_INTEGER, id })
  const { id, again } = await member.next('error')
  await lock.commit()
  assert.deepEqual([id, again], ['b', true])
  assert.deepEqual((await member.next('earlier')).data, { lines: member.lines(), more: false })
  await member.next('ack', ({ data }) => data.id === 'a')
  for (const before of [0, 1.5, '7', undefined]) {
    member.send({ type: 'earlier', before })
    assert.equal((await member.next('error')).msg, 'Invalid or no before')
  }
})

test('a member who is reading a long history attends like anyone else, and misses nothing', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 4, { allowrejoin: true })
  await said(db.sql, meeting, 30_000, 150)
  const before = ids(await meeting.record())
  const chair = await joinAndRead(meeting, 0)
  const slow = await joinPaused(meeting, 2)
  slow.say('I am still reading')
  await chair.line('I am still reading')
  chair.send({ type: 'open' })
  for (let n = 0; n < 300; n++) chair.say(`meanwhile ${n}`)
  chair.send({ type: 'newpoll', question: 'Done?', answers: ['Yes', 'No'], minutes: 1 })
  await chair.next('poll', ({ data }) => data !== null)
  await meeting.join(3)
  await settle(chair)
  slow.ws.resume()
  chair.say('the end')
  await untilTheyHave(slow, 'the end')
  const record = ids(await meeting.record())
  assert.deepEqual(ids(slow.lines()), record)
  assert.deepEqual(ids(parts(slow).flat()).slice(0, before.length), before)
  assert.ok(slow.frames.some((frame) => frame.type === 'poll' && frame.data?.question === 'Done?'))
  assert.ok(slow.frames.some((frame) => frame.type === 'status' && frame.data.isopen))
  const people = slow.frames.flatMap((frame) =>
    frame.type === 'adduser' ? [frame.data] : frame.type === 'users' ? frame.data.users : [],
  )
  assert.ok(people.some(({ id }) => id === meeting.user(3)))
  // From then on they receive each line live.
  chair.say('one more')
  await slow.line('one more')
  assert.equal(slow.frames.at(-1)?.type, 'message')
})

test('a member kicked while reading history gets the disconnect message, and nothing after it', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 3)
  await said(db.sql, meeting, 30_000, 150)
  const chair = await joinAndRead(meeting, 0)
  const slow = await joinPaused(meeting, 2)
  chair.send({ type: 'kick', user: meeting.user(2), canrejoin: true })
  await chair.next('removeuser')
  slow.ws.resume()
  assert.match(await disconnectText(slow), /forcibly/)
  const got = ids(slow.lines())
  assert.deepEqual(got, ids(await meeting.record()).slice(0, got.length))
})

test('a line is the same when delivered live and when read later', async () => {
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  await said(db.sql, meeting, 3, 10)
  const chair = await meeting.join(0)
  const texts = [
    '"quoted" \\ and / back',
    'tab\tand\nnewline',
    'Ünï ĉøđé 日本 🎉 \u2028 \u00ad',
    '<b>&amp;</b>',
    '{"id":1}',
  ]
  for (const text of texts) chair.say(text)
  await settle(chair)
  const live = chair.frames.flatMap((frame) => (frame.type === 'message' ? [frame.data] : []))
  const later = await meeting.join(1)
  const read = parts(later).flat()
  assert.deepEqual(read.slice(-live.length), live)
  assert.deepEqual(
    read.filter(({ message }) => texts.includes(message)).map(({ message }) => message),
    texts,
  )
})

test('a history read waits for a database that becomes unavailable during it', async () => {
  const cluster = await createCluster()
  const own = await cluster.createDatabase()
  const server = await startPlenum({ database: own.url, poll: 0.5 })
  try {
    const meeting = await createMeetingFixture(own.sql, server, 2)
    await said(own.sql, meeting, 30_000, 150)
    const slow = await joinPaused(meeting, 1)
    await cluster.postgres.stop('immediate')
    slow.ws.resume()
    await server.logged(({ event }) => event === 'readFailed')
    await cluster.postgres.start()
    await until('the record is there again', async () => (await meeting.texts().catch(() => [])).length > 0)
    await untilTheyHave(slow, `Member ${meeting.name(1)} joined the meeting`)
    assert.deepEqual(ids(slow.lines()), ids(await meeting.record()))
    assert.equal(slow.isClosed, false)
  } finally {
    await server.kill()
    await cluster.remove()
  }
})
