import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { setImmediate as turn } from 'node:timers/promises'
import { test } from 'node:test'
import { createServer as createHttpServer } from 'node:http'
import { createServer } from 'node:net'
import { once } from 'node:events'
import { readChance } from '../support/chance.ts'
import { CpuMeter, seesAllProcesses } from '../support/cpu-time.ts'
import { createDatabase, createMeeting } from '../support/database.ts'
import { fetch } from '../support/fetch.ts'
import { listJobs } from '../support/jobs.ts'
import { runInPlaces } from '../support/places.ts'
import { runPlenum } from '../support/server.ts'
import { Tally } from '../support/tally.ts'
import { Watchdog } from '../support/watchdog.ts'

const ended = (name: string, skip?: string) => ({ type: 'test:pass', data: { name, skip, details: {} } })

test('a test that ran on no runtime fails a strict run, unless the machine cannot run it', () => {
  const tally = new Tally()
  tally.count(ended('on Deno alone', 'it is about Deno'), 'a, server on node')
  tally.count(ended('on Deno alone'), 'a, server on deno')
  tally.count(ended('between networks', 'no network namespaces can be made here'), 'b, server on node')
  tally.count(ended('behind nginx', 'there is no nginx here'), 'c, server on node')
  assert.equal(tally.failed, 0)
  tally.failUnexpectedSkips()
  assert.deepEqual(
    tally.report().filter((line) => line.startsWith('failed')),
    ['failed: behind nginx: skipped, as there is no nginx here'],
  )
})

test('jobs fill all places, and at most two of them have a browser', async () => {
  const jobs = ['B1', 'B2', 'B3', 'B4', 'a', 'b', 'c'].map((name) => ({
    name,
    hasBrowser: name.startsWith('B'),
  }))
  const running = new Set<string>()
  const seen: string[] = []
  await runInPlaces(jobs, 4, async ({ name }) => {
    seen.push([...running.add(name)].join(' '))
    await turn()
    running.delete(name)
  })
  assert.deepEqual(seen, ['B1', 'B1 B2', 'B1 B2 a', 'B1 B2 a b', 'B2 a b B3', 'a b B3 B4', 'b B3 B4 c'])
  assert.equal(running.size, 0)
})

test('no browser runs beside a test that adds network devices', async () => {
  const jobs = listJobs({
    scope: 'named',
    patterns: ['test/faults/nodes.', 'test/meeting/documents/browser/long-minutes-page.'],
    runtime: 'node',
  })
  for (const order of [jobs, jobs.toReversed()]) {
    const steps: string[] = []
    await runInPlaces(order, 4, async () => {
      steps.push('start')
      await turn()
      steps.push('end')
    })
    assert.deepEqual(steps, ['start', 'end', 'start', 'end'])
  }
})

test(
  'the CPU time of a process counts although its parent never waits for it',
  { skip: !seesAllProcesses && 'this machine has no /proc' },
  async () => {
    const meter = new CpuMeter()
    const work = 'while (process.cpuUsage().user < 300_000); console.log()'
    const parent = spawn('/bin/sh', ['-c', '"$0" -e "$1" & exec cat', process.execPath, work])
    await once(parent.stdout, 'data')
    meter.sample()
    parent.stdin.end()
    await once(parent, 'close')
    meter.sample()
    assert.ok(meter.secondsOf(parent.pid) >= 0.29)
  },
)

test('a job that hangs is reported with the tests that are under way', async () => {
  const reason = await new Promise((resolve) => {
    const watchdog = new Watchdog(20, resolve)
    for (const name of ['starter.mjs', 'the first', 'the second'])
      watchdog.see({ type: 'test:dequeue', data: { name } })
    watchdog.see({ type: 'test:complete', data: { name: 'the first' } })
  })
  assert.equal(reason, 'nothing began or ended for 0.02 s; it waited for "the second"')
})

test("the tests' HTTP client uses no connection twice", async (t) => {
  let connections = 0
  const server = createHttpServer((_, response) => response.end()).listen(0, '127.0.0.1')
  server.on('connection', () => connections++)
  t.after(() => server.close())
  await once(server, 'listening')
  for (let n = 0; n < 5; n++) await (await fetch(`http://127.0.0.1:${server.address().port}`)).text()
  assert.equal(connections, 5)
})

test("the keys and lots that a failed file prints are found in today's tables", async (t) => {
  const db = await createDatabase()
  t.after(() => db.drop())
  const { id } = await createMeeting(db.sql, { members: [] })
  await db.sql`
    insert into membership_meetingmessagelog (meeting_id, t, message) values (${id}, now(), 'Elected by lot: Ada')`
  assert.deepEqual(await readChance(db.sql), [`lot in meeting ${id}: Elected by lot: Ada`])
})

test('a command that does not end fails its test, and is named', async (t) => {
  const silent = createServer((socket) => socket.on('error', () => undefined)).listen(0, '127.0.0.1')
  t.after(() => silent.close())
  await once(silent, 'listening')
  const url = `postgres://nobody@127.0.0.1:${silent.address().port}/none?sslmode=disable`
  await assert.rejects(
    runPlenum(['migrate', '-dburl', url], { seconds: 0.01 }),
    /"plenum migrate .*" did not end/,
  )
})
