// runner: deno
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { newKey } from '../../../src/secretariat/site-tables.ts'
import { openAssociation } from '../../support/association.ts'
import { holdTransaction } from '../../support/held-transaction.ts'
import { answersOf, makeLongVote } from '../../support/long-vote.ts'
import { presenceFlags } from '../../support/presence-client.ts'
import { openRaw, type RawConnection } from '../../support/raw-connection.ts'
import { allRoutes, fillPath } from '../../support/routes.ts'
import { until } from '../../support/until.ts'

const doors = ['-chat', '-document', '-topic', 'local:', ...(await presenceFlags())]
const club = await openAssociation({ after }, ['-behindproxy', ...doors])
const { origin, db } = club
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
const [kib, mib] = [1024, 1024 * 1024]
const yes = JSON.stringify({ answers: answersOf([0]) })
const pdf = (bytes: number) => Buffer.alloc(bytes, '%PDF-')

/** Sends the head of a request, such as `POST /join`. */
async function begin(target: string, bytes: number, more = {}): Promise<RawConnection> {
  const connection = await openRaw(club.plenum.port)
  const headers = { host: new URL(origin).host, origin, 'content-length': bytes, ...more }
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`)
  connection.write(`${target} HTTP/1.1\r\n${lines.join('')}\r\n`)
  return connection
}

/** 0 if the connection ends without an answer. */
async function statusOf(connection: RawConnection): Promise<number> {
  await until('an answer', () => connection.received.length >= 12 || connection.hasEnded, 20_000)
  connection.socket.destroy()
  return Number(connection.received.toString('latin1', 9, 12))
}

const beginPaper = (id: number, bytes: number) =>
  begin(`POST /organise/api/meetings/${id}/papers?name=a.pdf`, bytes, { cookie: club.cookie })

/** Keeps the server from checking keys. */
const holdKeys = () =>
  holdTransaction(db.url, async (tx) => {
    await tx`lock table plenum.ban`
  })

test("no route of any door waits for a stranger's long body, or for any body behind a wrong key", async () => {
  const { id } = await makeLongVote(club, { chair: ada })
  const routes = (await allRoutes()).everyones.filter(({ method }) => method !== 'GET')
  assert.ok(routes.length > 60)
  for (const [n, { method, path }] of routes.entries()) {
    const target = `${method === 'ALL' ? 'POST' : method} ${fillPath(path, { meeting: String(id), key: newKey() })}`
    const bytes = /^\/(meeting|organise\/api|presence|topics)\//.test(path) ? 10 : 64 * kib + 1
    const connection = await begin(target, bytes, { 'x-forwarded-for': `10.0.${n >> 8}.${n & 255}` })
    const status = await statusOf(connection).catch(() => 0)
    assert.ok(status >= 200 && status < 500, `${target}: ${status}`)
  }
})

test('no route reads a body in a way of its own', () => {
  const own = /hono\/body-limit|\.req\.(raw\.)?(text|json|arrayBuffer|bytes|blob|formData|parseBody|body)\b/
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((path) =>
    /(?<!\.test)\.ts$/.test(path),
  )
  assert.deepEqual(
    files.filter((path) => own.test(readFileSync(`src/${path}`, 'utf8'))),
    [],
  )
})

test('a long body waits while others fill the budget, and a short one passes', async () => {
  const id = await club.schedule(ada)
  const stalled = [await beginPaper(id, 20 * mib), await beginPaper(id, 20 * mib)]
  // This is more than the kernel holds, so the server has begun to read.
  for (const { socket } of stalled) await new Promise((resolve) => socket.write(pdf(19 * mib), resolve))
  const third = await beginPaper(id, 20 * mib)
  third.write(Buffer.alloc(20 * mib))
  await club.ok('POST', `/meetings/${id}/papers?name=short.pdf`, pdf(kib))
  await sleep(1000)
  assert.equal(third.received.length, 0)
  for (const { socket } of stalled) socket.destroy()
  assert.equal(await statusOf(third), 400)
  assert.equal((await club.ok('GET', `/meetings/${id}`)).papers.length, 1)
})

test("one member's unfinished bodies hold up neither another member nor the count, and are late", async () => {
  const vote = await makeLongVote(club, { chair: ada })
  const body = yes.padEnd(mib)
  const stalled = []
  for (let n = 0; n < 60; n++) stalled.push(await begin(`POST ${await vote.pathOf(bo)}/vote.answers`, mib))
  for (const one of stalled) one.write(body.slice(0, 100 * kib))
  const other = await begin(`POST ${await vote.pathOf(ada)}/vote.answers`, mib)
  other.write(body)
  assert.equal(await statusOf(other), 200)
  await vote.end()
  const [first, ...rest] = stalled
  for (const one of rest) one.socket.end()
  first.write(body.slice(100 * kib))
  assert.equal(await statusOf(first), 409)
})

test('an answer counts if its key is checked after the end, even if its sender has given up', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  const paths = [await vote.pathOf(ada), await vote.pathOf(bo)]
  const held = await holdKeys()
  const [patient, gone] = await Promise.all(
    paths.map((path) => begin(`POST ${path}/vote.answers`, yes.length)),
  )
  for (const one of [patient, gone]) one.write(yes)
  await club.plenum.get('/livez')
  gone.socket.destroy()
  await vote.timeUp()
  await sleep(3000)
  assert.equal(patient.received.length, 0)
  await held.rollback()
  assert.equal(await statusOf(patient), 200)
  await vote.reaches('over')
  assert.equal((await vote.minutes()).json.facts.long.voted.members, 2)
})

test('a request does nothing if its link is replaced, or its officer removed, while its body is on the way', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  const body = JSON.stringify({ answers: answersOf([0]), ballot: '{}', reason: 'None' })
  const slow = []
  for (const [route, member] of Object.entries({ answers: bo, ballot: bo, calloff: ada }))
    slow.push(await begin(`POST ${await vote.pathOf(member)}/vote.${route}`, body.length))
  // Keys are checked in turn, so theirs have passed after this.
  await vote.desk()
  await club.ok('POST', `/meetings/${vote.id}/invitations/replace`, { member: bo })
  await db.sql`update membership_meeting_meetingadmins set member_id = ${bo} where meeting_id = ${vote.id}`
  for (const one of slow) one.write(body)
  assert.deepEqual(await Promise.all(slow.map(statusOf)), [404, 404, 404])
  const { phase, voters } = await vote.desk()
  assert.deepEqual([phase, voters.map(({ answered }) => answered)], ['open', [0, 0]])
})

test('an upload is not stored if its organiser is removed while it is on the way', async () => {
  const id = await club.schedule(ada)
  const cookie = await club.signIn((await club.ok('POST', '/organisers', { name: 'Cy' })).link)
  const slow = await begin(`POST /organise/api/meetings/${id}/papers?name=a.pdf`, 20 * mib, { cookie })
  // This is more than the kernel holds, so the caller has been admitted.
  await new Promise((resolve) => slow.socket.write(pdf(19 * mib), resolve))
  await club.ok('DELETE', `/organisers/${(await club.ok('GET', '/organisers')).at(-1).id}`)
  slow.write(pdf(mib))
  assert.equal(await statusOf(slow), 401)
  assert.deepEqual((await club.ok('GET', `/meetings/${id}`)).papers, [])
})

test("an upload that goes on or is kept waiting is not cut, but a stalled one and a stranger's trickle are", async () => {
  const [id, vote] = [await club.schedule(ada), await makeLongVote(club, { chair: ada })]
  const path = await vote.pathOf(bo)
  await club.plenum.kill()
  await club.start([...doors, '-requesttimeout', '2'])
  const held = await holdKeys()
  const [short, long] = [
    await begin(`POST ${path}/vote.answers`, yes.length),
    await begin(`POST ${path}/vote.answers`, mib),
  ]
  short.write(yes)
  long.write(yes.padEnd(mib))
  const [steady, stalled] = [await beginPaper(id, 32 * 16 * kib), await beginPaper(id, mib)]
  const stranger = await begin('POST /socket', 64 * kib)
  stalled.write(pdf(200 * kib))
  for (let n = 0; n < 32; n++) {
    steady.write(pdf(16 * kib))
    stranger.write(pdf(2 * kib - 1))
    await sleep(100)
  }
  await held.rollback()
  assert.deepEqual(
    await Promise.all([steady, short, long, stalled, stranger].map(statusOf)),
    [200, 200, 200, 0, 0],
  )
})
