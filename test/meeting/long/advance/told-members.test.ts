// What a member who votes in advance reads, on each page and in each mail.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../../support/advance.ts'
import { ask } from '../../../support/assembly.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { until } from '../../../support/until.ts'

const { club, members, mails } = await openMailingClub(['-rate', '0'])
const [ada, bo] = members
const invitationOf = async (vote): Promise<string> =>
  (await club.request('GET', (await vote.pathOf(bo)).replace('meeting', 'join'), {})).text

async function awaitMail(words: RegExp): Promise<void> {
  let received = ''
  await until(`the mail ${words}`, async () => words.test((received += `\n${await mails()}`)))
}

test('they are told that a proxy cancels the vote, that it is stored, and that a new link keeps it', async () => {
  const items = [{ title: 'Roof', kind: 'motion', text: 'Mend it.' }]
  const { id, vote } = await prepareMeeting(club, { chair: ada, items, advance: { byHolder: true } })
  const caveat = /If you give a proxy, your answer is cancelled when its holder is there for the vote/
  assert.match((await vote.as(bo, 'json')).json.text, caveat)
  assert.doesNotMatch(await invitationOf(vote), /You have voted/)
  await vote.cast(bo, 0)
  await awaitMail(caveat)
  assert.match(await invitationOf(vote), /✓ You have voted.*See or change my vote/s)

  await club.ok('POST', `/meetings/${id}/invitations/replace`, { member: bo, everywhere: true })
  await awaitMail(/This is your new link. The old one no longer works, and your vote still counts/)

  const kept = await prepareMeeting(club, { chair: ada, items, advance: { byHolder: false } })
  assert.doesNotMatch((await kept.vote.as(bo, 'json')).json.text, /proxy/)
})

test('direction marks reach no outlet, and removing them lets no vote lapse', async () => {
  const [marked, plain] = ['The fee is \u202e901\u202c euros.', 'The fee is 901 euros.']
  const items = [{ title: 'Fee', kind: 'motion', text: marked, background: marked }]
  const { id, vote } = await prepareMeeting(club, { chair: ada, items })
  const { sql } = club.db
  assert.equal((await sql`select text from plenum.item where meeting_id = ${id}`)[0].text, plain)
  await vote.cast(bo, 0)

  // As an earlier release has stored them.
  await club.plenum.stop()
  await sql`update plenum.item set text = ${marked}, background = ${marked} where meeting_id = ${id}`
  await sql`update plenum.advance_question set asked = asked || ${JSON.stringify({ text: marked })}::text::jsonb where meeting_id = ${id}`
  await club.start(['-rate', '0'])
  const desk = await club.join(id, ada)
  const outlets = [
    await invitationOf(vote),
    (await vote.as(bo, 'json')).text,
    JSON.stringify(await desk.next('agenda')),
  ]
  for (const text of outlets) assert.deepEqual([text.includes(plain), text.includes('\u202e')], [true, false])
  assert.equal(
    await ask(desk, { type: 'item', item: 1, text: plain, background: plain, mover: 'Ada' }),
    'done',
  )
  const { answers, outdated = [] } = (await vote.as(bo, 'json')).json
  assert.deepEqual([answers.length, outdated], [1, []])
})
