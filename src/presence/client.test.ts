import assert from 'node:assert/strict'
import { test } from 'node:test'
import { RecordingSocket } from '../../test/support/recording-socket.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import { Client } from './client.ts'
import { parseRequest, v1Wire } from './protocol.ts'

test('a silent client is closed permanently, and one that cannot join in time is cut so that it reconnects', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const nothing = (): undefined => undefined
  const open = (): { socket: RecordingSocket; client: Client } => {
    const socket = new RecordingSocket('plenum.v1')
    const deps = {
      hub: { join: nothing, command: nothing, left: nothing },
      metrics: { rejected: nothing } as unknown as Metrics,
      clock: () => 0,
      ratePerSecond: () => 5,
    }
    return { socket, client: new Client(socket, v1Wire, { session: null, token: null }, deps) }
  }
  const [silent, waiting] = [open(), open()]
  waiting.client.receive(parseRequest('{"type":"hello"}'))
  t.mock.timers.tick(10_000)
  assert.deepEqual([silent.socket.endedBy, waiting.socket.endedBy], [4521, null])
  assert.deepEqual(waiting.socket.heard(), [])
})
