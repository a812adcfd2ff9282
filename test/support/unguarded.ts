import { createAdaptorServer } from '@hono/node-server'
import { createNodeWebSocket } from '@hono/node-ws'
import { Hono } from 'hono'

// A server built as its libraries document, without our guards. It shows that the tests' attacks really work.
const app = new Hono()
const adapter = createNodeWebSocket({ app })

app.get(
  '/ws',
  adapter.upgradeWebSocket(() => ({
    // oxlint-disable-next-line typescript/no-misused-promises -- the mistake that is shown
    async onMessage(event, ws) {
      await Promise.resolve()
      if (event.data === 'fail') throw new Error('a handler that rejects')
      ws.send(String((event.data as string).length))
    },
  })),
)

const server = createAdaptorServer({ fetch: app.fetch })
adapter.injectWebSocket(server)
server.listen(Number(process.argv[2]), '127.0.0.1', () => console.log('listening'))
