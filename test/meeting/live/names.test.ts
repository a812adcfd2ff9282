import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { ChatClient, invite } from '../../support/chat-client.ts'
import { createDatabase } from '../../support/database.ts'
import { createMeetingFixture, settle, shown } from '../../support/meeting-fixture.ts'
import { holdTransaction } from '../../support/held-transaction.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { join } from '../../support/meeting-client.ts'
import { until } from '../../support/until.ts'

const open = { state: 1, allowrejoin: true } as const
/** Every character that only controls text direction: UAX #9, 2.1 to 2.6. */
const marks = [
  0x061c, 0x200e, 0x200f, 0x202a, 0x202b, 0x202c, 0x202d, 0x202e, 0x2066, 0x2067, 0x2068, 0x2069,
].map((code) => String.fromCharCode(code))
const turned = marks.join('')
const hasMark = (text: string): boolean => marks.some((mark) => text.includes(mark))

suite('names with text direction marks', { concurrency: 3 }, () => {
  test('no system message contains a direction mark', async (t) => {
    const fixture = await openServerFixture(t)
    const { sql } = fixture.db
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(sql, plenum, 3, { name: `Assembly${turned}` })
    const name = `${turned}שם${turned}`
    await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(1)}`
    await sql`update membership_membermeetingkey set proxyname = ${`P${turned}`}, proxyaccesskey = 'x'
      where meeting_id = ${meeting.id} and member_id = ${meeting.user(1)}`
    await sql`
      insert into membership_meetingmessagelog (t, message, meeting_id)
      values (now(), ${`${name} voted Yes`}, ${meeting.id})`
    const [chair, member] = await meeting.joinAll(0, 1)
    chair.send({ type: 'open' })
    await chair.line('This meeting is now open')
    chair.send({
      type: 'newpoll',
      question: `Yes${turned} or no?`,
      answers: [`Yes${turned}`, 'No'],
      minutes: 5,
    })
    const poll = await shown(member)
    assert.deepEqual([poll.question, poll.answers], ['Yes or no?', ['Yes', 'No']])
    // A page echoes the question that it got. For an older poll, that may be the unsanitized text.
    member.send({ type: 'vote', question: `Yes${turned} or no?`, vote: 0 })
    await chair.line('שם voted Yes')
    const said = `what I say ${turned}`
    member.say(said)
    chair.send({ type: 'kick', user: meeting.user(1), canrejoin: true })
    await chair.line('User שם has been disconnected by Member ' + String(meeting.user(0)))
    chair.send({ type: 'finish' })
    await chair.line('This meeting is now finished')

    const again = await meeting.join(0)
    await settle(again)
    for (const { frames } of [chair, member, again])
      for (const frame of frames) {
        const lines = frame.type === 'message' ? [frame.data] : frame.type === 'messages' ? frame.data : []
        for (const line of lines) {
          assert.equal(hasMark(line.message), line.message === said, line.message)
          assert.ok(!hasMark(line.fromname))
        }
        if (lines.length === 0) assert.ok(!hasMark(JSON.stringify(frame)), JSON.stringify(frame))
      }
    assert.ok(again.texts().includes('שם voted Yes'))
    const stored = (await meeting.record()).filter(({ sender }) => sender === null).slice(1)
    assert.deepEqual(
      stored.filter(({ text }) => hasMark(text)),
      [],
    )
    for (const form of ['record', 'record.csv', 'record.polls.csv', 'record.json']) {
      const { status, body } = await plenum.get(`/meeting/${meeting.id}/${meeting.key(1)}/${form}`)
      assert.equal(status, 200)
      // Direction marks stay in a member's own words, and affect nothing else.
      assert.ok(!hasMark(body.replace(said, '')), form)
      assert.ok(
        form === 'record.polls.csv'
          ? body.includes('Yes or no?')
          : body.includes(form === 'record' ? '<bdi lang="">שם</bdi> voted' : 'שם voted') &&
              body.includes(said),
        form,
      )
    }
    assert.ok(!hasMark((await plenum.get('/__meetingstatus')).body + (await plenum.get('/status.json')).body))
  })

  test('names can be read from a database whose encoding has no direction marks', async (t) => {
    const fixture = await openServerFixture(t, {}, createDatabase({ encoding: 'LATIN1' }))
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(fixture.db.sql, plenum, 2, open)
    const [chair] = await meeting.joinAll(0, 1)
    chair.say('Bär')
    await chair.line('Bär')
    const member = await join(plenum, meeting.id, meeting.key(1))
    await member.line('Bär')
  })
})

test('a name change on the site is picked up while the member is connected', async (t) => {
  const fixture = await openServerFixture(t)
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(fixture.db.sql, plenum, 2, open)
  const [watcher, member] = await meeting.joinAll(0, 1)
  await fixture.db.sql`update membership_member set fullname = 'Ada New' where user_id = ${meeting.user(1)}`
  const { data } = await watcher.next('users', ({ data }) =>
    data.users.some(({ name }) => name === 'Ada New'),
  )
  assert.equal(data.users.length, 2)
  member.say('under my new name')
  const { fromname } = await watcher.line('under my new name')
  assert.equal(fromname, 'Ada New')
  await member.close()
  await watcher.line('Member Ada New left the meeting')
})

test('text that was deleted or corrected in a record is not sent to members who join later', async (t) => {
  const fixture = await openServerFixture(t, { flags: ['-rate', '0', '-chat'] })
  const { sql } = fixture.db
  const plenum = await fixture.start()
  // One meeting is read in pages; this process has followed the other from its start.
  const long = await createMeetingFixture(sql, plenum, 3, open)
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id)
    select now(), 'old ' || n, ${long.id} from generate_series(1, 1200) n`
  const short = await createMeetingFixture(sql, plenum, 3, open)
  for (const meeting of [long, short]) {
    const [speaker] = [await meeting.join(0)]
    for (const text of ['delete me', 'correct me']) speaker.say(text)
    await speaker.line('correct me')
    await meeting.join(1)
  }
  // A whole page of it is cached, because somebody has read it.
  await sql`
    insert into chat.log (room, "time", "user", message)
    select 2, now()::timestamp, 'Past', 'old ' || n from generate_series(1, 2500) n`
  const first = await new ChatClient(plenum, await invite(sql, 'Ada', 2)).joined()
  await first.hears('old 2500')
  const talker = await new ChatClient(plenum, await invite(sql, 'Ada', 1)).joined()
  for (const text of ['delete me', 'keep me']) talker.say(text)
  await until('both are said', () => talker.messages.length === 2)

  await sql`delete from membership_meetingmessagelog where message in ('old 100', 'delete me')`
  await sql`
    update membership_meetingmessagelog set message = 'corrected'
    where message in ('old 101', 'correct me')`
  await sql`delete from chat.log where message in ('delete me', 'old 100')`
  // What is in memory is served for a few seconds more.
  const wrong = ['old 100', 'old 101', 'delete me', 'correct me']
  const expires = (what: string, isFresh: () => Promise<boolean>) =>
    until(what, async () => (await isFresh()) || (await wait(250, false)), 15_000)
  for (const meeting of [long, short])
    await expires('a member gets the record as it is stored', async () => {
      const later = await meeting.join(2)
      await later.line(`Member ${meeting.name(1)} joined the meeting`)
      await settle(later)
      await later.close()
      return later.texts().includes('corrected') && !later.texts().some((text) => wrong.includes(text))
    })
  await expires('a reader gets the newest lines as they are stored', async () => {
    const reader = await new ChatClient(plenum, await invite(sql, 'Bea', 1)).joined()
    await reader.hears('keep me')
    return reader.messages.join() === 'keep me'
  })
  await expires('a reader gets a whole page as it is stored', async () => {
    const second = await new ChatClient(plenum, await invite(sql, 'Bea', 2)).joined()
    await second.hears('old 2500')
    return !second.messages.includes('old 100')
  })
  assert.ok(first.messages.includes('old 100'))
})

test('record pages cached before a meeting is reloaded are not served after the reload', async (t) => {
  const fixture = await openServerFixture(t, { flags: ['-rate', '0'] })
  const { sql } = fixture.db
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, plenum, 2, open)
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id)
    select now(), 'old ' || n, ${meeting.id} from generate_series(1, 1200) n`
  const first = await meeting.join(0)
  await first.line('old 1200')
  // Simulate a failover to a standby that lacks a line: the pages are cached, and a commit fails.
  await sql`delete from membership_meetingmessagelog where message = 'old 100'`
  const held = await holdTransaction(
    fixture.db.url,
    (tx) => tx`lock table membership_meetingmessagelog in exclusive mode`,
  )
  first.say('into the failing database')
  await held.cutWaiting()
  await held.rollback()
  await plenum.logged(({ event }) => event === 'viewReadAnew')
  const second = await meeting.join(1)
  await second.line('old 1200')
  assert.deepEqual([first.texts().includes('old 100'), second.texts().includes('old 100')], [true, false])
})
