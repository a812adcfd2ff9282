import { type EntryOf, error, type EventTable, info, type ServerEntry, warn } from '../edge/log/events.ts'
import type { Log as LogOf } from '../edge/log/log.ts'
import { metricTable } from '../edge/metrics/metric-table.ts'

/** What the meeting door logs. */
export const meetingEvents = {
  serving: info('this process is serving the meetings; `meetings` is the number that were in progress', {
    meetings: 'number',
  }),
  entered: info(
    'a member has joined; `arrival` is `joined`, `rejoined`, `returned` (within the grace period), `tookOver` (from another tab), or `screen` (a big screen shows the meeting using their key, and they need not be present)',
    {
      meeting: 'number',
      member: 'number',
      address: 'text',
      request: 'text',
      arrival: 'text',
    },
  ),
  ended: info(
    "a member's connection ended: `left`, `lost`, or the message that they were sent. This and `entered` are left out [around a secret ballot](../secrecy.md#locked-phones)",
    {
      meeting: 'number',
      member: 'number',
      address: 'text',
      request: 'text',
      how: 'text',
    },
  ),
  refused: info('somebody was not allowed to join; gives the message that they were sent', {
    meeting: 'number',
    address: 'text',
    request: 'text',
    reason: 'text',
  }),
  stateChanged: info(
    'a meeting was opened, finished or closed. A finished meeting closes when it is empty; if its people lost their connections, only once it has been empty for `-closeafter`',
    { meeting: 'number', state: 'text' },
  ),
  recordFailed: warn(
    'a record could not be read; the client got 503, or its connection broke partway through',
    { meeting: 'number', error: 'text' },
  ),
  recordChanged: error(
    "lines of an assembly's record have changed since it was sealed up to this `line`; see [verifying-minutes.md](../clients/verifying-minutes.md#when-a-record-was-changed)",
    { meeting: 'number', line: 'number' },
  ),
  minutesRefused: error(
    "an assembly's tables contradict its sealed record, so its minutes were not signed; see [verifying-minutes.md](../clients/verifying-minutes.md#when-the-tables-were-changed)",
    { meeting: 'number', reason: 'text' },
  ),
  notSealed: warn(
    "an assembly's record could not be sealed, or its minutes could not be written. Tried again until it is done, at least once a minute",
    { meeting: 'number', error: 'text' },
  ),
  longVoteDelayed: warn(
    'a vote without a meeting could not be opened, closed or counted, or the decisions of some minutes could not be listed. It is tried again until it is done; `meeting` is 0 if looking for such votes failed',
    { meeting: 'number', error: 'text' },
  ),
  viewDistrusted: warn(
    'a commit failed or something was changed elsewhere, so the meeting has to be reloaded from the database',
    { meeting: 'number', reason: 'text' },
  ),
  viewReadAnew: info('the meeting has been reloaded from the database', { meeting: 'number' }),
  notStored: warn(
    'the database refused a write for a meeting, and the sender was notified. Gives the SQLSTATE, `table` and `constraint`; `count` is the number since the last such line (at least 10 s)',
    {
      meeting: 'number',
      count: 'number',
      error: 'text',
      table: 'text',
      constraint: 'text',
    },
  ),
  readFailed: warn(
    'a history could not be read, and the read is retried; or a query for who is present or absent failed with a schema or privilege error',
    { meeting: 'number', error: 'text' },
  ),
  notFollowed: warn(
    "the database refuses the query for the site's changes to this meeting. The meeting continues, and changes to other meetings are still picked up. `count` is the number since the last such line (at least 1 min)",
    { meeting: 'number', count: 'number', error: 'text' },
  ),
  roomFailed: error(
    'a bug in Plenum affected one meeting; its pages reconnect to a freshly loaded meeting. Please report it',
    { meeting: 'number', error: 'text' },
  ),
} as const satisfies EventTable

export type MeetingEntry = EntryOf<typeof meetingEvents>
export type Log = LogOf<MeetingEntry | ServerEntry>

/** The numbers of meetings in each state, of their attendees, and of queued commands. */
export type MeetingStats = {
  meetings: Readonly<Record<string, number>>
  people: Readonly<Record<'here' | 'away', number>>
  queuedCommands: number
}

/** The meeting door's metrics. */
export const meetingMetrics = metricTable<MeetingEntry, MeetingStats>()({
  counters: {
    lines: { help: 'Lines stored in records', perSecond: true },
    votes: { help: 'Votes stored, changed ones too', perSecond: true },
    entries: {
      help: 'Attempts to enter a meeting by what came of them',
      labels: ['result', 'reason'],
    },
    disconnects: { help: 'Connections of members that ended, by how', labels: ['reason'] },
  },
  counted(entry) {
    const { event } = entry
    if (event === 'entered') return ['entries', { result: entry.arrival, reason: '' }]
    if (event === 'refused') return ['entries', { result: 'refused', reason: entry.reason }]
    return event === 'ended' ? ['disconnects', { reason: entry.how }] : null
  },
  gauges: {
    queued_commands: {
      help: 'Commands that wait in the mailboxes of meetings',
      read: (stats) => stats?.queuedCommands ?? 0,
    },
    meetings: {
      help: 'Meetings that are known here, by state',
      label: 'state',
      read: (stats) => stats?.meetings ?? {},
    },
    people: {
      help: 'Members in meetings: connected, or away for less than the grace time',
      label: 'presence',
      read: (stats) => stats?.people ?? { here: 0, away: 0 },
    },
  },
  series: {
    people: (stats) => (stats ? stats.people.here + stats.people.away : 0),
    queuedCommands: (stats) => stats?.queuedCommands ?? 0,
  },
})
