import type { Door, DoorHub } from '../hub/door.ts'
import { associationEvents, associationMetrics } from './events.ts'
import { type AssociationConfig, associationFlags } from './flags.ts'
import { associationSchema } from './schema.ts'

/** Members, meetings and keys of an association without pgeu-system. It writes them into the site's tables. */
export const associationDoor = {
  name: 'association',
  title: "the organiser's pages",
  flags: associationFlags,
  schema: associationSchema,
  events: associationEvents,
  metrics: associationMetrics,
  // A pool of its own would take a connection from the meetings of every site.
  connections: 'borrowed',
  serving: 'every node',
  load: async () => (await import('./serve.ts')).associationCode,
  hidesStatus: true,
} as const satisfies Door<AssociationConfig, null, DoorHub<null>>
