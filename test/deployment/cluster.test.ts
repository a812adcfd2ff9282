import assert from 'node:assert/strict'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { makeCertificate, signCertificate } from '../support/certificate.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import { hasNats, startOurNats } from '../support/nats-server.ts'
import { hasNginx, startNginx } from '../support/nginx.ts'
import { openNodes, talkAcross } from '../support/nodes.ts'
import type { Plenum } from '../support/server.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { commandOf } from '../support/systemd-unit.ts'
import { until } from '../support/until.ts'

const folder = await mkdtemp(join(tmpdir(), 'plenum-cluster-'))
after(() => rm(folder, { recursive: true }))
const skip = !hasNats && 'there is no nats-server'

test(
  'nodes started with the flags of plenum@.service serve behind nginx, and one takes over from the other',
  { skip: !hasNginx && 'there is no nginx' },
  async (t) => {
    const unit = await readFile(new URL('../../deploy/plenum@.service', import.meta.url), 'utf8')
    const words = commandOf(unit.replace('/run/plenum-%i/socket', join(folder, '%i')), 'ExecStart')
    const fixture = await openServerFixture(t)
    const nodes: Plenum[] = []
    for (const instance of ['1', '2']) {
      const flags = words.slice(words.indexOf('-bus')).map((word) => word.replace('%i', instance))
      nodes.push(
        await fixture.start({
          flags: [...flags, '-behindproxy'],
          listen: join(folder, instance),
          grace: 3600,
        }),
      )
    }
    const nginx = await startNginx(
      nodes.map(({ listen }) => `unix:${listen}`),
      (site) => site.replace('upstream plenum {', 'upstream plenum { hash $plenum_meeting consistent;'),
    )
    t.after(() => nginx.stop())
    const meeting = await createMeetingFixture(fixture.db.sql, nginx, 2)
    await meeting.joinAll(0, 1)
    const hasBoth = ({ logs }: Plenum): boolean =>
      logs.filter(({ event }) => event === 'entered').length === 2
    await until('both are at one node', () => nodes.some(hasBoth))
    await nodes.find(hasBoth)?.stop()
    await settle(await meeting.join(0), await meeting.join(1))
    assert.equal((await meeting.texts()).length, 2, 'nobody has left or re-joined')
  },
)

test(
  'nodes on both runtimes use the TLS settings of nats.conf, and refuse an untrusted certificate',
  { skip },
  async (t) => {
    const authority = makeCertificate(folder)
    const { cert, key } = signCertificate(folder, authority, 'localhost')
    const nats = await startOurNats((conf) =>
      conf
        .replace(/^# tls \{[^}]*\}/m, (block) => block.replaceAll('# ', ''))
        .replace(/\/etc\/ssl\/certs\/[^"]*/, cert)
        .replace(/\/etc\/ssl\/private\/[^"]*/, key),
    )
    t.after(() => nats.stop())
    const bus = `tls://plenum:secret@localhost:${nats.port}`
    const house = await openNodes(t, ['node', 'deno'], { bus, flags: ['-bus-ca', authority.cert] })
    for (const node of house.nodes) await node.logged(({ event }) => event === 'busJoined')
    await talkAcross(house)
    for (const runtime of ['node', 'deno'] as const) {
      const wary = await house.fixture.start({ runtime, flags: ['-bus', bus] })
      const { reason } = await wary.logged(({ event }) => event === 'busLost')
      assert.match(String(reason), /certificate/)
    }
  },
)

test('nodes switch to the next server of a NATS cluster when theirs is killed', { skip }, async (t) => {
  const routes = [await freePort(), await freePort(), await freePort()].map((port) => `127.0.0.1:${port}`)
  const all = JSON.stringify(routes.map((route) => `nats://${route}`))
  const servers = await Promise.all(
    routes.map((own) =>
      startOurNats((conf) => `${conf}cluster { name: bus, listen: "${own}", routes: ${all} }`),
    ),
  )
  t.after(() => Promise.all(servers.map((server) => server.stop())))
  const bus = `nats://plenum:secret@${servers.map(({ port }) => `127.0.0.1:${port}`).join()}`
  const house = await openNodes(t, ['node', 'deno'], { bus })
  const meeting = await createMeetingFixture(house.fixture.db.sql, house, 2)
  const [chair, member] = await meeting.joinAll(0, 1)
  await servers.shift()?.stop()
  member.say('by another server')
  await chair.line('by another server', 20_000)
})
