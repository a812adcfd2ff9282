import assert from 'node:assert/strict'
import { test } from 'node:test'
import { signedMinutes } from '../../support/advance.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'

const {
  club,
  members: [ada, bo, cy],
  mails,
} = await openMailingClub()
async function change(id, fields) {
  const known = (await club.ok('GET', '/members')).members.find((one) => one.id === id)
  return await club.ok('PUT', `/members/${id}`, { ...known, ...fields })
}
await change(bo, { email: 'bo@kühn.example' })
const meeting = await club.schedule(ada)
await club.call('GET', `/meetings/${meeting}/invitations/links.csv`)

test('an address that comes back in its other spelling brings its link back', async () => {
  const key = async () =>
    (await club.db.sql`select key from membership_membermeetingkey where member_id = ${bo}`)[0].key
  const sent = await key()
  await change(bo, { email: 'slip@example.org' })
  assert.notEqual(await key(), sent)
  await change(bo, { email: 'bo@xn--khn-hoa.example' })
  assert.equal(await key(), sent)
})

test('a share that changes after the invitation is pointed out', async () => {
  assert.equal((await change(cy, { weight: '2' })).touched[0].reweighed, 1)
})

test('a member is told of apologies that somebody else enters', async () => {
  await club.ok('PUT', `/meetings/${meeting}/apologies`, { member: cy, isSent: true })
  assert.match(await mails(), /cy@example.org: .*Olga has noted that you cannot come/)
})

test('apologies for a meeting that is typed up afterwards send no mail', async () => {
  const past = await club.schedule(ada, { when: '2026-03-14T19:00', table: { items: [] } })
  await club.ok('PUT', `/meetings/${past}/apologies`, { member: cy, isSent: true })
  assert.doesNotMatch(await mails(), /cannot come/)
})

test('a name is found when it is typed as two words', async () => {
  await change(cy, { name: 'Cy McDonald' })
  assert.equal((await club.ok('GET', '/members?search=Mc+Donald')).found, 1)
})

test('the minutes connect the names of a member who is renamed during a vote, and keep their words afterwards', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  await vote.cast(bo, 0)
  for (const name of ['Bo Eck', 'Bo Ek']) await change(bo, { name })
  await vote.end()
  const { text } = await signedMinutes(vote)
  assert.match(text, /The name of Bo Ek was changed/)
  assert.deepEqual(text.match(/\w+ was renamed \w+ \w+/g), ['Bo was renamed Bo Eck', 'Bo was renamed Bo Ek'])
  await change(bo, { name: 'Bo Dahl' })
  assert.equal((await signedMinutes(vote)).text, text)
})
