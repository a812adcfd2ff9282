import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { type Association, openAssociation } from '../support/association.ts'
import { findPgDump } from '../support/postgres.ts'
import { createCluster, type Database } from '../support/database.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { doorFlags, Evening, signingFlags } from './evening.ts'
import { startVotes, voteFlags } from './running-votes.ts'
import { startStages } from './stages.ts'

// Lets the built server (or PLENUM_BUNDLE) fill three databases, and saves each with what its users have in hand:
// schema-N after an evening on a site's tables, and votes-N and stages-N for associations whose votes are running.

/** Returns the files' path without an ending, or null if this schema has them already: a dump is never replaced. */
async function newPath({ sql }: Database, kind: string): Promise<string | null> {
  const [{ version }] = await sql`select max(version) as version from plenum.migration`
  const path = fileURLToPath(new URL(`dumps/${kind}-${version}`, import.meta.url))
  const exists = existsSync(`${path}.sql`)
  console.log(`${kind}-${version}: ${exists ? 'exists, and stays as it is' : 'new'}`)
  return exists ? null : path
}

async function saveDump({ url }: Database, path: string, left: object): Promise<void> {
  const pgDump = await findPgDump()
  if (!pgDump?.suitsTests) throw new Error("there is no pg_dump of the tests' PostgreSQL")
  const args = ['--rows-per-insert=1000', '--no-owner', '--no-privileges', url]
  const dump = execFileSync(pgDump.program, args, { encoding: 'utf8', maxBuffer: Infinity })
  // Only psql knows the lines that begin with a backslash.
  await writeFile(`${path}.sql`, dump.replaceAll(/^\\(?:un)?restrict .*\n/gm, ''), { flag: 'wx' })
  await writeFile(`${path}.json`, `${JSON.stringify(left, null, 2)}\n`, { flag: 'wx' })
}

async function saveBackup({ url }: Database, path: string, flags: string[] = []): Promise<void> {
  const { code, stderr } = await runPlenum(['backup', `${path}.backup`, '-dburl', url, ...flags])
  if (code !== 0) throw new Error(stderr)
}

async function saveEvening(db: Database): Promise<void> {
  const plenum = await startPlenum({ database: db.url, flags: [...doorFlags, ...(await signingFlags())] })
  ends.push(() => plenum.kill())
  const path = await newPath(db, 'schema')
  if (!path) return
  const evening = new Evening(plenum, db.sql)
  const left = {
    meeting: await evening.meetings(),
    chat: await evening.chat(),
    document: await evening.document(),
    assembly: await evening.assemblies(),
    downloads: evening.downloads,
  }
  await plenum.stop()
  await saveDump(db, path, left)
  // Only a database that is Plenum's own has such a backup.
  await db.sql`insert into plenum.association (name) values ('Rowing Club')`
  await saveBackup(db, path)
}

async function saveVotes(kind: string, start: (club: Association) => Promise<object>): Promise<void> {
  const signing = await signingFlags()
  const club = await openAssociation({ after: (end) => ends.push(end) }, [...voteFlags, ...signing])
  const path = await newPath(club.db, kind)
  if (!path) return
  const left = await start(club)
  await club.plenum.stop()
  await saveDump(club.db, path, {
    stoppedAt: new Date(),
    signingKey: await readFile(signing[1], 'utf8'),
    ...left,
  })
  await saveBackup(club.db, path, signing)
}

const ends: (() => Promise<void>)[] = []
const cluster = await createCluster()
process.env['PLENUM_TEST_PG'] = cluster.postgres.url('postgres')
try {
  await saveEvening(await cluster.createDatabase())
  await saveVotes('votes', startVotes)
  await saveVotes('stages', startStages)
} finally {
  await Promise.allSettled(ends.map((end) => end()))
  await cluster.remove()
}
