import type { DoorCode } from '../hub/door.ts'
import type { TopicConfig } from './flags.ts'
import { subprotocol } from './protocol.ts'
import { topicRoutes } from './routes.ts'
import { TopicService } from './service.ts'

export const topicCode: DoorCode<'without a database', TopicConfig, TopicService> = {
  subprotocols: [subprotocol],

  open: (node, config) => TopicService.open(node, config),

  routes: (edge, config, hub) =>
    topicRoutes({ ...edge, config, origins: () => config.origins, service: hub }, { alone: false }),

  listenerRoutes: (edge, config, hub) =>
    topicRoutes({ ...edge, config, origins: () => config.origins, service: hub }, { alone: true }),
}
