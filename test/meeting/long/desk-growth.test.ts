import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseDatabaseUrl } from '../../../src/db/conninfo.ts'
import { openPool } from '../../../src/db/pool.ts'
import { readVote } from '../../../src/meeting/long/read.ts'
import { showDesk } from '../../../src/meeting/long/show.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection } from '../../support/election.ts'
import { rowsRead } from '../../support/rows-read.ts'

const size = 500

test('the desk reads each voter’s rows a few times, though PostgreSQL plans for an empty vote', async (t) => {
  const club = await openAssociation(t)
  for (const table of ['roll', 'election_credential'])
    await club.db.sql`alter table plenum.${club.db.sql(table)} set (autovacuum_enabled = off)`
  const members = await club.addMembers(Array.from({ length: size }, (_, n) => ({ name: `Member ${n}` })))
  const people = await makeElection(club, { chair: members[0] })
  await people.vote.reaches('open')
  await people.cast(members[7], 0)
  const options = parseDatabaseUrl(club.db.url, {}, { osUser: '', home: '', readFile: () => null })
  const sql = openPool(options, { max: 1, timezone: 'UTC' })
  try {
    await sql.begin(async (tx) => {
      const vote = await readVote(tx, people.vote.id)
      const before = await rowsRead(tx)
      const { voters } = await showDesk(tx, vote)
      const each = ((await rowsRead(tx)) - before) / size
      assert.ok(each < 50, `${each} rows for each voter`)
      assert.equal(voters.length, size)
      assert.deepEqual(
        voters.filter(({ way }) => way !== null),
        [{ id: members[7], name: 'Member 7', weight: '1', answered: 1, way: 'online', onPaper: [] }],
      )
    })
  } finally {
    await sql.end({ timeout: 1 })
  }
})
