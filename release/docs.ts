import { readFileSync, writeFileSync } from 'node:fs'
import { createCluster } from '../test/support/database.ts'
import { actsDocument } from './acts.ts'
import { commandFieldsDocument } from './command-fields.ts'
import { errorsDocument } from './errors.ts'
import { eventsDocument } from './events.ts'
import { flagsDocument } from './flags.ts'
import { withSizes } from './map.ts'
import { routesDocument } from './routes.ts'
import { tablesDocument } from './tables.ts'

// Writes the pages of docs/ that are made from tables in the code.
writeFileSync(new URL('../docs/reference/acts.md', import.meta.url), actsDocument())
writeFileSync(new URL('../docs/reference/command-fields.md', import.meta.url), commandFieldsDocument())
writeFileSync(new URL('../docs/reference/flags.md', import.meta.url), flagsDocument())
writeFileSync(new URL('../docs/reference/events.md', import.meta.url), eventsDocument())
writeFileSync(new URL('../docs/reference/errors.md', import.meta.url), errorsDocument())
writeFileSync(new URL('../docs/reference/routes.md', import.meta.url), routesDocument())

const architecture = new URL('../docs/contributor/architecture.md', import.meta.url)
writeFileSync(architecture, withSizes(readFileSync(architecture, 'utf8')))

const cluster = await createCluster()
try {
  const database = await cluster.createDatabase()
  writeFileSync(new URL('../docs/reference/tables.sql', import.meta.url), await tablesDocument(database.sql))
  await database.drop()
} finally {
  await cluster.remove()
}
