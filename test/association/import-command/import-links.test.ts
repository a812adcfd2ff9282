import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { runPlenum } from '../../support/server.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo] = members
const folder = await mkdtemp(join(tmpdir(), 'plenum-import-'))
after(() => rm(folder, { recursive: true }))

async function importList(addressOfBo: string): Promise<void> {
  const file = join(folder, 'list.csv')
  await writeFile(file, `ID,Name,Email\n1,Ada,ada@example.org\n2,Bo,${addressOfBo}\n3,Cy,cy@example.org`)
  const { code, stdout, stderr } = await runPlenum([
    'import',
    file,
    '-remembered',
    '-max-gone',
    '2',
    '-dburl',
    club.db.url,
  ])
  assert.equal(code, 0, stdout + stderr)
}

test('import -remembered mails a new link, once, to a member whose address changes during a vote', async () => {
  await importList('bo@example.org')
  const vote = await makeLongVote(club, { chair: ada })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite', insists: true })
  const linkPattern = new RegExp(`^(\\S+): .*?/(?:join|meeting)/${vote.id}/([\\w-]+)`, 'gm')
  const mailedLinks = async () =>
    Array.from((await mails()).matchAll(linkPattern), ([, to, key]) => ({ to, key }))
  assert.equal((await mailedLinks()).length, 3)
  const formerPath = await vote.pathOf(bo)

  await importList('bo@new.example')
  vote.keys = await club.keys(vote.id)
  assert.deepEqual(await mailedLinks(), [{ to: 'bo@new.example', key: vote.keys.get(bo) }])
  await importList('bo@new.example')
  assert.deepEqual(await mailedLinks(), [])
  assert.equal((await vote.at(formerPath, 'json')).status, 404)
  await vote.cast(bo, 0)
})
