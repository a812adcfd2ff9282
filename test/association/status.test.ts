import assert from 'node:assert/strict'
import { networkInterfaces } from 'node:os'
import { test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { openAssociation } from '../support/association.ts'
import { allRoutes } from '../support/routes.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { startPlenum } from '../support/server.ts'

const health = ['/livez', '/readyz', '/healthz']
const paths = (await allRoutes()).operators.map(({ path }) => path)
const forwarded = { 'x-forwarded-for': '203.0.113.9' }
const isWarning = ({ event }) => event === 'statusPublic'

test("an association's own server keeps status and metrics from forwarded requests, unless asked", async (t) => {
  const club = await openAssociation(t)
  await club.plenum.kill()
  const start = async (...flags) => {
    club.plenum = await startPlenum({ database: club.db.url, origin: 'https://vote.example.org', flags })
    return club.plenum
  }
  const closed = await start()
  for (const path of paths) {
    assert.equal((await closed.get(path)).status, 200, path)
    for (const headers of [forwarded, { host: 'vote.example.org' }])
      assert.equal((await closed.get(path, headers)).status, health.includes(path) ? 200 : 403, path)
  }
  assert.match((await closed.get('/status', forwarded)).body, /-publicstatus/)
  assert.ok(!closed.logs.some(isWarning))
  await closed.kill()

  const open = await start('-publicstatus')
  for (const path of paths) assert.equal((await open.get(path, forwarded)).status, 200, path)
  assert.match(String((await open.logged(isWarning)).reason), /-publicstatus/)
})

const ownAddress = Object.values(networkInterfaces())
  .flat()
  .find((one) => one?.family === 'IPv4' && !one.internal)?.address

test(
  "an association's own server shows a network its health and metrics, and no names",
  { skip: !ownAddress && 'this machine is in no network' },
  async (t) => {
    const club = await openAssociation(t)
    await club.plenum.kill()
    const port = await freePort()
    club.plenum = await startPlenum({ database: club.db.url, listen: `0.0.0.0:${port}` })
    for (const path of paths) {
      assert.equal((await club.plenum.get(path)).status, 200, path)
      const { status } = await fetch(`http://${ownAddress}:${port}${path}`)
      assert.equal(status, [...health, '/metrics'].includes(path) ? 200 : 403, path)
    }
    assert.ok(!club.plenum.logs.some(isWarning))
  },
)

test("on a site's database they stay as they are, with a warning if a network reaches them", async (t) => {
  const port = await freePort()
  const plenum = await (await openServerFixture(t)).start({ listen: `0.0.0.0:${port}` })
  for (const path of paths) assert.equal((await plenum.get(path, forwarded)).status, 200, path)
  assert.match(String((await plenum.logged(isWarning)).reason), /-adminlisten/)
})
