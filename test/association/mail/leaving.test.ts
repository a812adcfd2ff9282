import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { changeMember } from '../../support/organisers.ts'

const { club, members, takeMails } = await openMailingClub()
const [ada, bo, cy, di, ed] = members

async function invite(meeting = {}) {
  const vote = await makeLongVote(club, { chair: ada, phase: 'waiting', meeting })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  return vote
}

async function onlyMailTo(name: string): Promise<string> {
  const own = (await takeMails()).filter(({ to }) => to[0] === `${name}@example.org`)
  assert.equal(own.length, 1)
  return `${own[0].subject} ${own[0].text}`.replace(/\s+/g, ' ')
}

test('an outgoing officer is told the group and whom to ask, before an invitation and after it', async () => {
  await club.ok('PUT', '/board', { members })
  await club.db.sql`update plenum.activity set done_at = done_at - interval '15 days'`
  const [{ id: group, name }] = await club.ok('GET', '/groups')
  const told = new RegExp(`no longer listed in “${name}”.*ask Olga`)
  await club.ok('PUT', '/board', { members: [ada, bo, cy, di] })
  const vote = await invite({ group })
  assert.match(await onlyMailTo('ed'), told)
  await club.ok('PUT', '/board', { members: [ada, bo, cy] })
  assert.match(await onlyMailTo('di'), told)
  await vote.begin()
  assert.match(await onlyMailTo('di'), /no longer listed in/)
})

test('so is one who is in charge of the group’s next vote', async () => {
  const [{ id: group }] = await club.ok('GET', '/groups')
  await club.ok('PUT', '/board', { members: [bo, cy] })
  await invite({ group })
  const own = (await takeMails()).filter(({ to }) => to[0] === 'ada@example.org')
  assert.match(own.map(({ text }) => text).join(), /no longer listed in/)
})

test('the mails about a member who has left neither greet nor alarm them', async () => {
  await changeMember(club, ed, { entitled: false })
  const vote = await invite()
  const early = await onlyMailTo('ed')
  await changeMember(club, di, { entitled: false })
  const late = await onlyMailTo('di')
  await vote.begin()
  for (const mail of [early, late, await onlyMailTo('di')]) {
    assert.match(mail, /the end of \w+’s membership, and of the right to vote.*please contact/)
    assert.doesNotMatch(mail, /Dear|lost|at once/)
  }
})
