import assert from 'node:assert/strict'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { mkdtemp, rename, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { createMeetingFixture, settle, serves } from '../support/meeting-fixture.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import type { ServerFixture } from '../support/server-fixture.ts'
import { UpgradeRefused } from '../support/meeting-client.ts'
import { currentRuntime, fetchFrom, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const isDeno = currentRuntime() === 'deno'

async function folder(t: TestContext): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'plenum-socket-'))
  t.after(() => rm(path, { recursive: true, force: true }))
  return path
}

/** Expects startup to fail with status 1 and one line, and returns that line. */
async function failure(fixture: ServerFixture, listen: string): Promise<string> {
  const run = await runPlenum(['-origin', '*', '-dburl', fixture.db.url, '-listen', listen])
  assert.equal(run.code, 1)
  const said = run.stderr.split('\n').filter((line) => !line.startsWith('{'))
  assert.equal(said.length, 1, run.stderr)
  return said[0] ?? ''
}

/** The file descriptor of one of this process's sockets. */
const fdOf = (owner: object): number => (owner as { _handle: { fd: number } })._handle.fd

type Held = { address: string; descriptor: number; release: () => void }

/** Holds a listening socket as systemd does. Until it is released, it accepts some of the connections. */
async function holdSocket(t: TestContext, path?: string): Promise<Held> {
  const holder = createServer()
  t.after(() => holder.close())
  if (path === undefined) holder.listen(0, '127.0.0.1')
  else holder.listen(`${path}.made`)
  await once(holder, 'listening')
  const { port } = holder.address() as { port: number }
  // Under its original name, the file would be deleted on release.
  if (path !== undefined) await rename(`${path}.made`, path)
  return {
    address: path ?? `127.0.0.1:${port}`,
    descriptor: fdOf(holder),
    release: () => void holder.close(),
  }
}

async function untilServing({ address, release }: Held): Promise<void> {
  release()
  await until('it is ready', async () => {
    const answer = await fetchFrom(address, '/readyz').catch(() => null)
    return answer?.status === 200
  })
}

