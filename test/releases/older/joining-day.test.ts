import assert from 'node:assert/strict'
import { test } from 'node:test'
import { freePort } from '../../../demo/port.ts'
import { Association } from '../../support/association.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { releasedDatabase } from '../../support/released-database.ts'

test('a future day of joining that a release stored is kept, and takes no vote away until it is changed', async (t) => {
  const db = await releasedDatabase('votes-89.sql')
  const joined = `${new Date().getFullYear() + 1}-12-31`
  await db.sql`update plenum.member set joined_on = ${joined}::text::date where member_id = 2`
  const club = new Association(db, `http://127.0.0.1:${await freePort()}`, '')
  await club.start()
  t.after(async () => {
    await club.plenum.kill()
    await db.drop()
  })
  const { stdout } = await club.run('organiser', 'Newcomer')
  club.cookie = await club.signIn(/http\S+/.exec(stdout)?.[0])
  async function mayVote(terms = {}): Promise<boolean> {
    const vote = await makeLongVote(club, { chair: 1, terms })
    return (await vote.desk()).voters.some(({ id }) => id === 2)
  }

  const member = (await club.ok('GET', '/members')).members.find(({ id }) => id === 2)
  assert.equal(member.joined, joined)
  await club.ok('PUT', '/members/2', { ...member, town: 'Ulm' })
  assert.equal(await mayVote(), true)
  assert.equal(await mayVote({ memberDays: 28 }), false)
  const { entitled } = await club.ok('GET', '/association')

  await club.ok('PUT', '/members/2', { ...member, joined: joined.replace('12-31', '07-01') })
  assert.equal(await mayVote(), false)
  assert.equal((await club.ok('GET', '/association')).entitled, entitled - 1)
})
