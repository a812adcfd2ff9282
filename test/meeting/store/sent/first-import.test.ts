import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Association } from '../../../support/association.ts'
import { makeLongVote } from '../../../support/long-vote.ts'
import { changeMember } from '../../../support/organisers.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

async function importNames(club: Association, names: string[]): Promise<void> {
  const list = {
    members: names.map((name, index) => ({ name, entitled: true, row: index + 2 })),
    answers: {},
    keepsOthers: true,
  }
  const { stamp } = await club.ok('POST', '/members/import', list)
  await club.ok('POST', '/members/import', { ...list, stamp })
}

async function changesInMinutes(club: Association): Promise<{ admitted: number; excluded: number }> {
  const [{ chair }] = await club.db.sql`select min(member_id)::int chair from plenum.member`
  const vote = await makeLongVote(club, { chair })
  await vote.end()
  const { admitted = 0, excluded = 0 } = (await vote.minutes()).json.facts.circumstances ?? {}
  return { admitted, excluded }
}

test("an association's first list is no change of its voters", async () => {
  const club = await sharedAssociation()
  await importNames(club, ['Ada', 'Bo', 'Cy'])
  assert.deepEqual(await changesInMinutes(club), { admitted: 0, excluded: 0 })
})

test('where members are older than the log, its first import counts, and hides no earlier edit', async () => {
  const club = await sharedAssociation()
  const [, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  await changeMember(club, bo, { entitled: false, isVoteless: true })
  await importNames(club, ['Cy', 'Di'])
  assert.deepEqual(await changesInMinutes(club), { admitted: 2, excluded: 1 })
})
