import { type EntryOf, type EventTable, info, type ServerEntry, warn } from '../edge/log/events.ts'
import type { Log as LogOf } from '../edge/log/log.ts'
import { metricTable } from '../edge/metrics/metric-table.ts'

/** What the document door logs. `document` is a short hash of its id. */
export const documentEvents = {
  documentsServing: info('this process is serving the documents', {}),
  documentsPublic: warn(
    'documents are served without `-document-jwtkey`, so anybody who can reach the server can create documents',
    { reason: 'text' },
  ),
  documentSecretShort: warn(
    '`-document-password` has fewer than 12 characters, or `-document-jwtkey` fewer than 32 bytes, so it can be guessed',
    { reason: 'text' },
  ),
  documentEntered: info('somebody opened a document. `document` is a short hash of its id', {
    document: 'text',
    address: 'text',
    request: 'text',
  }),
  documentEnded: info(
    'the connection to a document ended: `left`, `lost`, `dismissed` (the server is stopping), or the error that was sent',
    { document: 'text', address: 'text', request: 'text', how: 'text' },
  ),
  documentRefused: info('a document was not opened; gives the reason', {
    document: 'text',
    address: 'text',
    request: 'text',
    reason: 'text',
  }),
  documentNotStored: warn(
    'a database write failed; all clients that had the document open were disconnected, and reconnect to the stored state',
    { error: 'text' },
  ),
  documentWriteRefused: warn(
    'the database refused a write for a document, and the sender was notified. Gives the SQLSTATE, `table` and `constraint`; `count` is the number since the last such line (at least 10 s)',
    {
      document: 'text',
      count: 'number',
      error: 'text',
      table: 'text',
      constraint: 'text',
    },
  ),
  documentUseRefused: warn(
    'the database refuses to record when a document was last used, so the document may expire sooner; `count` is the number since the last such line (at least 10 s)',
    { count: 'number', error: 'text' },
  ),
  documentReadFailed: warn(
    'a document could not be read for a client that is opening it. The read is retried; if the database refuses it, the client gets an error',
    { error: 'text' },
  ),
  documentDistrusted: warn(
    'a document is gone from the database, or something else has written to it; all clients that had it open were disconnected',
    { reason: 'text' },
  ),
  documentUnauthorized: warn('a management request had wrong credentials, or no credentials are configured', {
    address: 'text',
    request: 'text',
  }),
  documentRequestFailed: warn('the database failed or refused a management request', {
    error: 'text',
    address: 'text',
    request: 'text',
  }),
  documentsPurged: info(
    'the number of unused documents that were deleted, and of deleted tokens that expired a year ago',
    { documents: 'number', tokens: 'number' },
  ),
  documentPurgeFailed: warn('unused documents or expired tokens could not be deleted; the purge is retried', {
    error: 'text',
  }),
  documentPurgeRefused: warn(
    'the database refuses to delete some unused documents or expired tokens (`count` since the last such line). All others are deleted, and these are retried in an hour',
    { count: 'number', error: 'text' },
  ),
  webhookFailed: warn(
    'the application did not accept a call (`-document-webhook`). It is retried after 10 s, 1 min and 10 min',
    { attempt: 'number', error: 'text' },
  ),
  webhookGivenUp: warn(
    'the application did not accept the last retry of a call either, and the call is abandoned',
    { attempt: 'number', error: 'text' },
  ),
  webhookNotRead: warn(
    'the pending calls could not be read from or written to the database; this is retried',
    { error: 'text' },
  ),
  webhookNotStored: warn(
    'the database refuses to record that a document is in use, or that its webhook was called. The application is not called again for it; the write is retried after 10 s, 1 min and 10 min',
    { count: 'number', error: 'text' },
  ),
} as const satisfies EventTable

export type DocumentEntry = EntryOf<typeof documentEvents>
export type Log = LogOf<DocumentEntry | ServerEntry>

/** This door's guessable secrets, as named in the log. */
export type Secret = 'password' | 'token'

/** The number of open documents, of queued commands, and of bytes in client messages. */
export type DocumentStats = Readonly<{ rooms: number; queued: number; heldBytes: number }>

/** What the document door counts. */
export const documentMetrics = metricTable<DocumentEntry, DocumentStats>()({
  counters: {
    document_appends: { help: 'Appends stored in documents' },
    document_bytes: { help: 'Bytes stored in documents' },
  },
  gauges: {
    documents: {
      help: 'Documents that somebody has open',
      read: (stats) => stats?.rooms ?? 0,
    },
    document_queued_commands: {
      help: 'Commands that wait in the mailboxes of documents',
      read: (stats) => stats?.queued ?? 0,
    },
    document_held_bytes: {
      help: "Bytes of clients' messages that wait to be done",
      read: (stats) => stats?.heldBytes ?? 0,
    },
  },
})
