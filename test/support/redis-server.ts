import { hasProgram, type SecureBroker, startSecureBroker } from './broker.ts'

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
