import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../support/advance.ts'
import { houseRules } from '../../support/assembly.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { until } from '../../support/until.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo] = members
await club.addMembers([{ name: 'Postal Pat' }])
const needOf = async (id: number, wanted: string) =>
  (await club.ok('GET', '/needs')).find(({ kind, meeting }) => kind === wanted && meeting === id)?.values
const print = async (id: number) =>
  (await club.call('GET', `/meetings/${id}/invitations/print?form=letters&group=toPrint`)).text

async function invite(id: number) {
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
}

test('a member without e-mail needs a letter for the nominations, and another with the ballot paper', async () => {
  const questions = [{ ...election('Treasurer', []), nominees: [] }]
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    questions,
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await invite(vote.id)
  assert.equal((await needOf(vote.id, 'letters')).n, 1)
  assert.doesNotMatch(await print(vote.id), /letter form"|>Cy</)
  assert.equal(await needOf(vote.id, 'letters'), undefined)
  await vote.stand(bo)
  await vote.begin()
  assert.equal((await needOf(vote.id, 'letters')).n, 1)
  assert.match(await print(vote.id), /letter form".*Postal Pat/s)
  assert.equal(await needOf(vote.id, 'letters'), undefined)
})

test('the last day for notice is shown and mailed while somebody lacks the invitation or a change', async () => {
  const {
    vote: { id },
    give,
  } = await prepareMeeting(club, { chair: ada, items: [], rules: { ...houseRules, noticeDays: 14 } })
  assert.equal(await needOf(id, 'notice'), undefined)
  await club.db.sql`update membership_meeting set dateandtime = now() + interval '15 days' where id = ${id}`
  await until('it is mailed', async () => /olga@.*Last day for notice/.test(await mails()), 60_000)
  await invite(id)
  assert.equal((await needOf(id, 'notice')).unreached, 1)
  await print(id)
  assert.equal(await needOf(id, 'notice'), undefined)
  await give({ type: 'item', title: 'A new motion' })
  assert.deepEqual([(await needOf(id, 'notice')).outdated, (await needOf(id, 'letters')).n], [6, 1])
})
