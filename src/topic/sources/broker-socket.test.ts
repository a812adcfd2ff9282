import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { after, test } from 'node:test'
import { RedisClient } from './redis-client.ts'
import { openBrokerSocket } from './broker-socket.ts'
import { readSourceUrl } from '../../edge/network/bus-url.ts'
import { plainOptions as options } from '../../../test/support/source-contract.ts'

/** Starts a server that sends `text` to each client; returns its address. */
async function speaker(text: string): Promise<{ host: string; port: number }> {
  const server = createServer((socket) => socket.on('error', () => undefined).write(text)).listen(
    0,
    '127.0.0.1',
  )
  after(() => server.close())
  await once(server, 'listening')
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port }
}

test('unparsable data ends the connection with the reason, and has no other effect', async () => {
  const endpoint = await speaker('?')
  const reason = await new Promise<string>((resolve, reject) => {
    openBrokerSocket(endpoint, false, options, {
      data: () => {
        throw new RangeError('too long')
      },
      ended: resolve,
      ping: () => undefined,
    }).catch(reject)
  })
  assert.equal(reason, 'too long')
  const url = readSourceUrl('redis://:word@localhost', { redis: { defaultPort: 1, parameters: [] } })
  const handlers = { message: () => undefined, ended: () => undefined }
  await assert.rejects(RedisClient.open(endpoint, url, options, handlers), /Protocol error/)
})
