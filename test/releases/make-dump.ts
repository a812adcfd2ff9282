import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { findPgDump } from '../support/postgres.ts'
import { createCluster } from '../support/database.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { doorFlags, Evening, signingFlags } from './evening.ts'

// Lets the built server (or PLENUM_BUNDLE) hold an evening, and saves its database with what its users have in hand.

const cluster = await createCluster()
try {
  const { sql, url } = await cluster.createDatabase()
  const hasAssemblies = (await runPlenum(['help'])).stdout.includes('-signkey')
  const flags = [...doorFlags, ...(hasAssemblies ? await signingFlags() : [])]
  const plenum = await startPlenum({ database: url, flags })
  const evening = new Evening(plenum, sql)
  const left = {
    meeting: await evening.meetings(),
    chat: await evening.chat(),
    document: await evening.document(),
    assembly: hasAssemblies ? await evening.assemblies() : null,
    downloads: evening.downloads,
  }
  await plenum.stop()
  const [{ version }] = await sql`select max(version) as version from plenum.migration`
  const pgDump = await findPgDump()
  if (!pgDump?.suitsTests) throw new Error("there is no pg_dump of the tests' PostgreSQL")
  const dump = execFileSync(
    pgDump.program,
    ['--rows-per-insert=1000', '--no-owner', '--no-privileges', url],
    {
      encoding: 'utf8',
    },
  )
  const file = (ending: string): URL => new URL(`dumps/schema-${version}.${ending}`, import.meta.url)
  // A released dump is never replaced. Only psql knows the lines that begin with a backslash.
  await writeFile(file('sql'), dump.replaceAll(/^\\(?:un)?restrict .*\n/gm, ''), { flag: 'wx' })
  await writeFile(file('json'), `${JSON.stringify(left, null, 2)}\n`, { flag: 'wx' })
  // Only a database that is Plenum's own has such a backup.
  if ((await runPlenum(['help'])).stdout.includes('restore')) {
    await sql`insert into plenum.association (name) values ('Rowing Club')`
    const { code, stderr } = await runPlenum(['backup', fileURLToPath(file('backup')), '-dburl', url])
    if (code !== 0) throw new Error(stderr)
  }
  await sql.end()
} finally {
  await cluster.remove()
}
