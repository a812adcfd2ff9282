import { type EntryOf, type EventTable, info, type ServerEntry, warn } from '../edge/log/events.ts'
import type { Log as LogOf } from '../edge/log/log.ts'
import { metricTable } from '../edge/metrics/metric-table.ts'

/** The presence door's log events. `address` is the client's address, and `request` their request id. */
export const presenceEvents = {
  presenceServing: info('this process is serving presence', {}),
  presenceRefused: info('a token or a session was refused; gives the check that it has failed', {
    address: 'text',
    request: 'text',
    reason: 'text',
  }),
  presenceUnauthorized: warn('an application sent a request with a wrong key', {
    address: 'text',
    request: 'text',
  }),
  presenceRequestFailed: warn("the database failed or refused an application's request", {
    error: 'text',
    address: 'text',
    request: 'text',
  }),
  presenceNotStored: warn(
    'arrivals or departures could not be stored, `count` times since the last such line. Arriving clients are disconnected and reconnect; the other changes are stored as soon as possible',
    { count: 'number', error: 'text' },
  ),
  presenceStale: warn(
    'a database query failed, such as the one for events to send to the application, or for who was logged out; `count` times since the last such line. It is retried',
    { count: 'number', error: 'text' },
  ),
  presenceKeysFailed: warn(
    'the `-presence-jwks` keys could not be fetched; gives the reason. The keys fetched earlier stay in use, and clients whose JWT uses another key have to retry',
    { reason: 'text' },
  ),
  presenceKeySkipped: warn('a key of `-presence-jwks` cannot be used; gives its `kid` and the reason', {
    kid: 'text',
    reason: 'text',
  }),
  presenceHookFailed: warn(
    'the application did not respond to a call correctly; `count` times since the last such line',
    { hook: 'text', count: 'number', error: 'text' },
  ),
} as const satisfies EventTable

export type PresenceEntry = EntryOf<typeof presenceEvents>
export type Log = LogOf<PresenceEntry | ServerEntry>

/** Current gauges, and counters since the door opened. */
export type PresenceStats = Readonly<{
  connections: Readonly<Record<'v1' | 'old', number>>
  /** Connections in their grace period. */
  lost: number
  devices: number
  watching: number
  changes: number
  sent: number
  delivered: number
}>

/** What the presence door counts. */
export const presenceMetrics = metricTable<PresenceEntry, PresenceStats>()({
  counters: {
    presence_refused: { help: 'Connections that were not let in, by why', labels: ['reason'] },
    presence_polling_only: { help: 'Attempts of Socket.IO clients that polled and never got a websocket' },
  },
  gauges: {
    presence_connections: {
      help: 'Connections of people who are present, by their wire',
      label: 'wire',
      read: (stats) => stats?.connections ?? { v1: 0, old: 0 },
    },
    presence_lost: {
      help: 'Connections that were lost a moment ago and may come back',
      read: (stats) => stats?.lost ?? 0,
    },
    presence_devices: {
      help: 'Devices of people that have connections to this process',
      read: (stats) => stats?.devices ?? 0,
    },
    presence_watching: {
      help: 'Connections that hear of the coming and going of others',
      read: (stats) => stats?.watching ?? 0,
    },
  },
  totals: {
    presence_changes: {
      help: 'Times that people and devices have come and gone, as far as this process has taken note',
      read: (stats) => stats?.changes ?? 0,
    },
    presence_sent: {
      help: 'Events that applications have sent to people',
      read: (stats) => stats?.sent ?? 0,
    },
    presence_delivered: {
      help: 'Events that were written to connections',
      read: (stats) => stats?.delivered ?? 0,
    },
  },
})
