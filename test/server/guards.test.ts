// runner: deno
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { builtinModules } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, suite, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { setTimeout as wait } from 'node:timers/promises'
import { build } from 'esbuild'
import { freePort } from '../../demo/port.ts'
import { tether } from '../../src/edge/process/tether.ts'
import { BehavedMembers } from '../support/behaved-members.ts'
import { createAssociation, createDatabase, createMeeting } from '../support/database.ts'
import { currentRuntime, denoBinary, startPlenum } from '../support/server.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { clientFrame, openRaw, openRawWebSocket, upgradeRequest } from '../support/raw-connection.ts'
import type { RawWebSocket } from '../support/raw-connection.ts'
import { scaledTimeout } from '../support/timeouts.ts'

const isDeno = currentRuntime() === 'deno'
const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
const unguardedBundle = join(folder, 'unguarded.mjs')
await build({
  entryPoints: [fileURLToPath(new URL('../support/unguarded.ts', import.meta.url))],
  outfile: unguardedBundle,
  bundle: true,
  platform: 'node',
  format: 'esm',
  alias: Object.fromEntries(builtinModules.map((name) => [name, `node:${name.replace(/^node:/, '')}`])),
  banner: {
    js: "import { createRequire } from 'node:module'\nconst require = createRequire(import.meta.url)",
  },
})

const db = await createDatabase()
const plenum = await startPlenum({ database: db.url, flags: ['-rate', '0'] })
const testUsers = await createAssociation(db.sql, 4)
const [chair, , , attacker] = testUsers
if (!chair || !attacker) throw new Error('too few members')
const meeting = await createMeeting(db.sql, {
  members: testUsers,
  admins: [chair],
  state: 1,
  allowrejoin: true,
})
const path = `/ws/meeting/${meeting.id}/${meeting.keys.get(attacker.id)}/0`
const company = await BehavedMembers.join(plenum, meeting, testUsers.slice(0, 3))

after(async () => {
  await plenum.stop()
  await db.drop()
  await rm(folder, { recursive: true })
})

/** Starts the server without guards, attacks it, and returns whether it survived. */
async function unguardedSurvives(attack: (port: number) => Promise<void>, dyingMs = 5000): Promise<boolean> {
  const port = await freePort()
  const [file, args] = isDeno ? [denoBinary, ['run', '--quiet', '-A']] : [process.execPath, []]
  const child = spawn(file, [...args, unguardedBundle, String(port)], { stdio: ['ignore', 'pipe', 'ignore'] })
  tether(child, 'KILL')
  const exited = once(child, 'exit').then(() => false)
  const [said] = (await Promise.race([
    once(child.stdout, 'data'),
    exited.then(() => ['nothing']),
  ])) as unknown[]
  assert.match(String(said), /listening/)
  // If the server dies, the rest of the attack fails to connect.
  const failure = await attack(port).then(
    () => null,
    (error: unknown) => error,
  )
  const lives = await Promise.race([exited, wait(scaledTimeout(dyingMs), true, { ref: false })])
  child.kill('SIGKILL')
  await exited
  if (lives && failure) throw failure
  return lives
}

/** Asserts that members notice nothing of the attack, during it or afterwards. */
async function plenumIsUndisturbed(attack: () => Promise<void>): Promise<void> {
  const { pid } = plenum
  await Promise.all([attack(), company.confer()])
  await company.confer()
  company.assertUndisturbed()
  assert.equal(plenum.hasExited, false)
  assert.equal(plenum.pid, pid)
  assert.deepEqual(
    plenum.logs.filter(({ level }) => level === 'error'),
    [],
  )
}

async function resetDuringUpgrade(port: number, target: string): Promise<void> {
  for (let count = 0; count < 20; count++) {
    const connection = await openRaw(port)
    connection.write(upgradeRequest(target))
    await wait(20)
    await connection.reset()
  }
  await wait(600)
}

async function unparsableTarget(port: number): Promise<void> {
  for (const target of ['//[', 'http://[', '//[::1', 'http://user:password@localhost/']) {
    const connection = await openRaw(port)
    connection.write(upgradeRequest(target))
    await Promise.race([connection.ended, wait(1000)])
    connection.socket.destroy()
  }
}

const sixtyMegabytes = Buffer.alloc(60 * 1024 * 1024, 'x')

async function sendAndListen(websocket: RawWebSocket, frame: Buffer): Promise<string | undefined> {
  websocket.connection.write(frame)
  return await Promise.race([websocket.firstText(), wait(scaledTimeout(20_000), undefined, { ref: false })])
}

suite('attacks on the websocket adapter and its guards', () => {
  test('a reset while a handler waits before the upgrade', async () => {
    // Here the door waits after the upgrade, for the database, which is blocked.
    const held = await holdTransaction(
      db.url,
      (tx) => tx`lock table membership_membermeetingkey in access exclusive mode`,
    )
    await resetDuringUpgrade(plenum.port, path)
    await held.rollback()
    await plenumIsUndisturbed(() => resetDuringUpgrade(plenum.port, path))
  })

  test('an upgrade request whose target is not a URL', async () => {
    await plenumIsUndisturbed(() => unparsableTarget(plenum.port))
  })

  test('a message handler that rejects', async () => {
    const failing = async (port: number): Promise<void> => {
      const websocket = await openRawWebSocket(port, '/ws')
      websocket.connection.write(clientFrame('fail'))
      await Promise.race([websocket.untilEnded(), wait(1000)])
      websocket.connection.socket.destroy()
    }
    assert.equal(await unguardedSurvives(failing), false)
    // Only the database can make the door's handling of a frame fail: here it refuses to store a line.
    await db.sql`
      alter table membership_meetingmessagelog add constraint refused check (message <> 'refuse this')`
    await plenumIsUndisturbed(async () => {
      const websocket = await openRawWebSocket(plenum.port, path)
      await websocket.firstText()
      websocket.connection.write(clientFrame(JSON.stringify({ type: 'message', message: 'refuse this' })))
      await websocket.connection.until(() => {
        void websocket.reachesServer()
        return websocket.texts.some((text) => text.includes('"type":"error"'))
      })
      websocket.connection.socket.destroy()
    })
    await db.sql`alter table membership_meetingmessagelog drop constraint refused`
  })

  test('a 60 MiB frame, which an unguarded server accepts in full', async () => {
    let answer: string | undefined
    await unguardedSurvives(async (port) => {
      const websocket = await openRawWebSocket(port, '/ws')
      answer = await sendAndListen(websocket, clientFrame(sixtyMegabytes))
      websocket.connection.socket.destroy()
    }, 0)
    assert.equal(answer, String(sixtyMegabytes.length))

    await plenumIsUndisturbed(async () => {
      const websocket = await openRawWebSocket(plenum.port, path)
      assert.ok(await websocket.reachesServer())
      websocket.connection.write(clientFrame(sixtyMegabytes))
      await websocket.untilEnded()
      assert.equal(websocket.closeCode, undefined)
    })
  })

  test('a plain request with an upgrade header gets a response that explains what is missing', async () => {
    for (const method of ['GET', 'HEAD']) {
      const connection = await openRaw(plenum.port)
      connection.write(upgradeRequest(path, { method, headers: { Connection: 'close' } }))
      await connection.ended
      assert.match(connection.received.toString(), /^HTTP\/1\.1 426 /)
    }
  })
})
