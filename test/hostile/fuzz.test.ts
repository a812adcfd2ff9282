// runner: deno
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { connectionsOf, countable, kinds, countHeap, settledHeap } from '../support/heap-count.ts'
import type { HeapCount } from '../support/heap-count.ts'
import { BehavedMembers } from '../support/behaved-members.ts'
import { createAssociation, createDatabase, createMeeting } from '../support/database.ts'
import type { Database, TestUser, TestMeeting } from '../support/database.ts'
import { hostileFrames, hostileRequest } from '../support/hostile.ts'
import { isLong } from '../support/long-form.ts'
import { Random, seed } from '../support/random.ts'
import { secretRules } from '../support/secret-vote.ts'
import { currentRuntime, startPlenum } from '../support/server.ts'
import type { Plenum } from '../support/server.ts'
import { clientFrame, opcodes, openRaw, openRawWebSocket } from '../support/raw-connection.ts'
import type { RawConnection, RawWebSocket } from '../support/raw-connection.ts'
import { scaledTimeout } from '../support/timeouts.ts'

// These counts apply to each of the two rounds.
const [requests, frames] = isLong
  ? [10_000, 100_000]
  : currentRuntime() === 'node'
    ? [1200, 12_000]
    : [600, 6000]

const requesters = 16
/** A secret vote needs this many voters. */
const hostilesPerMeeting = 5
/** How much is sent between two checks that the server is still reading. */
const batch = 100
const timeoutMs = 30_000
/** Many times longer than a round takes on an idle machine. */
const roundMs = 100_000
/** Kicks and finished meetings cannot explain this many consecutive refusals. */
const maxRefusals = 20
/** All clients stop after this many: they are evidence enough, and each may have cost a wait. */
const maxComplaints = 10
const beyondAllIds = 2 ** 31 - 1

/** The pool opens and closes connections as it likes. */
const poolConnections = 12

let db: Database
let plenum: Plenum
let profileListen: string
let hostiles: TestUser[]
/** Everyone behaves here. */
let calm: BehavedMembers
/** The hostile clients are plain members here. */
let shared: { meeting: TestMeeting; company: BehavedMembers }
/** The hostile clients are admins here. When they end this meeting, a new one is created. */
let wild: TestMeeting
let quiet: HeapCount
let quietConnections: number

before(async () => {
  db = await createDatabase()
  profileListen = `127.0.0.1:${await freePort()}`
  plenum = await startPlenum({
    database: db.url,
    grace: 1,
    usualTimers: true,
    ...countable(profileListen, ['-rate', '0']),
  })
  const testUsers = await createAssociation(db.sql, 4)
  hostiles = await createAssociation(db.sql, hostilesPerMeeting)
  await db.sql`
    update membership_member set paiduntil = '2999-12-31'
    where user_id = any(${hostiles.map(({ id }) => id)}::bigint[])`
  const settings = { admins: testUsers.slice(0, 1), state: 1, allowrejoin: true } as const
  calm = await BehavedMembers.join(
    plenum,
    await createMeeting(db.sql, { ...settings, members: testUsers }),
    testUsers,
    timeoutMs,
  )
  const meeting = await createMeeting(db.sql, { ...settings, members: [...testUsers, ...hostiles] })
  shared = {
    meeting,
    company: await BehavedMembers.join(plenum, meeting, testUsers.slice(0, 2), timeoutMs),
  }
  wild = await createWildMeeting()
  quiet = await countHeap(profileListen)
  quietConnections = await connectionsOf(plenum)
  assert.ok(quiet.Client >= 6 && quiet.Socket >= 6, 'who is there is counted')
})

/** Creates a meeting that has rules and a teller. */
async function createWildMeeting(): Promise<TestMeeting> {
  const { sql } = db
  const meeting = await createMeeting(sql, {
    ...{ members: hostiles, admins: hostiles, state: 1, allowrejoin: true },
  })
  await sql`
    insert into plenum.assembly (meeting_id, rules, changed_by)
    values (${meeting.id}, ${JSON.stringify(secretRules)}::text::jsonb, 0)`
  await sql`
    insert into plenum.office (meeting_id, member_id, name, role, appointed_by)
    values (${meeting.id}, ${hostiles[0]?.id ?? 0}, 'Teller', 'teller', 0)`
  return meeting
}

function pathOf(meeting: TestMeeting, { id }: TestUser): string {
  return `/ws/meeting/${meeting.id}/${meeting.keys.get(id)}/${beyondAllIds}`
}

