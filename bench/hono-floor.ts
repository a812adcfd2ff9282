import { serve } from '@hono/node-server'
import { Hono } from 'hono'

// Hono on Plenum's adapter, with no guard. It prints its port.

const app = new Hono().get('/livez', (c) => c.text('ok\n', 200))
serve({ fetch: app.fetch, hostname: '127.0.0.1', port: 0 }, ({ port }) => console.log(port))
