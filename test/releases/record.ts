import { writeFile } from 'node:fs/promises'
import { createCluster } from '../support/database.ts'
import { listInterface, readRecord, recordFile } from './interface.ts'

// Adds this version's interface to the recorded one. It removes nothing.

const cluster = await createCluster()
try {
  const db = await cluster.createDatabase()
  const lines = new Set([...(await readRecord()), ...(await listInterface(db))])
  await writeFile(recordFile, `${[...lines].sort().join('\n')}\n`)
  await db.drop()
} finally {
  await cluster.remove()
}