/** Sends hostile requests, and waits for a response where one is required. */
async function sendRequests(random: Random, count: number, complaints: string[]): Promise<void> {
  const held: RawConnection[] = []
  for (let sent = 0; sent < count && complaints.length < maxComplaints; sent++) {
    const { bytes, next } = hostileRequest(random, () => pathOf(wild, random.pick(hostiles)))
    const connection = await openRaw(plenum.port)
    connection.write(bytes)
    if (next === 'hold') {
      held.push(connection)
      continue
    }
    if (next === 'reset') {
      if (random.chance(0.5)) await new Promise(setImmediate)
      await connection.reset()
      continue
    }
    if (next === 'finish') connection.socket.end()
    const timer = setTimeout(() => {
      complaints.push(`no answer to ${JSON.stringify(bytes.toString('latin1').slice(0, 2000))}`)
      connection.socket.destroy()
    }, scaledTimeout(timeoutMs))
    await connection.until(() => next === 'wait' && connection.received.length > 0)
    clearTimeout(timer)
    const answer = connection.received.subarray(0, 12).toString('latin1')
    if (!/^(HTTP\/1\.1 [1-4]\d\d|)$/.test(answer))
      complaints.push(`'${answer}' to ${JSON.stringify(bytes.toString('latin1').slice(0, 2000))}`)
    connection.socket.destroy()
  }
  for (const connection of held) await connection.reset()
}

