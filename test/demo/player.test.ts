import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { WebSocketServer } from 'ws'
import { seatMembers } from '../../demo/members.ts'
import { people } from '../../demo/people.ts'

test('a sample member who arrives during a restart tries again', async (t) => {
  let tries = 0
  const sockets = new WebSocketServer({
    host: '127.0.0.1',
    port: 0,
    verifyClient: ({ req }, answer) => (++tries === 1 ? req.destroy() : answer(tries > 2, 503)),
  })
  sockets.on('connection', (socket) => socket.send(JSON.stringify({ type: 'messages', data: [] })))
  await once(sockets, 'listening')
  const demo = new AbortController()
  t.after(() => {
    demo.abort()
    for (const socket of sockets.clients) socket.terminate()
    sockets.close()
  })
  const seat = { person: people.find(({ part }) => part === 'member'), memberId: 1, name: 'Ada', key: 'key' }
  const server = `http://127.0.0.1:${sockets.address().port}`
  await seatMembers({ id: 1, seats: [seat] }, { server, say: String, phone: '' }, demo.signal)
  assert.deepEqual([tries, sockets.clients.size], [3, 1])
})
