import type { DoorCode, DoorHub } from '../hub/door.ts'
import { keepSentEarlier } from '../meeting/api.ts'
import { organiseRoutes } from './api/routes.ts'
import { finishEarlierErasures } from './erase.ts'
import type { Log } from './events.ts'
import type { AssociationConfig } from './flags.ts'
import { watchNeeds } from './home/watch.ts'
import { Sender } from './mail/sender.ts'
import { baseUrl, rememberUrl } from './settings.ts'
import { startWebhooks } from './webhooks/sender.ts'
import { checkProvider, rememberProvider, watchProvider } from './sign-in/upkeep.ts'

export const associationCode: DoorCode<'every node', AssociationConfig, DoorHub<null>> = {
  checkOutside: checkProvider,

  async open(node, config) {
    const log: Log = node.log
    await rememberUrl(node.sql, config)
    await rememberProvider(node.sql, config)
    await keepSentEarlier(node.sql)
    await finishEarlierErasures(node.sql)
    const webhooks =
      config.webhook && (await startWebhooks(node, config.webhook, await baseUrl(node.sql, config)))
    const sender = new Sender(node, config)
    const provider = config.provider && watchProvider(node, config, config.provider)
    const unwatch = watchNeeds(node)
    return {
      stats: () => null,
      trouble: () => null,
      worry: () => sender.worry() ?? provider?.worry() ?? null,
      announce: () => log({ level: 'info', event: 'organiseServing' }),
      async drain() {
        await Promise.all([sender.drain(), webhooks?.drain()])
      },
      close() {
        unwatch()
        provider?.close()
        sender.close()
        webhooks?.close()
      },
    }
  },

  routes: (edge, config, hub) => organiseRoutes(edge, config, () => hub() !== null),
}
