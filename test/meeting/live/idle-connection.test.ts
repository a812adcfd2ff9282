import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, connect } from 'node:net'
import { test } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Hono } from 'hono'
import { createHttpServer } from '../../../src/edge/http/http.ts'
import { until } from '../../support/until.ts'

test('a request that arrives while the server computes is answered, and an idle connection is still closed', async (t) => {
  const app = new Hono().get('/', (c) => c.text('answered'))
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a chained Hono, and a stand-in
  const server = createHttpServer(app, { listener: 'listen', certificate: null, refusals: { watch() {} } })
  server.keepAliveTimeout = 1000
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1')
  t.after(() => {
    client.destroy()
    server.close()
  })
  let heard = ''
  client.on('data', (data) => (heard += data)).on('error', () => undefined)
  const request = 'GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'
  client.write(request)
  await once(client, 'data')
  await nextTurn()
  client.write(request)
  // Blocks the event loop beyond the timeout, to which Node adds a second.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2200)
  await until('the server has closed the connection', () => client.destroyed, 20_000)
  assert.equal(heard.match(/answered/g)?.length, 2)
})
