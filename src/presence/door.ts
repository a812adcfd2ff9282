import { Hono } from 'hono'
import type { Door } from '../hub/door.ts'
import { apiRoutes } from './api/routes.ts'
import { presenceEvents, presenceMetrics, type PresenceStats } from './events.ts'
import { type PresenceConfig, presenceFlags } from './flags.ts'
import { maxFrame, subprotocol } from './protocol.ts'
import { presencePath, presenceRoutes } from './routes.ts'
import { presenceSchema } from './schema.ts'
import { PresenceService } from './service.ts'
import { socketIoPath } from './socketio/routes.ts'

const anyAudience =
  '-presence-jwks without -presence-audience accepts the tokens that these keys sign for any other application: set -presence-audience, and -presence-issuer'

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
  subprotocols: [subprotocol],
  maxFrames: () => ({ [presencePath]: maxFrame, [socketIoPath]: maxFrame }),

  open: (node, config, ownership) => PresenceService.open(node, config, ownership),

  routes(edge, config, hub) {
    const deps = { ...edge, config, service: hub }
    const app = new Hono()
    app.route('/', presenceRoutes(deps))
    if (config.keys.length > 0 && !config.listen) app.route('/', apiRoutes(deps))
    return app
  },

  listener: {
    flag: 'presence-listen',
    address: ({ listen }) => listen,
    routes: (edge, config, hub) => apiRoutes({ ...edge, config, service: hub }),
  },

  exposures: ({ tokenKey, audience }) =>
    tokenKey?.type === 'published' && audience === null
      ? [{ event: 'presenceAnyAudience', reason: anyAudience }]
      : [],

  figures: (stats) => ({ presence: stats }),
} as const satisfies Door<PresenceConfig, PresenceStats, PresenceService>
