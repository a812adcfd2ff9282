import type { Door, DoorHub } from '../hub/door.ts'
import { keepSentEarlier } from '../meeting/api.ts'
import { initCommand, organiserCommand } from './access-commands.ts'
import { organiseRoutes } from './api/routes.ts'
import { finishEarlierErasures } from './erase.ts'
import { associationEvents, associationMetrics, type Log } from './events.ts'
import { type AssociationConfig, associationFlags } from './flags.ts'
import { watchNeeds } from './home/watch.ts'
import { linksCommand } from './invitations/command.ts'
import { Sender } from './mail/sender.ts'
import { importCommand } from './import-command/command.ts'
import { membersCommand } from './member-commands.ts'
import { eraseCommand, scheduleCommand } from './meeting-commands.ts'
import { associationSchema } from './schema.ts'
import { baseUrl, rememberUrl } from './settings.ts'
import { tokenCommand, tokensCommand } from './token-commands.ts'
import { webhookCommand } from './webhooks/command.ts'
import { startWebhooks } from './webhooks/sender.ts'
import { checkProvider, rememberProvider, watchProvider } from './sign-in/upkeep.ts'

/** Members, meetings and keys of an association without pgeu-system. It writes them into the site's tables. */
export const associationDoor = {
  name: 'association',
  title: "the organiser's pages",
  flags: associationFlags,
  commands: [
    initCommand,
    organiserCommand,
    importCommand,
    membersCommand,
    scheduleCommand,
    linksCommand,
    eraseCommand,
    tokenCommand,
    tokensCommand,
    webhookCommand,
  ],
  schema: associationSchema,
  events: associationEvents,
  metrics: associationMetrics,
  // A pool of its own would take a connection from the meetings of every site.
  connections: 'borrowed',
  serving: 'every node',
  hidesStatus: true,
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
} as const satisfies Door<AssociationConfig, null, DoorHub<null>>
