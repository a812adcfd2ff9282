import type { Door } from '../hub/door.ts'
import { topicEvents, topicMetrics } from './events.ts'
import { type TopicConfig, topicFlags } from './flags.ts'
import type { TopicStats } from './reader.ts'
import type { TopicService } from './service.ts'

/** The topics of a message bus, for the clients of Moksha and others. */
export const topicDoor = {
  name: 'topic',
  title: 'the topics',
  flags: topicFlags,
  schema: { migrations: {} },
  events: topicEvents,
  metrics: topicMetrics,
  connections: { pool: 0, listening: 0 },
  serving: 'without a database',
  load: async () => (await import('./serve.ts')).topicCode,
  listener: {
    flag: 'topic-listen',
    address: ({ listen }) => listen,
  },

  figures: (stats) => ({ topics: stats }),
} as const satisfies Door<TopicConfig, TopicStats, TopicService>
