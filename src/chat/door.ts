import type { Door } from '../hub/door.ts'
import { chatEvents, chatMetrics, type ChatStats } from './events.ts'
import { type ChatConfig, chatFlags } from './flags.ts'
import { chatSchema } from './schema.ts'
import type { Hub } from './serve.ts'

/** Rooms with session keys, for the clients of nodejschat and others. */
export const chatDoor = {
  name: 'chat',
  title: 'the chat',
  flags: chatFlags,
  schema: chatSchema,
  events: chatEvents,
  metrics: chatMetrics,
  connections: { pool: 2, listening: 1 },
  serving: 'every node',
  load: async () => (await import('./serve.ts')).chatCode,

  figures: (stats) => ({ chat: stats }),
} as const satisfies Door<ChatConfig, ChatStats, Hub>
