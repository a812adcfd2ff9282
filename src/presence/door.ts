import type { Door } from '../hub/door.ts'
import { presenceEvents, presenceMetrics, type PresenceStats } from './events.ts'
import { type PresenceConfig, presenceFlags } from './flags.ts'
import { presenceSchema } from './schema.ts'
import type { PresenceService } from './service.ts'

/** The presence door: online state, events to users, and links between their browsers. */
export const presenceDoor = {
  name: 'presence',
  title: 'presence',
  flags: presenceFlags,
  schema: presenceSchema,
  events: presenceEvents,
  metrics: presenceMetrics,
  connections: { pool: 2, listening: 0 },
  serving: 'one owner a room',
  load: async () => (await import('./serve.ts')).presenceCode,
  listener: {
    flag: 'presence-listen',
    address: ({ listen }) => listen,
  },

  figures: (stats) => ({ presence: stats }),
} as const satisfies Door<PresenceConfig, PresenceStats, PresenceService>
