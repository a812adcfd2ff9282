import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { RecordingSocket } from '../../../test/support/recording-socket.ts'
import type { Metrics } from '../../edge/metrics/metrics.ts'
import { Client } from './client.ts'
import { MeetingRoom } from './room.ts'
import type { MeetingRoomDeps } from './room-deps.ts'

const busy = {
  type: 'error',
  msg: 'The meeting is very busy, please try again',
  id: 'last',
  again: true,
  code: 'busy',
  values: {},
}

/** Returns a client and a room whose database never answers, so that everything stays queued. */
function waitingRoom(t: TestContext) {
  const never = () => new Promise<never>(() => undefined)
  const deps = {
    ratePerSecond: () => 5,
    clock: () => 0,
    metrics: { rejected: () => undefined } as unknown as Metrics,
  }
  const room = new MeetingRoom(7, {
    ...deps,
    retry: never,
    retryReading: never,
    nodes: null,
  } as unknown as MeetingRoomDeps)
  t.after(() => room.close(1000))
  const socket = new RecordingSocket('plenum.v1')
  const heard = (): unknown[] => socket.heard().map((text) => JSON.parse(text) as unknown)
  return { room, client: new Client(socket, deps), heard }
}

test('a room with 20,000 queued commands refuses the next one, which may be sent again', (t) => {
  const { room, client, heard } = waitingRoom(t)
  for (let n = 0; n < 20_000; n++) room.command(client, { type: 'say', text: 'Hello' }, null)
  room.command(client, { type: 'say', text: 'Hello' }, 'last')
  assert.deepEqual([room.queued, heard()], [20_000, [busy]])
})

test('a room with one search running and 50 queued refuses the next one, which may be sent again', async (t) => {
  const { room, client, heard } = waitingRoom(t)
  for (const id of [...Array<null>(51).fill(null), 'last']) {
    room.command(client, { type: 'askPresent', search: '', skip: 0 }, id)
    await turn()
  }
  assert.deepEqual(heard(), [busy])
})
