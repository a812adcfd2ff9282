import { exceedsFrame } from '../../kit/module/frame-size.ts'
import { PromisedCommands } from '../../kit/module/outbox.ts'
import { Refusal } from '../../kit/module/refusal.ts'
import { socketUrl } from '../../kit/module/server-url.ts'
import type * as api from './api.ts'
import { ChatConnection, type MessageCommand } from './connection.ts'

export { Refusal }

const maxFrameBytes = 64 * 1024

/** The module's entry point: see api.ts. */
export const connect: typeof api.connect = (options) => {
  const outbox = new PromisedCommands<MessageCommand>()
  const connection: ChatConnection = new ChatConnection(
    { ...options, url: socketUrl(options.url, import.meta.url, 'ws/chat') },
    {
      outbox,
      changed(state) {
        if (state.phase === 'ended') outbox.end(state.ending)
        chat.onstate?.(state)
      },
      heard: (line) => chat.onmessage?.(line),
      obstructed: (obstacle) => obstacle === 'origin' && connection.end(obstacle),
    },
  )
  const chat: api.Chat = {
    get state() {
      return connection.state
    },
    onstate: null,
    onmessage: null,
    async say(message) {
      if (exceedsFrame({ message }, maxFrameBytes)) throw new Refusal('refused', 'Message too long')
      const stored = outbox.add({ type: 'message', message }, connection.now)
      connection.sendDue()
      await stored
    },
    retryNow: () => connection.retryNow(),
    leave: () => connection.end('left'),
  }
  connection.start()
  return chat
}
