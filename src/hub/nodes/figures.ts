import type { LogEntry } from '../../edge/log/log.ts'
import { metricTable } from '../../edge/metrics/metric-table.ts'

export type NodesStats = Readonly<{
  isConnected: boolean
  /** Number of responsive nodes, including this one. */
  nodes: number
  rooms: Readonly<Record<'owned' | 'followed', number>>
}>

/** What a node with `-bus` counts and measures. */
export const nodesMetrics = metricTable<LogEntry, NodesStats>()({
  counters: {
    room_takeovers: { help: 'Rooms that this node has taken over from another one' },
    room_gaps: {
      help: 'How often something was missed that the owner of a room had told, and was asked for again',
    },
    bus_messages_dropped: {
      help: 'What was heard on the bus and was not for this node: of another version, or by somebody who has not the key',
      labels: ['reason'],
    },
  },
  gauges: {
    bus_connected: {
      help: '1 while this node hears the others',
      read: (stats) => Number(stats?.isConnected ?? false),
    },
    nodes: { help: 'Nodes that are heard, this one among them', read: (stats) => stats?.nodes ?? 0 },
    rooms: {
      help: 'Rooms that are open here: those that this node owns, and those of others that it follows',
      label: 'role',
      read: (stats) => stats?.rooms ?? { owned: 0, followed: 0 },
    },
  },
})

export type NodesCounter = keyof typeof nodesMetrics.counters
