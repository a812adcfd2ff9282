import { execFileSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { type Association, openAssociation } from '../support/association.ts'
import { findPgDump } from '../support/postgres.ts'
import { createCluster, type Database } from '../support/database.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { cancelCount } from './cancelled-count.ts'
import { carryClauses, finishSubItems } from './clauses.ts'
import { addChecksum, dumpPath, listDumps, writeDump } from './dump-files.ts'
import { doorFlags, Evening, signingFlags } from './evening.ts'
import { beginMeetings, finishMeetings } from './purposeless.ts'
import { settleRanked } from './ranked.ts'
import { startVotes, voteFlags } from './running-votes.ts'
import { leftBy, upgrade } from './saved-votes.ts'
import { importList, settle } from './settled.ts'
import { startStages } from './stages.ts'
import { openReceiver, readExtracts, readStatements, readVoters } from './statements.ts'

// Lets the built server (or PLENUM_BUNDLE) fill some databases, and saves each with what its users have in hand:
// schema-N after an evening on a site's tables, votes-N and stages-N for associations whose votes are running, and
// settled-N for one with approved minutes. settled-M-via-N is that of the release before, once this one has run on it.
// extracts-N has the extracts of settled-N in each language.
// ranked-N has a published election by the single transferable vote.
// clauses-N has an open meeting between a motion's clauses and the vote on its whole.
// cancelled-179 has an open meeting in which an office's demanded count was cancelled.
// purposeless-163 has open meetings whose votes have no purpose, and what 0.9.0 went on to decide in them.

async function schemaOf({ sql }: Database): Promise<number> {
  const [{ version }] = await sql`select max(version) as version from plenum.migration`
  return version
}

/** Returns the files' path in dumps/ without an ending, or null if this schema has them already: a dump is never replaced. */
async function newPath(db: Database, kind: string): Promise<string | null> {
  const version = await schemaOf(db)
  const path = `${kind}-${version}`
  const exists = listDumps().includes(`${path}.sql`)
  console.log(`${kind}-${version}: ${exists ? 'exists, and stays as it is' : 'new'}`)
  return exists ? null : path
}

async function saveDatabase({ url }: Database, path: string): Promise<void> {
  const pgDump = await findPgDump()
  if (!pgDump?.suitsTests) throw new Error("there is no pg_dump of the tests' PostgreSQL")
  const args = ['--rows-per-insert=1000', '--no-owner', '--no-privileges', url]
  const dump = execFileSync(pgDump.program, args, { encoding: 'utf8', maxBuffer: Infinity })
  // Only psql knows the lines that begin with a backslash.
  writeDump(`${path}.sql`, dump.replaceAll(/^\\(?:un)?restrict .*\n/gm, ''))
}

function saveLeft(path: string, left: object): void {
  writeDump(`${path}.json`, `${JSON.stringify(left, null, 2)}\n`)
}

async function saveDump(db: Database, path: string, left: object): Promise<void> {
  await saveDatabase(db, path)
  saveLeft(path, left)
}

async function saveBackup({ url }: Database, path: string, flags: string[] = []): Promise<void> {
  const { code, stderr } = await runPlenum(['backup', dumpPath(`${path}.backup`), '-dburl', url, ...flags])
  if (code !== 0) throw new Error(stderr)
  addChecksum(`${path}.backup`)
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
  const club = await openAssociation({ after }, [...voteFlags, ...signing])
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

async function saveClauses(): Promise<void> {
  const signing = await signingFlags()
  const club = await openAssociation({ after }, [...voteFlags, ...signing])
  const path = await newPath(club.db, 'clauses')
  if (!path) return
  const left = await carryClauses(club)
  await club.plenum.stop()
  await saveDump(club.db, path, { signingKey: await readFile(signing[1], 'utf8'), ...left })
}

/** Only the minutes of 0.6.0 are checked for sub-items that fell by a guess. */
async function saveFallenClauses(): Promise<void> {
  const club = await upgrade({ after }, 'settled-136', voteFlags)
  const path = (await schemaOf(club.db)) === 149 && (await newPath(club.db, 'clauses-fallen'))
  if (!path) return
  const left = await finishSubItems(club)
  await club.plenum.stop()
  await saveDump(club.db, path, { signingKey: leftBy('settled-136').signingKey, ...left })
}

/** No later release stores a motion without a purpose. */
async function savePurposeless(): Promise<void> {
  const signing = await signingFlags()
  const flags = [...voteFlags, ...signing]
  const club = await openAssociation({ after }, flags)
  const path = (await schemaOf(club.db)) === 163 && (await newPath(club.db, 'purposeless'))
  if (!path) return
  const open = await beginMeetings(club)
  await club.plenum.stop()
  await saveDatabase(club.db, path)
  await club.start(flags)
  const decided = await finishMeetings(club, open)
  saveLeft(path, { signingKey: await readFile(signing[1], 'utf8'), link: club.link, open, decided })
}

/** No later release lets such a declaration stand. */
async function saveCancelledCount(): Promise<void> {
  const signing = await signingFlags()
  const club = await openAssociation({ after }, [...voteFlags, ...signing])
  const path = (await schemaOf(club.db)) === 179 && (await newPath(club.db, 'cancelled'))
  if (!path) return
  const left = await cancelCount(club)
  await club.plenum.stop()
  await saveDump(club.db, path, { signingKey: await readFile(signing[1], 'utf8'), ...left })
}

async function saveStatements(club: Association, path: string, left): Promise<void> {
  const statements = await readStatements(club, left, receiver.calls)
  const voters = await readVoters(club)
  await club.plenum.stop()
  await saveDump(club.db, path, { ...left, voters, statements })
}

/** Returns the build's schema. */
async function saveSettled(): Promise<number> {
  const signing = await signingFlags()
  const club = await openAssociation({ after }, [...voteFlags, ...signing, ...receiver.flags])
  const schema = await schemaOf(club.db)
  const path = await newPath(club.db, 'settled')
  if (path) {
    const left = await settle(club, schema)
    await saveStatements(club, path, { signingKey: await readFile(signing[1], 'utf8'), ...left })
  }
  return schema
}

async function saveRanked(): Promise<void> {
  const signing = await signingFlags()
  const club = await openAssociation({ after }, [...voteFlags, ...signing, ...receiver.flags])
  const path = await newPath(club.db, 'ranked')
  if (!path) return
  const left = await settleRanked(club)
  await saveStatements(club, path, { signingKey: await readFile(signing[1], 'utf8'), ...left })
}

async function saveExtracts(schema: number): Promise<void> {
  const [name, path] = [`settled-${schema}`, `extracts-${schema}.json`]
  if (listDumps().includes(path)) return
  const club = await upgrade({ after }, name, voteFlags)
  writeDump(path, JSON.stringify(await readExtracts(club, leftBy(name).meetings), null, 2))
}

async function savePassedThrough(schema: number): Promise<void> {
  const schemas = listDumps().map((file) => Number(/^settled-(\d+)\.sql$/.exec(file)?.[1]))
  const earlier = schemas.filter((one) => one < schema)
  if (earlier.length === 0) return
  const name = `settled-${Math.max(...earlier)}`
  const club = await upgrade({ after }, name, [...voteFlags, ...receiver.flags])
  const path = await newPath(club.db, `${name}-via`)
  if (!path) return
  await importList(club)
  await saveStatements(club, path, leftBy(name))
}

const ends: (() => Promise<void>)[] = []
const after = (end: () => Promise<void>): void => void ends.push(end)
const receiver = await openReceiver()
const cluster = await createCluster()
process.env['PLENUM_TEST_PG'] = cluster.postgres.url('postgres')
try {
  await saveEvening(await cluster.createDatabase())
  await saveVotes('votes', startVotes)
  await saveVotes('stages', startStages)
  await saveClauses()
  await saveFallenClauses()
  await savePurposeless()
  await saveCancelledCount()
  const schema = await saveSettled()
  await saveRanked()
  await saveExtracts(schema)
  await savePassedThrough(schema)
} finally {
  receiver.close()
  await Promise.allSettled(ends.map((end) => end()))
  await cluster.remove()
}
