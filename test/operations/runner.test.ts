import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createServer } from 'node:net'
import { once } from 'node:events'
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
