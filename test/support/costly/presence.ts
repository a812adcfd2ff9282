import type { Plenum } from '../server.ts'
import { type Case, type Costly, type Place, flood } from './case.ts'
import { presenceFlags, tokenOf } from '../presence-client.ts'
import { clientFrame, openRawWebSocket, type RawWebSocket } from '../raw-connection.ts'

export const presence: Costly = {
  name: 'presence',
  options: async () => ({
    flags: await presenceFlags(['-rate', '0', '-presence-watch', 'all', '-presence-links', 'any']),
  }),
  cases,
}

let count = 0
const join = async (plenum: Plenum): Promise<RawWebSocket> => {
  const headers = { 'Sec-WebSocket-Protocol': 'plenum.v1' }
  const socket = await openRawWebSocket(plenum.port, '/ws/presence', { headers })
  socket.connection.write(clientFrame({ type: 'hello', token: await tokenOf(`user-${++count}`) }))
  await socket.firstText()
  return socket
}
const command = (value: object): Buffer => clientFrame({ id: 'x', ...value })

async function* cases({ plenum }: Place): AsyncGenerator<Case> {
  const users = Array.from({ length: 500 }, (_, n) => `${'ä'.repeat(95)}${n}`)
  const id = 'a'.repeat(28)
  const nested = JSON.parse('['.repeat(60) + ']'.repeat(60)) as unknown
  const commands: Record<string, object> = {
    'many to watch': { type: 'watch', users },
    'many not to watch': { type: 'unwatch', users },
    'a long query': { type: 'link', query: Array.from({ length: 100 }, () => nested) },
    'a long signal': { type: 'peer', token: id, to: id, sdp: { type: 'offer', sdp: 'x'.repeat(200_000) } },
    'a wide candidate': { type: 'peer', token: id, to: id, ice: Array(9000).fill('x'.repeat(20)) },
    'a long body': {
      type: 'action',
      method: 'POST',
      url: '/a',
      body: Array.from({ length: 9000 }, () => ({ a: {} })),
    },
    'too much': { type: 'link', query: Array.from({ length: 60_000 }, () => ({})) },
    'a first word once more': { type: 'hello', watch: users },
  }
  for (const [what, value] of Object.entries(commands))
    yield { what, play: () => flood(() => join(plenum), command(value)) }
}
