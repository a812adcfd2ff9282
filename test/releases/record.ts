import { writeFile } from 'node:fs/promises'
import { createCluster } from '../support/database.ts'
import { listInterface, recordFile } from './interface.ts'

// Writes down this version's interface. A line that goes needs an upgrade step in the changelog.

const cluster = await createCluster()
try {
  const db = await cluster.createDatabase()
  const lines = await listInterface(db)
  await writeFile(recordFile, `${[...lines].sort().join('\n')}\n`)
  await db.drop()
} finally {
  await cluster.remove()
}
