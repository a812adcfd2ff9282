import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Sql } from 'postgres'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createDatabase } from '../support/database.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import type { Member } from '../support/meeting-client.ts'
import { startPlenum } from '../support/server.ts'
import type { Plenum, PlenumOptions } from '../support/server.ts'
import { appendMessage, initMessage, DocumentClient } from '../support/document-client.ts'

const open = { state: 1, allowrejoin: true } as const

// Each test holds its own locks, so one server and one database are enough for all of them.
const db = await createDatabase()
const { sql } = db
const started: Plenum[] = []
after(async () => {
  await Promise.all(started.map((plenum) => plenum.kill()))
  await db.drop()
})

async function start(options: Partial<PlenumOptions> = {}): Promise<Plenum> {
  const plenum = await startPlenum({
    database: db.url,
    poll: 0.5,
    flags: ['-rate', '0', '-chat', '-document'],
    ...options,
  })
  started.push(plenum)
  return plenum
}

const plenum = await start()
const numbers = (count: number): number[] => Array.from({ length: count }, (_, n) => n + 1)

let lastRoom = 0
/** Joins a new, empty chat room. */
async function chat(to = plenum): Promise<{ room: number; chatter: ChatClient }> {
  const room = ++lastRoom
  return { room, chatter: await new ChatClient(to, await invite(sql, `user ${room}`, room)).joined() }
}

/** The speaker sends `count` lines and receives each of them back. */
async function talk(speaker: Member, what: string, count = 10): Promise<void> {
  for (const n of numbers(count)) {
    speaker.say(`${what} ${n}`)
    await speaker.line(`${what} ${n}`)
  }
}

async function isReady(to = plenum): Promise<void> {
  assert.deepEqual(await to.get('/readyz').then(({ status, body }) => [status, body]), [200, 'ok\n'])
}

const linesOf = async (sql: Sql, room: number): Promise<string[]> => {
  const rows = await sql<{ message: string }[]>`
    select message from chat.log where room = ${room} order by message_id`
  return rows.map(({ message }) => message)
}

/** A document with one connection that has it open. */
async function draw(t: TestContext, id: string): Promise<DocumentClient> {
  const client = await new DocumentClient(plenum).opened()
  t.after(() => client.leave())
  client.send(initMessage(id))
  await client.hears('append')
  return client
}

suite('a held lock blocks only the work that needs it', { concurrency: 3 }, () => {
  test('an application locks ten chat rooms: their lines are stored when it releases them', async () => {
    const rooms = await Promise.all(numbers(10).map(() => chat()))
    const other = await chat()
    const meeting = await createMeetingFixture(sql, plenum, 2, open)
    const [ann, bob] = await meeting.joinAll(0, 1)
    const held = await holdTransaction(db.url, async (tx) => {
      for (const { room } of rooms) await tx`select chat.new_message(${room}::int, now(), 'app', 'held')`
    })
    for (const { chatter } of rooms) chatter.say('hi')
    await held.waitedFor()
    await talk(ann, 'meanwhile')
    await isReady()
    for (const n of numbers(3)) {
      other.chatter.say(`elsewhere ${n}`)
      await other.chatter.hears(`elsewhere ${n}`)
    }
    // A new client can still join.
    await chat()
    for (const { chatter } of rooms) chatter.say('ho')
    await held.commit()
    for (const { room, chatter } of rooms) {
      await chatter.hears('ho')
      assert.deepEqual(await linesOf(sql, room), ['held', 'hi', 'ho'])
      assert.deepEqual([chatter.messages, chatter.errors], [['held', 'hi', 'ho'], []])
    }
    await settle(ann, bob)
  })

  test('the site locks the rows of nine meetings: a tenth keeps talking, and the nine resume on release', async () => {
    const meetings = await Promise.all(numbers(9).map(() => createMeetingFixture(sql, plenum, 2, open)))
    const people = await Promise.all(meetings.map((meeting) => meeting.joinAll(0, 1)))
    const tenth = await createMeetingFixture(sql, plenum, 3, open)
    const [ann, bob] = await tenth.joinAll(0, 1)
    const ids = meetings.map(({ id }) => id)
    const held = await holdTransaction(
      db.url,
      (tx) => tx`select from membership_meeting where id = any(${ids}::int[]) for update`,
    )
    for (const [chair] of people) chair.say('waits')
    await held.waitedFor()
    await talk(ann, 'meanwhile')
    await tenth.join(2)
    await isReady()
    for (const [, member] of people) member.say('waits behind it')
    await held.rollback()
    for (const [chair, member] of people) await settle(chair, member)
    await settle(ann, bob)
    for (const [n, meeting] of meetings.entries()) {
      assert.deepEqual((await meeting.texts()).slice(-2), ['waits', 'waits behind it'])
      for (const member of people[n] ?? [])
        assert.deepEqual(
          member.frames.filter(({ type }) => type === 'error'),
          [],
        )
    }
  })

  test('ten documents are locked: others stay writable, and the ten are written on release', async (t) => {
    const ids = numbers(10).map((n) => `held ${n}`)
    const clients = await Promise.all(ids.map((id) => draw(t, id)))
    const other = await draw(t, 'free')
    const meeting = await createMeetingFixture(sql, plenum, 2, open)
    const [ann, bob] = await meeting.joinAll(0, 1)
    const held = await holdTransaction(
      db.url,
      (tx) => tx`select from plenum.document where id = any(${ids}::text[]) for update`,
    )
    for (const client of clients) client.send(appendMessage(0, 'change'))
    await held.waitedFor()
    await talk(ann, 'meanwhile')
    await isReady()
    for (const n of numbers(3)) {
      other.send(appendMessage(n - 1, 'x'))
      await other.hears('answer', n)
    }
    await draw(t, 'new')
    await held.rollback()
    for (const client of clients) {
      assert.deepEqual(await client.hears('answer'), { type: 'answer', status: 1, length: 6 })
      assert.equal(client.closeCode, null)
    }
    await settle(ann, bob)
  })
})

test('a line that waits too long for a lock is refused with a message, and later lines are stored', async () => {
  await plenum.kill()
  const url = new URL(db.url)
  url.searchParams.set('statement_timeout', '1000')
  const impatient = await start({ database: url.href })
  const { room, chatter } = await chat(impatient)
  const meeting = await createMeetingFixture(sql, impatient, 2, open)
  const [ann, bob] = await meeting.joinAll(0, 1)
  const held = await holdTransaction(db.url, async (tx) => {
    await tx`select chat.new_message(${room}::int, now(), 'app', 'held')`
    await tx`select from membership_meeting where id = ${meeting.id} for update`
  })
  chatter.say('in vain')
  ann.say('in vain')
  assert.equal((await ann.next('error')).msg, 'The meeting database is not available, please try again')
  await chatter.refused(/may not have been stored/)
  await held.commit()
  chatter.say('at last')
  await chatter.hears('at last')
  assert.deepEqual(await linesOf(sql, room), ['held', 'at last'])
  await settle(bob, ann)
  assert.equal((await meeting.texts()).includes('in vain'), false)
})
