// runner: deno
import assert from 'node:assert/strict'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'
import { WebSocket } from 'ws'
import { createDatabase } from '../support/database.ts'
import type { Database } from '../support/database.ts'
import { currentRuntime, denoPermissions, startPlenum } from '../support/server.ts'
import type { Plenum, PlenumOptions } from '../support/server.ts'
import { commandOf, podmanArguments, readSection } from '../support/systemd-unit.ts'
import { until } from '../support/until.ts'

const deploy = fileURLToPath(new URL('../../deploy', import.meta.url))
/** Distributions install podman's unit generator in one of these places. */
const generator = ['/usr/libexec/podman/quadlet', '/usr/lib/podman/quadlet'].find((path) => existsSync(path))
/** The arguments that the quadlet generator adds by itself. */
const addedByQuadlet = [
  ...['--replace', '--rm', '--detach', '--pull=never'],
  ...['--sdnotify=conmon', '--cgroups=no-conmon'],
]

const has = (program: string, ...args: string[]): boolean => spawnSync(program, args).status === 0

/** Like systemd, this receives a service's messages and closes passed descriptors to acknowledge them. */
const listener = `
import os, socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
while True:
    data, fds, flags, address = socket.recv_fds(s, 65536, 8)
    for fd in fds: os.close(fd)
    print(data.decode().replace('\\n', ' '), flush=True)
`

async function supervise(t: TestContext): Promise<{ socket: string; messages: string[] }> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-notify-'))
  const socket = join(folder, 'notify')
  const messages: string[] = []
  const child = spawn('python3', ['-c', listener, socket], { stdio: ['ignore', 'pipe', 'inherit'] })
  createInterface(child.stdout).on('line', (line) => messages.push(line))
  t.after(async () => {
    child.kill('SIGKILL')
    await rm(folder, { recursive: true, force: true })
  })
  await until('the supervisor listens', () => existsSync(socket))
  return { socket, messages }
}

/** The Deno permissions including those needed to start another program. */
const notifyPermissions = [
  ...denoPermissions.map((one) => one.replace('--allow-env=', '--allow-env=NODE_V8_COVERAGE,')),
  '--allow-run=systemd-notify',
]

async function start(
  t: TestContext,
  env: Record<string, string>,
  database?: Database,
  options: Partial<PlenumOptions> = {},
): Promise<Plenum> {
  const db = database ?? (await createDatabase())
  const plenum = await startPlenum({
    database: db.url,
    env,
    ...options,
    ...(currentRuntime() === 'deno' ? { runtimeFlags: [...notifyPermissions] } : {}),
  })
  t.after(async () => {
    await plenum.kill()
    await db.drop()
  })
  return plenum
}

const cannotSpeak =
  !(has('systemd-notify', '--version') && has('python3', '--version')) &&
  'there is no systemd-notify, or no python3'

/** Starts another server. The result waits for its heartbeats, which show when one under test was due to send its own. */
async function startWitness(t: TestContext, microseconds: string): Promise<(beats: number) => Promise<void>> {
  const { socket, messages } = await supervise(t)
  await start(t, { NOTIFY_SOCKET: socket, WATCHDOG_USEC: microseconds })
  const count = (): number => messages.filter((message) => message.includes('WATCHDOG=1')).length
  return async (beats) => {
    const goal = count() + beats
    await until('the witness has sent heartbeats', () => count() >= goal)
  }
}

