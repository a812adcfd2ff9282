import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { WebSocketServer } from 'ws'
import { seatMembers } from '../../demo/members.ts'
import { people } from '../../demo/people.ts'
import { until } from '../support/until.ts'

/** Seats sample members at a server, and ends both with the test. */
async function seatAt(t, sockets: WebSocketServer, seats): Promise<void> {
  await once(sockets, 'listening')
  const demo = new AbortController()
  t.after(() => {
    demo.abort()
    for (const socket of sockets.clients) socket.terminate()
    sockets.close()
  })
  const server = `http://127.0.0.1:${sockets.address().port}`
  await seatMembers({ id: 1, seats }, { server, say: String, phone: '' }, demo.signal)
}

test('a sample member who arrives during a restart tries again', async (t) => {
  let tries = 0
  const sockets = new WebSocketServer({
    host: '127.0.0.1',
    port: 0,
    verifyClient: ({ req }, answer) => (++tries === 1 ? req.destroy() : answer(tries > 2, 503)),
  })
  sockets.on('connection', (socket) => socket.send(JSON.stringify({ type: 'messages', data: [] })))
  const seat = { person: people.find(({ part }) => part === 'member'), memberId: 1, name: 'Ada', key: 'key' }
  await seatAt(t, sockets, [seat])
  assert.deepEqual([tries, sockets.clients.size], [3, 1])
})

test('sample members come back although the server still lists them after its restart', async (t) => {
  const seats = people
    .filter(({ part }) => part === 'member')
    .slice(0, 3)
    .map((person, n) => ({ person, memberId: n + 1, name: person.id, key: 'key' }))
  const sockets = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  sockets.on('connection', (socket) => {
    socket.send(
      JSON.stringify({ type: 'users', data: { users: seats.map(({ memberId }) => ({ id: memberId })) } }),
    )
    socket.send(JSON.stringify({ type: 'messages', data: [] }))
  })
  await seatAt(t, sockets, seats)
  await until('all three are there', () => sockets.clients.size === 3)
})
