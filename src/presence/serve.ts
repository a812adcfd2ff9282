import { Hono } from 'hono'
import type { DoorCode } from '../hub/door.ts'
import { apiRoutes } from './api/routes.ts'
import type { PresenceConfig } from './flags.ts'
import { maxFrame, subprotocol } from './protocol.ts'
import { presencePath, presenceRoutes } from './routes.ts'
import { PresenceService } from './service.ts'
import { socketIoPath } from './socketio/routes.ts'

export const presenceCode: DoorCode<'one owner a room', PresenceConfig, PresenceService> = {
  subprotocols: [subprotocol],
  maxFrames: () => [presencePath, socketIoPath].map((path) => ({ path, max: maxFrame })),

  open: (node, config, ownership) => PresenceService.open(node, config, ownership),

  routes(edge, config, hub) {
    const deps = { ...edge, config, service: hub }
    const app = new Hono()
    app.route('/', presenceRoutes(deps))
    if (config.keys.length > 0 && !config.listen) app.route('/', apiRoutes(deps))
    return app
  },

  listenerRoutes: (edge, config, hub) => apiRoutes({ ...edge, config, service: hub }),
}
