import assert from 'node:assert/strict'
import { readdir } from 'node:fs/promises'
import { test } from 'node:test'
import type { TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import type { Sql } from 'postgres'
import { newKey } from '../../src/meeting/cli/rehearsal/association.ts'
import { freePort } from '../../demo/port.ts'
import { countable, kinds, countHeap, settledHeap } from '../support/heap-count.ts'
import { isLong } from '../support/long-form.ts'
import { ScriptedMeeting } from '../support/scripted-meeting.ts'
import { answerTo, elsewhere, createMeetingFixture } from '../support/meeting-fixture.ts'
import type { MeetingFixture } from '../support/meeting-fixture.ts'
import { hostileFrames, hostileRequest } from '../support/hostile.ts'
import { openServerFixture, openPages } from '../support/server-fixture.ts'
import { join } from '../support/meeting-client.ts'
import { StockPage } from '../support/stock-page.ts'
import { Random, seed } from '../support/random.ts'
import type { Plenum } from '../support/server.ts'
import { until } from '../support/until.ts'
import { clientFrame, opcodes, openRaw, openRawWebSocket } from '../support/raw-connection.ts'

const seconds = Number(process.env['PLENUM_SOAK_SECONDS'] ?? (isLong ? 1800 : 30))

const speakers = [0, 1, 2, 3, 4]
const guests = [5, 6, 7, 8, 9]
const slowReaders = [10, 11]
const paceMs = isLong ? 400 : 40
/** Long enough for a page to reconnect on a slow machine. */
const graceSeconds = 30
/** The pool opens and closes connections as it likes. */
const poolConnections = 12

interface Scene {
  t: TestContext
  plenum: Plenum
  sql: Sql
  meeting: MeetingFixture
  script: ScriptedMeeting
  hostiles: MeetingFixture
  random: Random
  counts: Record<string, number>
}

function count({ counts }: Scene, what: string): void {
  counts[what] = (counts[what] ?? 0) + 1
}

function openPage({ plenum, meeting }: Scene, index: number): StockPage {
  return new StockPage(plenum, {
    meetingId: meeting.id,
    key: meeting.key(index),
    retryAfter: 200,
    ...elsewhere(),
  })
}

/** Speakers lose their connections and reload their pages. */
async function disturb(scene: Scene, over: () => boolean): Promise<void> {
  const { script, random } = scene
  while (!over()) {
    await wait(200 + random.below(800))
    const index = random.pick(speakers)
    const page = script.pages[index]!
    if (random.chance(0.6)) {
      count(scene, 'connections lost')
      page.lose()
      continue
    }
    count(scene, 'pages loaded anew')
    page.leave()
    script.watch(index, openPage(scene, index))
  }
}

/** A visitor joins, may speak and vote, and leaves. */
async function visit(scene: Scene, index: number, over: () => boolean): Promise<void> {
  const { script, meeting, random } = scene
  while (!over()) {
    const page = openPage(scene, index)
    script.watch(index, page)
    await until('a guest is in', () => page.state === 'open' && page.people.has(meeting.user(index)), 20_000)
    count(scene, 'visits')
    if (random.chance(0.5)) page.say(`guest, visit ${scene.counts['visits']}`)
    await wait(random.below(1500))
    if (page.poll && page.state === 'open') page.vote(0)
    if (random.chance(0.3)) page.lose()
    else if (random.chance(0.5)) page.disconnect()
    // Some reconnect within the grace time, and some do not.
    await wait(random.below(500))
    page.leave()
    await wait(random.below(random.chance(0.5) ? 500 : 1500 * graceSeconds))
  }
}

/** A client requests answers and never reads them. */
async function readNothing(scene: Scene, index: number, over: () => boolean): Promise<void> {
  const { plenum, meeting } = scene
  const pings = Buffer.concat(
    Array.from({ length: 2000 }, () => clientFrame('p'.repeat(125), { opcode: opcodes.ping })),
  )
  while (!over()) {
    const client = await openRawWebSocket(plenum.port, `/ws/meeting/${meeting.id}/${meeting.key(index)}/0`)
    await client.firstText()
    client.connection.socket.pause()
    for (let sent = 0; sent < 40 && !client.connection.hasEnded && !over(); sent++) {
      client.connection.write(pings)
      await wait(50)
    }
    count(scene, 'slow readers')
    await client.connection.reset()
    await wait(1000)
  }
}

function gatherHostiles({ sql, plenum }: Pick<Scene, 'sql' | 'plenum'>): Promise<MeetingFixture> {
  return createMeetingFixture(sql, plenum, 3, { state: 1, allowrejoin: true, admins: 2 })
}

/** An admin of another meeting who sends hostile input. */
async function attack(scene: Scene, index: number, over: () => boolean): Promise<void> {
  const { plenum, random } = scene
  while (!over()) {
    const { hostiles } = scene
    const knowledge = { users: hostiles.members.map(({ id }) => id), question: 'Which?' }
    const client = await openRawWebSocket(plenum.port, `/ws/meeting/${hostiles.id}/${hostiles.key(index)}/0`)
    let isIn = (await client.firstText())?.startsWith('{"type":"users"') ?? false
    // Another admin may have kicked this one permanently, or ended the meeting.
    if (!isIn && scene.hostiles === hostiles) scene.hostiles = await gatherHostiles(scene)
    while (isIn && !over()) {
      const frames = Array.from({ length: 20 }, () => hostileFrames(random, knowledge))
      for (const { bytes } of frames) client.connection.write(bytes)
      count(scene, 'batches of hostile frames')
      isIn = await client.reachesServer()
      await wait(50)
    }
    await client.connection.reset()
    await wait(200)
  }
}

async function request(scene: Scene, over: () => boolean): Promise<void> {
  const { plenum, random } = scene
  const path = (): string => `/ws/meeting/${scene.hostiles.id}/${scene.hostiles.key(0)}/0`
  while (!over()) {
    const { bytes } = hostileRequest(random, path)
    const connection = await openRaw(plenum.port)
    connection.write(bytes)
    await Promise.race([connection.until(() => connection.received.length > 0), wait(200)])
    count(scene, 'hostile requests')
    if (random.chance(0.5)) connection.socket.destroy()
    else await connection.reset()
    await wait(20)
  }
}

async function guess(scene: Scene, over: () => boolean): Promise<void> {
  const { plenum, meeting, random } = scene
  while (!over()) {
    // Often use the same address, whose answers are then delayed.
    const from = random.chance(0.5) ? elsewhere() : { headers: { 'x-forwarded-for': '198.51.100.7' } }
    const stranger = await join(plenum, meeting.id, newKey(), from)
    const answer = await answerTo(stranger)
    // While database connections are being cut, the exact refusal is unpredictable.
    assert.notEqual(answer, 'entered')
    count(scene, 'wrong keys')
    await stranger.closed
    await wait(50)
  }
}

async function cutDatabase(scene: Scene, over: () => boolean): Promise<void> {
  const { sql, random } = scene
  while (!over()) {
    for (let ms = 2000 + random.below(3000); ms > 0 && !over(); ms -= 100) await wait(100)
    await sql`
      select pg_terminate_backend(pid) from pg_stat_activity
      where datname = current_database() and application_name = 'plenum' order by random() limit 1`
    count(scene, 'database sessions ended')
  }
}

/** Runs all activities concurrently for a while, and then stops them all. */
async function run(scene: Scene, milliseconds: number): Promise<void> {
  const { script } = scene
  const end = Date.now() + milliseconds
  let failed = false
  const over = (): boolean => failed || Date.now() > end
  const compare = async (): Promise<void> => {
    while (!over()) {
      await wait(3000)
      await script.check()
    }
  }
  const parts = [
    disturb(scene, over),
    ...guests.map((index) => visit(scene, index, over)),
    ...slowReaders.map((index) => readNothing(scene, index, over)),
    ...[0, 1].map((index) => attack(scene, index, over)),
    request(scene, over),
    guess(scene, over),
    cutDatabase(scene, over),
    compare(),
  ]
  script.resume()
  try {
    await Promise.all(parts)
  } finally {
    failed = true
    await Promise.allSettled(parts)
  }
}

/** Waits until the server has no objects but those of the speakers. */
async function settle(scene: Scene, profileListen: string, quiet: Record<string, number>): Promise<void> {
  await scene.script.settle()
  await settledHeap(profileListen, 60_000, (count) => {
    const left = kinds.filter((kind) => count[kind] > (quiet[kind] ?? 0) + poolConnections)
    return left.length === 0
      ? null
      : `there are left ${left.join(', ')}: ${JSON.stringify(count)}, before ${JSON.stringify(quiet)}`
  })
}

test(`all activities run concurrently for ${seconds} s: nobody misses anything, and nothing leaks`, async (t) => {
  const profileListen = `127.0.0.1:${await freePort()}`
  const fixture = await openServerFixture(t, {
    grace: graceSeconds,
    ...countable(profileListen, ['-rate', '0', '-behindproxy']),
  })
  const { sql } = fixture.db
  const plenum = await fixture.start()
  const size = speakers.length + guests.length + slowReaders.length
  const meeting = await createMeetingFixture(sql, plenum, size, { state: 1, allowrejoin: true })
  const hostiles = await gatherHostiles({ sql, plenum })
  const pages = await openPages(t, meeting, plenum, speakers, 200)
  const random = new Random(seed)
  const script = new ScriptedMeeting(sql, meeting, pages, { random: new Random(seed + 1), paceMs })
  t.after(() => {
    script.pause()
    script.leave()
  })
  const scene: Scene = { t, plenum, sql, meeting, script, hostiles, random, counts: {} }
  const quiet = await countHeap(profileListen)
  const descriptors = async (): Promise<number> => (await readdir(`/proc/${plenum.pid}/fd`)).length
  const quietDescriptors = await descriptors()

  await run(scene, seconds * 1000)
  await settle(scene, profileListen, quiet)

  t.diagnostic(JSON.stringify({ seconds, ...scene.counts, ...(await script.figures()) }))
  await until(
    'its descriptors are closed',
    async () => (await descriptors()) <= quietDescriptors + poolConnections,
  )
  const gone = (await script.comings()).filter((text) =>
    speakers.some((index) => text === `Member ${meeting.name(index)} left the meeting`),
  )
  assert.deepEqual(gone, [], 'no speaker was away for so long')
  assert.deepEqual(
    plenum.stderr.filter((line) => !line.startsWith('{')),
    [],
  )
  assert.deepEqual(plenum.logs.filter(({ level }) => level === 'error').slice(0, 3), [])
})
