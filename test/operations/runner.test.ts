import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { setImmediate as turn } from 'node:timers/promises'
import { test } from 'node:test'
import { createServer } from 'node:net'
import { once } from 'node:events'
import { CpuMeter, seesAllProcesses } from '../support/cpu-time.ts'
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
