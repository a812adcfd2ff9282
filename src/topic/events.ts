import { type EntryOf, type EventTable, info, type ServerEntry, warn } from '../edge/log/events.ts'
import type { Log as LogOf } from '../edge/log/log.ts'
import { metricTable } from '../edge/metrics/metric-table.ts'
import type { TopicStats } from './reader.ts'

/** What the topic door logs. */
export const topicEvents = {
  topicsServing: info('this process is serving the topics of the message bus `source`', { source: 'text' }),
  topicSourceUp: info('the message bus is responding, or responding again', {}),
  topicSourceDown: warn('there is no connection to the message bus; the server keeps retrying', {
    reason: 'text',
  }),
  topicSourceTrouble: warn('one of several addresses is not responding, or not responding correctly', {
    endpoint: 'text',
    reason: 'text',
  }),
  topicTokenRefused: info(
    'a JWT was refused; gives the check that it has failed, and how many tokens failed it since the last such entry',
    { reason: 'text', count: 'number' },
  ),
  topicGap: warn(
    'messages may be permanently missing: the connection was lost, and the bus does not retain messages',
    {},
  ),
  topicDropped: warn(
    'undeliverable messages from the bus were dropped; gives the reason, and the number in a minute',
    { reason: 'text', count: 'number' },
  ),
} as const satisfies EventTable

export type TopicEntry = EntryOf<typeof topicEvents>
export type Log = LogOf<TopicEntry | ServerEntry>

const noWires = { old: 0, v1: 0, sse: 0 }

/** What the topic door counts. */
export const topicMetrics = metricTable<TopicEntry, TopicStats>()({
  counters: { topic_refused: { help: 'Readers that were not let in, by why', labels: ['reason'] } },
  gauges: {
    topic_source_connections: {
      help: 'Connections to the message bus: those that stand, and those that there should be',
      label: 'state',
      read: (stats) => stats?.source ?? { up: 0, wanted: 0 },
    },
    topic_readers: {
      help: 'Connections that read topics, by their wire',
      label: 'wire',
      read: (stats) => stats?.readers ?? noWires,
    },
    topic_patterns: { help: 'Different patterns that readers want', read: (stats) => stats?.patterns ?? 0 },
    topic_audiences: {
      help: 'Different sets of patterns that readers want',
      read: (stats) => stats?.audiences ?? 0,
    },
    topic_kept_messages: {
      help: 'Messages that are kept for those who come back',
      read: (stats) => stats?.ring.messages ?? 0,
    },
    topic_kept_bytes: { help: 'What they take', read: (stats) => stats?.ring.bytes ?? 0 },
  },
  totals: {
    topic_messages: {
      help: 'Messages of the bus: somebody wanted them or nobody, they could not be told, or were too large',
      label: 'result',
      read: (stats) => stats?.messages ?? { matched: 0, unwanted: 0, bad: 0, large: 0 },
    },
    topic_deliveries: {
      help: 'Messages that were written to readers, each of them counted, by their wire',
      label: 'wire',
      read: (stats) => stats?.deliveries ?? noWires,
    },
    topic_gaps: {
      help: 'Times that messages of the bus may have been missed for good',
      read: (stats) => stats?.gaps ?? 0,
    },
    topic_replays: {
      help: 'Readers that came back by a cursor, by how much of what they had missed was there',
      label: 'result',
      read: (stats) => stats?.replays ?? { exact: 0, overlap: 0, gap: 0 },
    },
    topic_published: {
      help: 'Messages that clients have published, by whether the bus has taken them',
      label: 'result',
      read: (stats) => stats?.published ?? { done: 0, failed: 0 },
    },
  },
})
