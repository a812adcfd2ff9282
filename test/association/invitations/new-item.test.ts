import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting, roof } from '../../support/advance.ts'
import { openMailingClub } from '../../support/mailing-club.ts'

const { club, members, mails } = await openMailingClub()

test("the mail about a changed agenda names what is new, and the invitation's page links the video call", async () => {
  const call = 'https://video.example.org/a?b&c'
  const { id, give, vote } = await prepareMeeting(club, {
    chair: members[0],
    items: [roof],
    meeting: { call },
  })
  const send = (whom) =>
    club.ok('POST', `/meetings/${id}/invitations/mails`, { whom, insists: true }).then(mails)
  assert.doesNotMatch(await send('toInvite'), /New on the agenda/)
  await give({ type: 'item', title: 'Gutters', before: 1 })
  assert.match(await send('toUpdate'), /New on the agenda: Gutters(?!;)/)
  await give({ type: 'item', title: 'Gutters', parent: 1 })
  assert.match(await send('toUpdate'), /New on the agenda: Gutters(?!;)/)
  await give({ type: 'item', item: 2, title: 'Rain gutters' })
  await give({ type: 'item', title: 'Drains' })
  assert.match(await send('toUpdate'), /New on the agenda: Drains(?!;)/)
  const { text } = await club.request('GET', (await vote.pathOf(members[1])).replace('meeting', 'join'), {})
  assert.match(text, /<a href="https:\/\/video.example.org\/a\?b&(amp|#38);c"/)
})
