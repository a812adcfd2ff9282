import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { administrator } from '../support/database.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { runPlenum } from '../support/server.ts'

const club = await openAssociation({ after })
const [ada] = await club.addMembers([{ name: 'Ada' }])
const meeting = String(await club.schedule(ada))
await club.plenum.stop()
const { sql, name, url } = club.db
const cluster = administrator(process.env['PLENUM_TEST_PG'] ?? '')
const folder = await presenceFolder()
const list = join(folder, 'members.csv')
await writeFile(list, 'name,email\nBen,ben@example.org\n')

const run = (...args: string[]) => runPlenum([...args, '-dburl', url])

test('an export of the members is logged where it can be', async () => {
  assert.equal((await run('members')).stderr, '')
  assert.equal((await sql`select from plenum.activity where act = 'membersExported'`).length, 1)
})

for (const setting of ['role = pg_read_all_data', 'default_transaction_read_only = on'])
  test(`commands that only read work with ${setting}`, async () => {
    await cluster.unsafe(`alter database "${name}" reset all; alter database "${name}" set ${setting}`)
    for (const args of [
      ['meetings'],
      ['status'],
      ['rules', meeting],
      ['import', list, '-dry-run'],
      ['backup', join(folder, 'club.plenum')],
    ]) {
      const { code, stderr } = await run(...args)
      assert.equal(code, 0, `${args[0]}: ${stderr}`)
    }
    const { code, stdout, stderr } = await run('members')
    assert.equal(code, 0, stderr)
    assert.match(stdout, /Ada/)
    assert.match(stderr, /not in the organisers' log/)
  })
