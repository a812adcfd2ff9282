import { type EntryOf, type EventTable, info, type ServerEntry, warn } from '../edge/log/events.ts'
import type { Log as LogOf } from '../edge/log/log.ts'
import { metricTable } from '../edge/metrics/metric-table.ts'

/** What the chat door logs. */
export const chatEvents = {
  chatServing: info('this process is serving the chat, from the tables in this schema', { schema: 'text' }),
  chatEntered: info('somebody joined a room', { room: 'number', address: 'text', request: 'text' }),
  chatEnded: info(
    'the connection to a room ended: `left`, `lost`, `the session was deleted`, `dismissed` (the server is stopping)',
    { room: 'number', address: 'text', request: 'text', how: 'text' },
  ),
  chatRefused: info('an unknown key, or one that was deleted', { address: 'text', request: 'text' }),
  chatNotStored: warn(
    'the number of lines in a room that could not be stored, or were refused, since the last such line (at least 10 s); their senders were notified',
    { room: 'number', lines: 'number', error: 'text' },
  ),
  chatReadFailed: warn("a room's history could not be read; the read is retried", {
    room: 'number',
    error: 'text',
  }),
} as const satisfies EventTable

export type ChatEntry = EntryOf<typeof chatEvents>
export type Log = LogOf<ChatEntry | ServerEntry>

/** This door's guessable secret, as named in the log. */
export type Secret = 'sessionKey'

/** The number of rooms, and of lines queued in them. */
export type ChatStats = Readonly<{ rooms: number; queued: number }>

/** The chat door's metrics. It shares the `lines` counter with the meetings. */
export const chatMetrics = metricTable<ChatEntry, ChatStats>()({
  counters: { lines: { help: 'Lines stored in records', perSecond: true } },
  gauges: {
    chat_rooms: {
      help: 'Chat rooms in which somebody is',
      read: (stats) => stats?.rooms ?? 0,
    },
    chat_queued_lines: {
      help: 'Lines that wait to be stored in chat rooms',
      read: (stats) => stats?.queued ?? 0,
    },
  },
})
