import assert from 'node:assert/strict'
import { networkInterfaces } from 'node:os'
import { connect } from 'node:net'
import { suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { freePort } from '../../demo/port.ts'
import { createDatabase } from '../support/database.ts'
import type { Database } from '../support/database.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import type { MeetingFixture } from '../support/meeting-fixture.ts'
import type { Member } from '../support/meeting-client.ts'
import { startPlenum } from '../support/server.ts'
import type { Plenum, PlenumOptions } from '../support/server.ts'
import { until } from '../support/until.ts'
import { clientFrame, openRaw, openRawWebSocket, upgradeRequest } from '../support/raw-connection.ts'
import type { RawConnection } from '../support/raw-connection.ts'

async function open(
  t: TestContext,
  flags: string[],
  options: Partial<PlenumOptions> = {},
): Promise<{ db: Database; plenum: Plenum }> {
  const db = await createDatabase()
  const plenum = await startPlenum({
    database: db.url,
    poll: 0.5,
    ...options,
    flags: ['-rate', '0', ...flags],
  })
  t.after(async () => {
    await plenum.kill()
    await db.drop()
  })
  return { db, plenum }
}

const path = (meeting: MeetingFixture, index: number): string =>
  `/ws/meeting/${meeting.id}/${meeting.key(index)}/0`
const from = (address: string) => ({ headers: { 'x-forwarded-for': address } })
const stillOpen = (all: RawConnection[]): number => all.filter(({ hasEnded }) => !hasEnded).length

/** Sends lines to `listener` until stopped, and at least ten. */
function converse(speaker: Member, listener: Member): () => Promise<void> {
  let over = false
  const talk = async (): Promise<void> => {
    for (let n = 0; !over || n < 10; n++) {
      speaker.say(`line ${n}`)
      await listener.line(`line ${n}`, 10_000)
      await wait(5)
    }
  }
  const talking = talk()
  return async () => {
    over = true
    await talking
  }
}

suite('connections that send no request', { concurrency: 3 }, () => {
  test('a client that sends no request, or never finishes one, is dropped after the request timeout; attendees stay', async (t) => {
    const { db, plenum } = await open(t, ['-requesttimeout', '1'])
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    const [chair, member] = await meeting.joinAll(0, 1)
    const silent = await openRaw(plenum.port)
    const half = await openRaw(plenum.port)
    half.write('GET /livez HTTP/1.1\r\nHost: local')
    const upgrade = await openRaw(plenum.port)
    const request = upgradeRequest(path(meeting, 0))
    upgrade.write(request.subarray(0, -2))
    const dripping = await openRaw(plenum.port)
    const drip = setInterval(() => dripping.write('x'), 50)
    dripping.write('GET /livez HTTP/1.1\r\nX: ')
    const begun = performance.now()
    for (const one of [silent, half, upgrade, dripping]) await one.ended
    clearInterval(drip)
    t.diagnostic(`cut after ${Math.round(performance.now() - begun)} ms`)
    await settle(chair, member)
    assert.equal(chair.isClosed || member.isClosed, false)
  })

  test('a client that keeps sending requests in time is not dropped', async (t) => {
    const { plenum } = await open(t, ['-requesttimeout', '1'])
    const polite = await openRaw(plenum.port)
    for (let n = 1; n <= 8; n++) {
      polite.write('GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n')
      await polite.until(() => polite.received.toString().split('HTTP/1.1 200').length > n)
      await wait(300)
    }
    assert.equal(polite.hasEnded, false)
  })

  test("the time that an answer took does not count against the client's next request", async (t) => {
    const { db, plenum } = await open(t, ['-requesttimeout', '3'])
    const meeting = await createMeetingFixture(db.sql, plenum, 1)
    const patient = await openRaw(plenum.port)
    const answers = (): number => patient.received.toString().split('HTTP/1.1 200').length - 1
    await db.sql.begin(async (tx) => {
      await tx`lock table membership_membermeetingkey`
      patient.write(
        `HEAD /meeting/${meeting.id}/${meeting.key(0)}/record.json HTTP/1.1\r\nHost: localhost\r\n\r\n`,
      )
      await wait(3100)
      assert.equal(answers(), 0)
    })
    await patient.until(() => answers() === 1)
    // The server looks for late clients four times in each timeout.
    await wait(800)
    assert.equal(patient.hasEnded, false)
    patient.write('GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n')
    await patient.until(() => answers() === 2)
    assert.equal(answers(), 2)
  })

  test('when there are too many, only the newest are kept, and members can still join', async (t) => {
    const { db, plenum } = await open(t, ['-maxpending', '50', '-requesttimeout', '3600'])
    const meeting = await createMeetingFixture(db.sql, plenum, 4)
    const [chair] = await meeting.joinAll(0)
    const idle: RawConnection[] = []
    for (let index = 1; index < 4; index++) {
      for (let n = 0; n < 100; n++) idle.push(await openRaw(plenum.port))
      await meeting.join(index)
    }
    await until('all but fifty are cut', () => stillOpen(idle) <= 50)
    assert.ok(stillOpen(idle.slice(-40)) === 40, 'the newest are kept')
    await settle(chair)
    // Closed connections do not count against the limit.
    for (const one of idle) one.socket.destroy()
    const last = await openRaw(plenum.port)
    for (let n = 0; n < 200; n++) {
      ;(await openRaw(plenum.port)).socket.destroy()
      // Give the server time to notice.
      if (n % 20 === 0) await wait(50)
    }
    assert.equal(last.hasEnded, false)
  })

  test('three thousand idle connections, and as many partial requests, do not stop members who are talking', async (t) => {
    const { db, plenum } = await open(t, ['-requesttimeout', '2'])
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    const [chair, member] = await meeting.joinAll(0, 1)
    const flooded = converse(member, chair)
    const idle: RawConnection[] = []
    for (let n = 0; n < 30; n++) {
      const more = await Promise.all(Array.from({ length: 200 }, () => openRaw(plenum.port)))
      for (const one of more.slice(100)) one.write('GET /ws/meeting/1/')
      idle.push(...more)
    }
    await flooded()
    await until('all are cut', () => stillOpen(idle) === 0, 8000)
    await settle(chair, member)
  })
})

suite('websocket limits', { concurrency: 3 }, () => {
  test('in total: one more client is refused with a message, and accepted when somebody has left', async (t) => {
    const { db, plenum } = await open(t, ['-maxconnections', '3', '-grace', '0'])
    const meeting = await createMeetingFixture(db.sql, plenum, 4)
    const [chair, second] = await meeting.joinAll(0, 1, 2)
    const refused = await openRaw(plenum.port)
    refused.write(upgradeRequest(path(meeting, 3)))
    await refused.ended
    assert.match(refused.received.toString(), /^HTTP\/1\.1 503 /)
    await plenum.logged(
      ({ event, reason }) => event === 'connectionRefused' && reason === 'too many connections',
    )
    second.ws.terminate()
    await chair.next('removeuser')
    await meeting.join(3)
  })

  test('per address, as reported by our proxy, and per IPv6 network', async (t) => {
    const { db, plenum } = await open(t, ['-maxperaddress', '2', '-behindproxy'])
    const meeting = await createMeetingFixture(db.sql, plenum, 9)
    for (const [first, another, elsewhere, base] of [
      ['192.0.2.1', '192.0.2.1', '192.0.2.2', 0],
      ['2001:db8::1', '2001:db8::2:3', '2001:db8:0:1::1', 3],
    ] as const) {
      await meeting.join(base, from(first))
      const second = await meeting.join(base + 1, from(another))
      await assert.rejects(meeting.join(base + 2, from(first)), /503/)
      await meeting.join(base + 2, from(elsewhere))
      second.ws.terminate()
      await until('there is room again', async () => {
        const joined = await meeting.join(base + 1, from(first)).catch(() => null)
        return joined !== null
      })
    }
    // Without the proxy's header the address is local, which may stand for many clients.
    for (const index of [6, 7, 8]) await meeting.join(index)
  })

  test('per address without a proxy, and for connections that send no request too', async (t) => {
    const own = Object.values(networkInterfaces())
      .flat()
      .find((one) => one?.family === 'IPv4' && !one.internal)?.address
    if (own === undefined) return t.skip('this machine has no address but loopback')
    const port = await freePort()
    const { db, plenum } = await open(t, ['-maxperaddress', '3', '-requesttimeout', '3600'], {
      listen: `0.0.0.0:${port}`,
      readyAt: `127.0.0.1:${port}`,
    })
    const meeting = await createMeetingFixture(db.sql, plenum, 4)
    const answers: string[] = []
    for (const index of [0, 1, 2, 3]) {
      const socket = connect(port, own)
      t.after(() => socket.destroy())
      socket.write(upgradeRequest(path(meeting, index)))
      const answer = new Promise<string>((resolve) => {
        socket.once('data', (data) => resolve(String(data).slice(9, 12)))
      })
      answers.push(await answer)
      // A connection is counted once it has become a websocket, which is just after the response.
      await plenum.get('/livez')
    }
    assert.deepEqual(answers, ['101', '101', '101', '503'])

    const silent = Array.from({ length: 8 }, () => {
      const socket = connect(port, own)
      t.after(() => socket.destroy())
      return socket.on('error', () => {})
    })
    await until('all but three are cut', () => silent.filter(({ closed }) => !closed).length === 3)
    await wait(300)
    assert.equal(silent.filter(({ closed }) => !closed).length, 3)
    assert.equal((await plenum.get('/livez')).status, 200)
  })
})

suite('bad networks', { concurrency: 3 }, () => {
  test('a member whose bytes arrive one at a time is understood', async (t) => {
    const { db, plenum } = await open(t, [])
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    const [chair] = await meeting.joinAll(0)
    const slow = await openRaw(plenum.port)
    const bytes = Buffer.concat([
      upgradeRequest(path(meeting, 1)),
      clientFrame({ type: 'message', message: 'one byte at a time' }),
    ])
    for (const byte of bytes) {
      slow.write(Buffer.from([byte]))
      await wait(1)
    }
    await chair.line('one byte at a time')
  })

  test('a line that stalls in the middle resumes, and holds up nobody', async (t) => {
    const { db, plenum } = await open(t, [])
    const meeting = await createMeetingFixture(db.sql, plenum, 3)
    const [chair, member] = await meeting.joinAll(0, 1)
    const stalled = await openRawWebSocket(plenum.port, path(meeting, 2))
    const frame = clientFrame({ type: 'message', message: 'after a pause' })
    stalled.connection.write(frame.subarray(0, 20))
    await converse(chair, member)()
    stalled.connection.write(frame.subarray(20))
    await chair.line('after a pause')
  })

  test('a peer that vanishes silently is first away and then has left; a peer that answers pings stays', async (t) => {
    const { db, plenum } = await open(t, ['-ping', '0.5', '-grace', '1'])
    const meeting = await createMeetingFixture(db.sql, plenum, 3)
    const [chair] = await meeting.joinAll(0)
    await meeting.join(1)
    await meeting.join(2, { autoPong: false })
    await chair.line(`Member ${meeting.name(2)} left the meeting`, 8000)
    assert.ok(!(await meeting.texts()).some((text) => text === `Member ${meeting.name(1)} left the meeting`))
  })

  test('resets at every stage of a join leave nothing behind and disturb nobody', async (t) => {
    const { db, plenum } = await open(t, ['-grace', '0'])
    const meeting = await createMeetingFixture(db.sql, plenum, 3)
    const [chair, member] = await meeting.joinAll(0, 1)
    const talk = converse(chair, member)
    for (let n = 0; n < 150; n++) {
      const one = await openRaw(plenum.port)
      const request = upgradeRequest(path(meeting, 2))
      one.write(n % 3 === 0 ? request.subarray(0, n % request.length) : request)
      if (n % 3 === 2) await wait(n % 12)
      await one.reset()
    }
    await talk()
    await until('they are not in', async () => {
      const { meetings } = JSON.parse((await plenum.get('/__meetingstatus')).body) as {
        meetings: { id: number; members: unknown[] }[]
      }
      return meetings.find(({ id }) => id === meeting.id)?.members.length === 2
    })
    await settle(chair, member)
  })
})
