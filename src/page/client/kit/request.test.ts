import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test, type TestContext } from 'node:test'
import { read, request } from './request.ts'

/** A server that answers only when the test does, and a clock that only the test moves. */
async function serve(t: TestContext) {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => server.close().closeAllConnections())
  t.mock.timers.enable({ apis: ['setTimeout'] })
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    asked: async () => (await once(server, 'request'))[1] as ServerResponse,
  }
}

/** Writes a piece of the answer, and waits until the request has wound its timer again. */
async function write(t: TestContext, answer: ServerResponse, piece: string) {
  const { mock } = t.mock.method(globalThis, 'clearTimeout')
  answer.write(piece)
  while (mock.callCount() === 0) await new Promise(setImmediate)
  mock.restore()
}

test('a request that gets no answer is given up, and what only reads is asked again', async (t) => {
  const { address, asked } = await serve(t)
  const reading = read(address)
  await asked()
  t.mock.timers.tick(8000)
  const second = await asked()
  second.end('at last')
  assert.equal(await (await reading).text(), 'at last')
})

test('an answer may take any time while it keeps coming, but not stop halfway', async (t) => {
  const { address, asked } = await serve(t)
  const slow = request(address)
  const answer = await asked()
  for (const piece of 'abc') {
    await write(t, answer, piece)
    t.mock.timers.tick(7000)
  }
  answer.end()
  assert.equal(await (await slow).text(), 'abc')

  const stalled = request(address)
  await write(t, await asked(), 'a')
  t.mock.timers.tick(8000)
  await assert.rejects(stalled, { name: 'AbortError' })
})
