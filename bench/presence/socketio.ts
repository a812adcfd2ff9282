import { webcrypto } from 'node:crypto'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createAdapter } from '@socket.io/postgres-adapter'
import { verify } from 'hono/jwt'
import { Pool } from 'pg'
import { Server } from 'socket.io'

// The socket.io equivalent of the presence door: a client with a valid JWT joins a room named after its user, and HTTP
// posts are emitted to rooms. Instances communicate through PostgreSQL.

const [databaseUrl = '', secret = ''] = process.argv.slice(2)
const hmac = { name: 'HMAC', hash: 'SHA-256' }
const key = await webcrypto.subtle.importKey('raw', Buffer.from(secret), hmac, false, ['verify'])
const pool = new Pool({ connectionString: databaseUrl, max: 4 })
await pool.query(`create table if not exists socket_io_attachments (
  id bigserial unique, created_at timestamptz default now(), payload bytea)`)

const server = createServer((request, response) => {
  const parts: Buffer[] = []
  request.on('data', (part: Buffer) => parts.push(part))
  request.on('end', () => {
    const { to, event } = JSON.parse(Buffer.concat(parts).toString()) as {
      to: { user: string }[]
      event: unknown[]
    }
    io.to(to.map(({ user }) => user)).emit('event', event)
    response.end('{}')
  })
})
const io = new Server(server, { transports: ['websocket'], pingInterval: 10_000 })
io.adapter(createAdapter(pool))
io.use((socket, next) => {
  const { token } = socket.handshake.auth as { token: string }
  verify(token, key, 'HS256').then(
    async ({ sub }) => {
      await socket.join(String(sub))
      next()
    },
    () => next(new Error('not authorized')),
  )
})
server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 }, () =>
  console.log((server.address() as AddressInfo).port),
)
