import { type EntryOf, type EventTable, info, type ServerEntry, warn } from '../edge/log/events.ts'
import type { Log as LogOf } from '../edge/log/log.ts'
import { metricTable } from '../edge/metrics/metric-table.ts'

/** What the association's door logs. */
export const associationEvents = {
  organiseServing: info("the database is Plenum's own, and this process is serving `/organise`", {}),
  organiserSignedIn: info('an organiser signed in with their link or their account', {
    address: 'text',
    request: 'text',
  }),
  organiserRefused: info('somebody tried to sign in with an unknown link, or one that has ended', {
    address: 'text',
    request: 'text',
  }),
  signInRefused: info('a sign-in at the provider let nobody in', {
    cause: 'text',
    address: 'text',
    request: 'text',
  }),
  providerFailed: warn('the provider of `-signin` cannot be used; links go on working', { cause: 'text' }),
  mailServerFailed: warn(
    "the mail server cannot be used, so invitations wait; the organiser's page says why",
    {
      cause: 'text',
    },
  ),
  mailQueueFailed: warn('the queue of invitations could not be read or written; it is tried again', {
    code: 'text',
  }),
  voteWebhookFailed: warn('the receiver of `-webhook` did not take an event; it is tried again', {
    type: 'text',
    meeting: 'number',
    attempt: 'number',
    error: 'text',
  }),
  voteWebhookGivenUp: warn('the receiver of `-webhook` did not take an event at the last attempt', {
    type: 'text',
    meeting: 'number',
    attempt: 'number',
    error: 'text',
  }),
  voteWebhookDropped: info(
    'an event for `-webhook` is not sent, because it is no longer true, or is a group’s',
    {
      type: 'text',
      meeting: 'number',
    },
  ),
} as const satisfies EventTable

type AssociationEntry = EntryOf<typeof associationEvents>
export type Log = LogOf<AssociationEntry | ServerEntry>

export const associationMetrics = metricTable<AssociationEntry, null>()({ counters: {}, gauges: {} })
