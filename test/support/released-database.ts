import { readDump } from '../releases/dump-files.ts'
import { connect, createDatabase, type Database } from './database.ts'

export async function emptyDatabase(): Promise<Database> {
  const db = await createDatabase({ isNew: true })
  await db.sql.unsafe('drop schema public cascade; create schema public')
  return db
}

/** A database as a release left it: meetings, votes, minutes, a running secret vote, a chat and a document. */
export async function releasedDatabase(dump = 'schema-26.sql'): Promise<Database> {
  const db = await emptyDatabase()
  const restoring = connect(db.url)
  await restoring.unsafe(readDump(dump))
  await restoring.end()
  return db
}
