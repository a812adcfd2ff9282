import type { Door } from '../hub/door.ts'
import { documentEvents, documentMetrics, type DocumentStats } from './events.ts'
import { anonymousDocuments, type DocumentConfig, documentFlags, shortSecrets } from './flags.ts'
import { documentSchema } from './schema.ts'
import type { Hub } from './serve.ts'

/** Collaborative documents for Zwibbler clients. */
export const documentDoor = {
  name: 'document',
  title: 'the documents',
  flags: documentFlags,
  schema: documentSchema,
  events: documentEvents,
  metrics: documentMetrics,
  connections: { pool: 2, listening: 0 },
  serving: 'one owner a room',
  load: async () => (await import('./serve.ts')).documentCode,

  exposures(config) {
    const reason = anonymousDocuments(config)
    return [
      ...(reason === null ? [] : [{ event: 'documentsPublic', reason }]),
      ...shortSecrets(config).map((reason) => ({ event: 'documentSecretShort', reason })),
    ]
  },
} as const satisfies Door<DocumentConfig, DocumentStats, Hub>