suite('listeners', { concurrency: 4 }, () => {
  test('a Unix socket has mode 0660, or the mode given by -socketmode', async (t) => {
    const fixture = await openServerFixture(t)
    const base = await folder(t)
    for (const [flags, mode] of [
      [[], 0o660],
      [['-socketmode', '0600'], 0o600],
      [['-socketmode=777'], 0o777],
    ] as const) {
      const path = join(base, String(mode))
      const plenum = await fixture.start({ listen: path, flags: [...flags] })
      assert.equal((await stat(path)).mode & 0o777, mode)
      await serves(fixture.db.sql, plenum)
      await plenum.stop()
    }
  })

  test('a socket file left behind by a killed server is replaced', async (t) => {
    const fixture = await openServerFixture(t)
    const listen = join(await folder(t), 'socket')
    const killed = await fixture.start({ listen })
    await killed.kill()
    assert.ok((await stat(listen)).isSocket())
    await serves(fixture.db.sql, await fixture.start({ listen }))
  })

  test('a Unix socket that is in use is not taken over', async (t) => {
    const fixture = await openServerFixture(t)
    const listen = join(await folder(t), 'socket')
    const plenum = await fixture.start({ listen })
    assert.equal(await failure(fixture, listen), `plenum: ${listen} is in use by another process`)
    await serves(fixture.db.sql, plenum)
  })

  test('a file that is not a socket is left untouched', async (t) => {
    const fixture = await openServerFixture(t)
    const base = await folder(t)
    const file = join(base, 'file')
    const link = join(base, 'link')
    await writeFile(file, 'precious')
    await symlink(file, link)
    for (const path of [file, link, base])
      assert.match(await failure(fixture, path), /^plenum: .* exists and is not a socket/)
    assert.equal(readFileSync(file, 'utf8'), 'precious')
    assert.equal(readFileSync(link, 'utf8'), 'precious')
  })

  test('the error names a missing folder', async (t) => {
    const fixture = await openServerFixture(t)
    const missing = join(await folder(t), 'missing')
    const line = await failure(fixture, join(missing, 'socket'))
    assert.ok(line.startsWith(`plenum: -listen: the folder ${missing} for the socket`), line)
    assert.match(line, / does not exist: make it /)
  })

  test('a port in use gives a clear error', async (t) => {
    const fixture = await openServerFixture(t)
    const plenum = await fixture.start()
    assert.match(await failure(fixture, plenum.listen), /^plenum: .*EADDRINUSE/)
    const port = await freePort()
    const args = ['-origin', '*', '-dburl', fixture.db.url, '-listen', `127.0.0.1:${port}`]
    const run = await runPlenum([...args, '-adminlisten', plenum.listen])
    assert.equal(run.code, 1)
    assert.match(run.stderr, /EADDRINUSE/)
    await serves(fixture.db.sql, plenum)
  })

  test('-adminlisten serves status and health exclusively, and serves no meetings', async (t) => {
    const fixture = await openServerFixture(t)
    const admin = join(await folder(t), 'admin')
    const plenum = await fixture.start({ flags: ['-adminlisten', admin], readyAt: admin })
    for (const path of ['/__meetingstatus', '/livez', '/readyz', '/healthz']) {
      assert.equal((await plenum.get(path)).status, 404, path)
      assert.equal((await fetchFrom(admin, path)).status, 200, path)
    }
    await serves(fixture.db.sql, plenum)
    const meeting = await createMeetingFixture(
      fixture.db.sql,
      { socketUrl: (path) => `ws+unix://${admin}:${path}` },
      1,
    )
    // The admin listener does not handle upgrades: it responds as it would for any unknown page.
    await assert.rejects(meeting.connect(0), new UpgradeRefused(404))
  })

  test('a socket passed by systemd is used instead of -listen', async (t) => {
    const fixture = await openServerFixture(t)
    const held = await holdSocket(t)
    const listen = `127.0.0.1:${await freePort()}`
    const plenum = await fixture.start({ passedSockets: [held.descriptor], listen, ready: false })
    await untilServing(held)
    await assert.rejects(fetchFrom(listen, '/livez'), /ECONNREFUSED/)
    const target = { socketUrl: (path: string) => `ws://${held.address}${path}` }
    await settle(await (await createMeetingFixture(fixture.db.sql, target, 1)).join(0))
    assert.equal(await plenum.stop(), 0)
  })

  test('when the system chooses the ports, the log shows the chosen port of each listener', async (t) => {
    const fixture = await openServerFixture(t)
    const anyPort = '127.0.0.1:0'
    const plenum = await fixture.start({
      listen: anyPort,
      flags: ['-adminlisten', anyPort, '-profilelisten', anyPort],
      ready: false,
    })
    const started = await plenum.logged(({ event }) => event === 'started', 20_000)
    const [listen, admin, profile] = ['listen', 'adminlisten', 'profilelisten'].map((name) =>
      String(started[name]),
    )
    const member = { socketUrl: (path: string) => `ws://${listen}${path}` }
    const answer = async (at = '', path = '/livez'): Promise<number> => (await fetchFrom(at, path)).status
    assert.deepEqual([await answer(listen), await answer(admin)], [404, 200])
    assert.equal(await answer(profile, '/'), 200)
    await until('it serves', async () => (await answer(admin, '/readyz')) === 200)
    await settle(await (await createMeetingFixture(fixture.db.sql, member, 1)).join(0))
    const { code, stderr } = await runPlenum(['health', '-listen', anyPort])
    assert.equal(code, 1)
    assert.match(stderr, /^no answer: with -listen 127\.0\.0\.1:0 the system chooses a port: .* "started"/)
  })

  test('a listener on all addresses or at a path is logged as given; one that is not open is not logged', async (t) => {
    const fixture = await openServerFixture(t)
    const path = join(await folder(t), 'plenum')
    const startedAt = async (listen: string): Promise<unknown[]> => {
      const plenum = await fixture.start({ listen, ready: false })
      const started = await plenum.logged(({ event }) => event === 'started', 20_000)
      assert.equal(await plenum.stop(), 0)
      return ['listen', 'adminlisten', 'profilelisten'].map((name) => started[name])
    }
    assert.deepEqual(await startedAt(path), [path, undefined, undefined])
    const [everywhere, ...others] = await startedAt(':0')
    assert.match(String(everywhere), /^(\[::\]|0\.0\.0\.0):[1-9]\d*$/)
    assert.deepEqual(others, [undefined, undefined])
  })

  test('all sockets passed by systemd are served, each in the role that its name indicates', async (t) => {
    const fixture = await openServerFixture(t)
    const places = await folder(t)
    const [tcp, unix, admin] = [
      await holdSocket(t),
      await holdSocket(t, join(places, 'plenum')),
      await holdSocket(t, join(places, 'admin')),
    ]
    const plenum = await fixture.start({
      passedSockets: [tcp.descriptor, admin.descriptor, unix.descriptor],
      passedNames: 'plenum.socket:admin:listen',
      ready: false,
    })
    for (const held of [tcp, unix]) held.release()
    await untilServing(admin)
    for (const held of [tcp, unix]) {
      assert.equal((await fetchFrom(held.address, '/readyz')).status, 404)
      const url = held === unix ? `ws+unix://${held.address}:` : `ws://${held.address}`
      const meeting = await createMeetingFixture(fixture.db.sql, { socketUrl: (path) => `${url}${path}` }, 1)
      await settle(await meeting.join(0))
    }
    assert.equal((await fetchFrom(admin.address, '/__meetingstatus')).status, 200)
    const { listen, adminlisten } = await plenum.logged(({ event }) => event === 'started')
    // Deno offers no way to get the path of a passed Unix socket.
    const path = (held: Held, descriptor: number): string =>
      isDeno ? `descriptor ${descriptor}` : `${held.address}.made`
    const suffix = ' (passed by systemd)'
    assert.equal(listen, `${tcp.address}${suffix}, ${path(unix, 5)}${suffix}`)
    assert.equal(adminlisten, `${path(admin, 4)}${suffix}`)
    assert.equal(await plenum.stop(), 0)
  })

  test('an unusable passed socket aborts startup with a one-line error', async (t) => {
    const fixture = await openServerFixture(t)
    const { descriptor } = await holdSocket(t)
    const end = async (passedSockets: number[], passedNames?: string): Promise<string> => {
      const args = ['-origin', '*', '-dburl', fixture.db.url]
      const options = { passedSockets, ...(passedNames === undefined ? {} : { passedNames }) }
      const { code, stderr } = await runPlenum(args, options)
      assert.notEqual(code, 0)
      return stderr
    }
    assert.match(
      await end([descriptor], 'status'),
      /^plenum: a socket passed by systemd has the name "status".*$/,
    )
    const file = openSync('/dev/null', 'r')
    t.after(() => closeSync(file))
    assert.match(await end([descriptor, file]), /^plenum: .*descriptor 4\b.*$/)
    const connected = connect((await holdSocket(t, join(await folder(t), 'socket'))).address)
    t.after(() => connected.destroy())
    await once(connected, 'connect')
    assert.match(
      await end([fdOf(connected)]),
      /^plenum: -listen: the socket that systemd passed as descriptor 3 cannot be .*$/,
    )
  })

  test('a socket passed to another process is left alone', async (t) => {
    const fixture = await openServerFixture(t)
    await serves(fixture.db.sql, await fixture.start({ env: { LISTEN_FDS: '1', LISTEN_PID: '1' } }))
  })
})
