import { Hono } from 'hono'
import { NotifyBus } from '../hub/notify-bus.ts'
import type { DoorCode, DoorHub } from '../hub/door.ts'
import type { ChatStats, Log } from './events.ts'
import type { ChatConfig } from './flags.ts'
import { ChatHub } from './hub.ts'
import { chatRoutes } from './routes.ts'

export type Hub = DoorHub<ChatStats> & { readonly chat: ChatHub }

export const chatCode: DoorCode<'every node', ChatConfig, Hub> = {
  async open(node, config) {
    const { database } = node
    const log: Log = node.log
    const bus = new NotifyBus(database.options, database.pool)
    const chat = new ChatHub({ ...node, ...config, bus })
    return {
      chat,
      stats: () => chat.stats(),
      trouble: () => (chat.databaseFails ? 'the chat cannot read its log' : null),
      announce: () => log({ level: 'info', event: 'chatServing', schema: config.schema }),
      drain: () => chat.drain(),
      close: () => bus.close(),
    }
  },

  routes(edge, _config, hub) {
    const app = new Hono()
    app.route('/', chatRoutes({ ...edge, hub: () => hub()?.chat ?? null }))
    // The session key is in the query, which the page removes from the address bar.
    app.get('/chat', edge.page('chat'))
    app.route('/chat', edge.module('chat'))
    return app
  },
}