/** Joins, sends hostile frames until the server closes the connection, and starts again. */
async function sendFrames(
  random: Random,
  testUser: TestUser,
  isWild: boolean,
  count: number,
  complaints: string[],
): Promise<void> {
  let left = count
  // A server that leaks connections eventually refuses all, so do not retry forever.
  let refusals = 0
  while (left > 0 && refusals < maxRefusals && complaints.length < maxComplaints) {
    const meeting = isWild ? wild : shared.meeting
    // Half of them connect as the site's own page does.
    const isAssembly = isWild && random.chance(0.5)
    const headers: Record<string, string> = isAssembly ? { 'Sec-WebSocket-Protocol': 'plenum.v1' } : {}
    const client = await openRawWebSocket(plenum.port, pathOf(meeting, testUser), { headers }).catch(
      (error: Error) => {
        complaints.push(error.message)
      },
    )
    if (!client) return
    const greeting = await client.firstText()
    if (!greeting || !/^\{"type":"(users|welcome)"/.test(greeting)) {
      // Another admin may have kicked this one, or ended the meeting.
      refusals++
      if (!isWild || refusals === maxRefusals)
        complaints.push(`a hostile member was not let in: ${greeting ?? 'without a word'}`)
      if (isWild && wild === meeting) wild = await createWildMeeting()
      continue
    }
    refusals = 0
    for (let isIn = true; isIn && left > 0;) {
      const parts: Buffer[] = []
      let fatal = false
      const told = client.texts.findLast((text) => text.startsWith('{"type":"poll","data":{'))
      const poll = Number(/"id":(\d+)/.exec(told ?? '')?.[1] ?? 1)
      while (parts.length < batch && left > 0 && !fatal) {
        const users = hostiles.map(({ id }) => id)
        const knowledge = { users, poll, question: shared.company.question, isAssembly }
        const next = hostileFrames(random, knowledge)
        parts.push(next.bytes)
        fatal = next.fatal
        left--
      }
      client.connection.write(Buffer.concat(parts))
      const timer = setTimeout(() => {
        const what = fatal ? 'end' : 'answer'
        complaints.push(`no ${what} after ${JSON.stringify(parts.at(-1)?.toString('latin1').slice(0, 2000))}`)
        client.connection.socket.destroy()
      }, scaledTimeout(timeoutMs))
      if (fatal) await client.untilEnded()
      isIn = !fatal && (await client.reachesServer())
      clearTimeout(timer)
      const ended = client.texts.some((text) => text.startsWith('{"type":"disconnect"'))
      if (!isIn && !fatal && !ended)
        complaints.push(
          `ended by ${client.closeCode}: one of ${parts.map((part) => part.toString('latin1').slice(0, 200)).join('\n')}`,
        )
    }
    client.connection.socket.destroy()
  }
}

/** Runs all hostile clients at once, while the well-behaved ones continue. */
async function runRound(round: number): Promise<string[]> {
  const complaints: string[] = []
  let over = false
  const confer = async (company: BehavedMembers): Promise<void> => {
    while (!over) await company.confer()
  }
  // Stopping a hung server also releases the clients that wait for it.
  const giveUp = async (): Promise<void> => {
    over = true
    const remain = (await remains().catch(String)) ?? 'nothing has remained'
    complaints.unshift(`the round was not over in time; ${remain}`)
    await plenum.kill()
  }
  const watchdog = setTimeout(() => void giveUp(), scaledTimeout(roundMs))
  const attack = Promise.allSettled([
    ...Array.from({ length: requesters }, (_, n) =>
      sendRequests(new Random(seed + round * 1000 + n), requests / requesters, complaints),
    ),
    ...[true, false].flatMap((isWild, half) =>
      hostiles.map((testUser, n) =>
        sendFrames(
          new Random(seed + round * 1000 + 100 + half * 10 + n),
          testUser,
          isWild,
          frames / hostilesPerMeeting / 2,
          complaints,
        ),
      ),
    ),
  ]).finally(() => {
    over = true
  })
  const calmParts = await Promise.allSettled([confer(calm), confer(shared.company)])
  const results = [...calmParts, ...(await attack)]
  clearTimeout(watchdog)
  if (plenum.hasExited) return complaints
  for (const result of results) if (result.status === 'rejected') complaints.push(String(result.reason))
  if (complaints.length > 0) return complaints.slice(0, maxComplaints)
  calm.assertUndisturbed()
  shared.company.assertUndisturbed()
  return complaints.slice(0, maxComplaints)
}

/** Describes the objects left over from closed connections, or returns null. */
async function remains(now: HeapCount): Promise<string | null> {
  const left = kinds.filter((kind) => now[kind] > quiet[kind] + poolConnections)
  const counts = left.map((kind) => `${now[kind] - quiet[kind]} ${kind}`)
  const counted = (await connectionsOf(plenum)) - quietConnections
  if (counted > 0) counts.push(`${counted} in plenum_connections`)
  return counts.length === 0 ? null : `of connections that have ended there are left: ${counts.join(', ')}`
}

// Each test continues where the previous one ended.

test('hostile requests and frames get an answer or a disconnect, and disturb no well-behaved client', async () => {
  const { pid } = plenum
  assert.deepEqual(await runRound(1), [])
  assert.deepEqual(await runRound(2), [])
  assert.ok(!plenum.hasExited && plenum.pid === pid)
})

test('closed connections leave no objects behind', async () => {
  await settledHeap(profileListen, timeoutMs, remains)
})

test('members who are not admins have changed nothing, whatever they sent', async () => {
  const [found] = await db.sql`
    select (select state from membership_meeting where id = ${shared.meeting.id}) state,
      (select count(*)::int from plenum.ban where meeting_id = ${shared.meeting.id}) bans,
      (select count(*)::int from plenum.poll where meeting_id = ${shared.meeting.id}
        and opened_by = any (${hostiles.map(({ id }) => id)})) polls,
      (select count(*)::int from membership_meetingmessagelog where sender_id is not null
        and message ~* '^this\s+meeting\s+is\s+now\s+(open|finished)$') marks`
  assert.deepEqual({ ...found }, { state: 1, bans: 0, polls: 0, marks: 0 })
})

test('hostile input causes no server error, and puts no key in the log', () => {
  assert.deepEqual(
    plenum.stderr.filter((line) => !line.startsWith('{')),
    [],
  )
  assert.deepEqual(plenum.logs.filter(({ level }) => level === 'error').slice(0, 3), [])
  assert.deepEqual(plenum.stderr.filter((line) => /[\w-]{54}/.test(line)).slice(0, 3), [])
})

async function joinShared(): Promise<RawWebSocket> {
  const client = await openRawWebSocket(plenum.port, pathOf(shared.meeting, hostiles[0]!))
  await client.firstText()
  return client
}

const slowReaders = (): number => plenum.logs.filter(({ event }) => event === 'slowReader').length

test('ten thousand pings are answered for a client that reads the pongs; a client that does not is dropped', async () => {
  const client = await joinShared()
  const pings = (count: number): Buffer =>
    Buffer.concat(Array.from({ length: count }, () => clientFrame('p'.repeat(125), { opcode: opcodes.ping })))
  const burst = 1000
  for (let sent = 0; sent < 10_000; sent += burst) {
    client.connection.write(pings(burst))
    assert.equal(await client.reachesServer(), true)
  }

  const ended = (): number => plenum.logs.filter(({ event }) => event === 'ended').length
  const before = ended()
  client.connection.socket.pause()
  // The kernel buffers some of it; our own limit is a megabyte.
  for (let sent = 0; sent < 100 && ended() === before; sent++) {
    client.connection.write(pings(5000))
    await shared.company.confer()
  }
  assert.equal(ended(), before + 1)
  client.connection.socket.destroy()
  shared.company.assertUndisturbed()
})

test('a client that does not read lines is dropped without a close frame, and the others continue', async () => {
  const before = slowReaders()
  const client = await joinShared()
  client.connection.socket.pause()
  const speaker = await openRawWebSocket(plenum.port, pathOf(shared.meeting, hostiles[1]!))
  await speaker.firstText()
  const line = JSON.stringify({ type: 'message', message: '\u20ac'.repeat(10_000) })
  for (let said = 0; said < 200 && slowReaders() === before; said++) {
    for (let n = 0; n < 10; n++) speaker.connection.write(clientFrame(line))
    await speaker.reachesServer()
    await shared.company.confer()
  }
  assert.equal(slowReaders(), before + 1)
  client.connection.socket.resume()
  await client.untilEnded()
  assert.equal(client.closeCode, undefined)
  speaker.connection.socket.destroy()
  shared.company.assertUndisturbed()
})
