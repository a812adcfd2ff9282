import { serve } from '@hono/node-server'
import { createNodeWebSocket } from '@hono/node-ws'
import { Hono } from 'hono'
import postgres from 'postgres'

// Hono, its two adapters and a connection to the database that is its argument. It prints its port.

await postgres(process.argv[2] ?? '')`select`
const app = new Hono()
app.get('/livez', (c) => c.text('ok\n', 200))
const server = serve({ fetch: app.fetch, hostname: '127.0.0.1', port: 0 }, ({ port }) => console.log(port))
createNodeWebSocket({ app }).injectWebSocket(server)
