// runner: deno
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { currentRuntime, denoPermissions, fetchFrom } from '../support/server.ts'

const isDeno = currentRuntime() === 'deno'
const withInspector = (flag: string): string => (flag.startsWith('--allow-sys=') ? `${flag},inspector` : flag)

test('-profilelisten serves profiles that Chrome DevTools can open, and -listen does not', async (t) => {
  const fixture = await openServerFixture(t)
  const profiles = `127.0.0.1:${await freePort()}`
  const plenum = await fixture.start({
    flags: ['-profilelisten', profiles],
    ...(isDeno ? { runtimeFlags: denoPermissions.map(withInspector) } : {}),
  })
  const cpu = await fetchFrom(profiles, '/debug/pprof/profile?seconds=1')
  assert.equal(cpu.status, 200, cpu.body)
  assert.match(String(cpu.headers['content-disposition']), /\.cpuprofile"/)
  const profile = JSON.parse(cpu.body) as Record<string, unknown>
  const { nodes: calls, samples, timeDeltas, startTime, endTime } = profile
  assert.ok(Array.isArray(calls) && Array.isArray(samples) && Array.isArray(timeDeltas))
  assert.equal(samples.length, timeDeltas.length)
  const [top] = calls as { id: number; callFrame: { functionName: string } }[]
  assert.equal(top?.callFrame.functionName, '(root)')
  assert.ok(Number(endTime) - Number(startTime) > 900_000, 'microseconds of a second')

  const heap = await fetchFrom(profiles, '/debug/pprof/heap')
  assert.equal(heap.status, 200, heap.body)
  assert.match(String(heap.headers['content-disposition']), /\.heapsnapshot"/)
  const { snapshot, nodes, edges, strings } = JSON.parse(heap.body) as {
    snapshot: { meta: { node_fields: string[]; edge_fields: string[] }; node_count: number }
    nodes: number[]
    edges: number[]
    strings: string[]
  }
  assert.equal(nodes.length, snapshot.node_count * snapshot.meta.node_fields.length)
  assert.equal(edges.length % snapshot.meta.edge_fields.length, 0)
  assert.ok(strings.length > 1000)
  for (const seconds of ['0', '-1', 'x', '301'])
    assert.equal((await fetchFrom(profiles, `/debug/pprof/profile?seconds=${seconds}`)).status, 400)
  assert.equal((await plenum.get('/debug/pprof/heap')).status, 404)
  const meeting = await createMeetingFixture(fixture.db.sql, plenum, 1)
  await settle(await meeting.join(0))
})

test(
  'without the permission for profiles, Deno names the missing permission',
  { skip: isDeno ? false : 'they are about Deno' },
  async (t) => {
    const fixture = await openServerFixture(t)
    const profiles = `127.0.0.1:${await freePort()}`
    await fixture.start({ flags: ['-profilelisten', profiles] })
    const { status, body } = await fetchFrom(profiles, '/debug/pprof/heap')
    assert.equal(status, 501)
    assert.match(body, /^this runtime cannot do that: .*"inspector"/)
  },
)
