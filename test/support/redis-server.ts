import { readSourceUrl } from '../../src/edge/network/bus-url.ts'
import { RedisClient } from '../../src/topic/sources/redis-client.ts'
import { hasProgram, type SecureBroker, startSecureBroker } from './broker.ts'
import { plainOptions } from './source-contract.ts'

export const hasRedis = hasProgram('redis-server')

/** Redis with the password `secret word`. Every acknowledged write is on disk. */
export function startRedis(more: Record<string, string> = {}): Promise<SecureBroker> {
  return startSecureBroker('redis-server', async ({ folder, port, tlsPort, cert, key }) => {
    const settings = {
      bind: '127.0.0.1',
      port: String(port),
      'tls-port': String(tlsPort),
      'tls-cert-file': cert,
      'tls-key-file': key,
      'tls-auth-clients': 'no',
      dir: folder,
      requirepass: 'secret word',
      appendonly: 'yes',
      appendfsync: 'always',
      save: '',
      ...more,
    }
    return { args: Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]) }
  })
}

/** Runs commands in order, and returns the replies. */
export async function orderRedis(port: number, commands: readonly (string | Buffer)[][]) {
  const form = { defaultPort: 6379, parameters: ['stream'] }
  const client = await RedisClient.open(
    { host: '127.0.0.1', port },
    readSourceUrl(`redis://:secret%20word@127.0.0.1:${port}?stream=any`, { redis: form }),
    plainOptions,
    { message: () => undefined, ended: () => undefined },
  )
  const replies = await Promise.all(commands.map((command) => client.ask(...command)))
  client.close()
  return replies
}