suite('under systemd', { concurrency: 3 }, () => {
  test('the server reports readiness, status, liveness and shutdown', { skip: cannotSpeak }, async (t) => {
    const { socket, messages } = await supervise(t)
    const plenum = await start(t, { NOTIFY_SOCKET: socket, WATCHDOG_USEC: '600000' })
    const count = (word: string): number => messages.filter((message) => message.includes(word)).length
    await until('it is ready', () => count('READY=1') === 1)
    await until('it says what it does', () => count('STATUS=serving the meetings') === 1)
    await until('it lives', () => count('WATCHDOG=1') >= 3)
    // A suspended server sends no watchdog messages, so systemd would restart it.
    plenum.signal('SIGSTOP')
    const beats = await startWitness(t, '600000')
    await beats(2)
    const lived = count('WATCHDOG=1')
    await beats(3)
    assert.equal(count('WATCHDOG=1'), lived)
    plenum.signal('SIGCONT')
    await until('it lives again', () => count('WATCHDOG=1') > lived)
    assert.equal(await plenum.stop(), 0)
    await until('it has said that it stops', () => count('STOPPING=1 STATUS=') === 1)
    assert.equal(messages.filter((message) => message.includes('STATUS=')).at(-1), 'STOPPING=1 STATUS=')
    assert.equal(count('READY=1'), 1)
  })

  test('the reported status includes the state of the database', { skip: cannotSpeak }, async (t) => {
    const { socket, messages } = await supervise(t)
    const db = await createDatabase()
    await start(t, { NOTIFY_SOCKET: socket }, db)
    const says = (text: string) => () =>
      messages.findLast((message) => message.startsWith('STATUS='))?.trim() === `STATUS=${text}`
    await until('it serves', says('serving the meetings'))
    await db.sql`alter table membership_meeting rename to gone`
    await until('it cannot read', says('the database does not answer'))
    await db.sql`alter table gone rename to membership_meeting`
    await until('it serves again', says('serving the meetings'))
  })

  test(
    'a standby that cannot read the chat reports both conditions, and does not claim to serve meetings afterwards',
    { skip: cannotSpeak },
    async (t) => {
      const db = await createDatabase()
      const options = { database: db.url, flags: ['-chat'], poll: 0.1 }
      const first = await startPlenum(options)
      t.after(() => first.kill())
      const { socket, messages } = await supervise(t)
      const standby = await start(t, { NOTIFY_SOCKET: socket }, db, {
        flags: ['-chat'],
        poll: 0.1,
        ready: false,
      })
      const waits = 'STATUS=waiting: another Plenum process serves the meetings; waiting for its lock'
      const says = (text: string) => () =>
        messages.findLast((message) => message.startsWith('STATUS='))?.trim() === text
      await until('it waits', says(waits))
      const key = 'k'.repeat(54)
      await db.sql`insert into chat.sessions (key, "user", room) values (${key}, 'Ann', 1)`
      const chatter = new WebSocket(standby.socketUrl(`/ws/chat?session_key=${key}`))
      t.after(() => chatter.terminate())
      await standby.logged(({ event }) => event === 'chatEntered')
      await db.sql`alter table chat.log rename to gone`
      const { door } = await standby.logged(({ event }) => event === 'databaseLost')
      assert.equal(door, 'chat')
      await until('it says so', says(`${waits}; the chat cannot read its log`))
      await db.sql`alter table chat.gone rename to log`
      await standby.logged(({ event }) => event === 'databaseBack')
      await until('it waits as before', says(waits))
      assert.ok(!messages.some((message) => message.trim() === 'STATUS=serving the meetings'))
    },
  )

  test('a watchdog meant for another process gets no messages', { skip: cannotSpeak }, async (t) => {
    const { socket, messages } = await supervise(t)
    await start(t, { NOTIFY_SOCKET: socket, WATCHDOG_USEC: '100000', WATCHDOG_PID: '1' })
    await until('it is ready', () => messages.some((message) => message.includes('READY=1')))
    const beats = await startWitness(t, '100000')
    await beats(5)
    assert.ok(!messages.some((message) => message.includes('WATCHDOG=1')))
  })

  test(
    'if systemd cannot be notified, the server logs that once and keeps serving',
    { skip: cannotSpeak },
    async (t) => {
      const plenum = await start(t, { NOTIFY_SOCKET: '/nowhere/notify', WATCHDOG_USEC: '100000' })
      await plenum.logged(({ event }) => event === 'notifyFailed')
      const beats = await startWitness(t, '100000')
      await beats(5)
      assert.equal(plenum.logs.filter(({ event }) => event === 'notifyFailed').length, 1)
      assert.equal((await plenum.get('/readyz')).status, 200)
    },
  )

  test(
    'the units are well-formed, and the service is tightly restricted',
    { skip: has('systemd-analyze', '--version') ? false : 'there is no systemd-analyze' },
    async (t) => {
      const folder = await mkdtemp(join(tmpdir(), 'plenum-units-'))
      t.after(() => rm(folder, { recursive: true, force: true }))
      for (const name of ['plenum.service', 'plenum.socket', 'plenum-podman.service']) {
        const unit = await readFile(join(deploy, name), 'utf8')
        // Files missing on the test machine are not the unit's fault.
        const here = unit
          .replace(/\/usr\/(local\/bin\/plenum|bin\/podman)/g, '/bin/true')
          .replace(/^Documentation=.*$/m, '')
        await writeFile(join(folder, name), here)
      }
      const verified = spawnSync('systemd-analyze', [
        'verify',
        join(folder, 'plenum.service'),
        join(folder, 'plenum.socket'),
        join(folder, 'plenum-podman.service'),
      ])
      assert.equal(String(verified.stderr), '')
      assert.equal(verified.status, 0)
      const judged = execFileSync('systemd-analyze', [
        'security',
        '--offline=yes',
        join(folder, 'plenum.service'),
      ])
      const exposure = Number(/Overall exposure level[^:]*: ([\d.]+)/.exec(String(judged))?.[1])
      assert.ok(exposure <= 1.5, `exposure ${exposure}`)
    },
  )

  test('the unit for a cluster node is the same, except for its own socket and the bus', async () => {
    const unit = await readFile(join(deploy, 'plenum.service'), 'utf8')
    const node = await readFile(join(deploy, 'plenum@.service'), 'utf8')
    const lines = (text: string): string[] =>
      text.split('\n').filter((line) => !/^#|^Description=/.test(line))
    const own = ' -bus postgres -node %i -listen /run/plenum-%i/socket'
    assert.deepEqual(
      lines(node.replace(own, '').replace('RuntimeDirectory=plenum-%i', 'RuntimeDirectory=plenum')),
      lines(unit),
    )
  })

  test('the quadlet runs the same container as the unit for an older podman', async () => {
    const unit = await readFile(join(deploy, 'plenum-podman.service'), 'utf8')
    const quadlet = await readFile(join(deploy, 'plenum.container'), 'utf8')
    const ours = commandOf(unit, 'ExecStart')
      .slice(2)
      .filter((part) => !addedByQuadlet.includes(part))
    const theirs = readSection(quadlet, 'Container').flatMap(([key, value]) => podmanArguments(key, value))
    assert.deepEqual(theirs.sort(), ours.sort())
    assert.deepEqual(commandOf(quadlet, 'ExecStartPre'), commandOf(unit, 'ExecStartPre'))
  })

  test('both quadlets pass the log on to the journal as it is', async () => {
    for (const name of ['plenum.container', 'plenum-data.container']) {
      const settings = readSection(await readFile(join(deploy, name), 'utf8'), 'Container')
      const options = settings.flatMap(([key, value]) => podmanArguments(key, value))
      assert.ok(options.includes('--log-driver=passthrough'), name)
    }
  })

  test(
    "podman's generator accepts the quadlet",
    { skip: generator === undefined && 'podman has no generator here (it came with 4.4)' },
    async (t) => {
      const folder = await mkdtemp(join(tmpdir(), 'plenum-units-'))
      t.after(() => rm(folder, { recursive: true, force: true }))
      await copyFile(join(deploy, 'plenum.container'), join(folder, 'plenum.container'))
      await copyFile(join(deploy, 'plenum-data.container'), join(folder, 'data.container'))
      const env = { ...process.env, QUADLET_UNIT_DIRS: folder }
      const made = spawnSync(generator ?? '', ['-dryrun'], { env, encoding: 'utf8' })
      assert.equal(made.status, 0, made.stderr)
      assert.match(made.stdout, /^ExecStart=.*podman run .*localhost\/plenum:latest$/m)
      assert.match(made.stdout, /^ExecStart=.*podman run .*localhost\/plenum-data:latest$/m)
    },
  )
})
