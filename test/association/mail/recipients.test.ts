// Who must not get a mail, and what counts as sent.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { readCirculation } from '../../../src/meeting/store/edit-basis.ts'
import { election, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { RealMeeting, report } from '../../support/real-meeting.ts'
import { until } from '../../support/until.ts'

const { club, members, takeMails, smtp } = await openMailingClub(['-rate', '0'])
const [ada, bo, cy] = members

async function invite(meeting: number, whom: unknown): Promise<void> {
  await club.ok('POST', `/meetings/${meeting}/invitations/mails`, { whom })
  await takeMails()
}

test('a cancellation goes only to those who got the invitation', async () => {
  const id = await club.schedule(ada)
  await invite(id, { member: bo })
  await club.ok('DELETE', `/meetings/${id}?tell=invited`)
  const cancellations = (await takeMails()).filter(({ subject }) => subject.startsWith('Cancelled: '))
  assert.deepEqual(
    cancellations.flatMap(({ to }) => to),
    ['bo@example.org'],
  )
})

test('a cancellation names the day that each was told, and goes before a later invitation', async () => {
  const { sql } = club.db
  const id = await club.schedule(ada)
  const move = (day: string) =>
    sql`update membership_meeting set name = 'AGM', dateandtime = ${`2099-${day}T12:00Z`} where id = ${id}`
  await move('02-10')
  await invite(id, 'toInvite')
  await move('03-10')
  await invite(id, { member: cy })
  await move('04-10')
  await sql`update plenum.mail_server set next_at = now() + interval '1 hour', lane = 0`
  await club.ok('DELETE', `/meetings/${id}?tell=invited`)
  await club.ok('POST', `/meetings/${await club.schedule(ada)}/invitations/mails`, { whom: 'toInvite' })
  await sql`update plenum.mail_server set next_at = now()`
  const sent = await takeMails()
  for (const name of ['Ada', 'Bo', 'Cy', 'Di', 'Ed']) {
    const [first, second] = sent.filter(({ to }) => to[0] === `${name.toLowerCase()}@example.org`)
    const [day, stamp] = name === 'Cy' ? ['10 March 2099', '20990310'] : ['10 February 2099', '20990210']
    assert.equal(first.subject, `Cancelled: AGM, ${day} (${name})`)
    assert.ok(first.text.includes(`Tuesday, ${day}`), first.text)
    assert.match(first.calendar, new RegExp(`DTSTART:${stamp}.*SUMMARY:Cancelled: AGM`, 's'))
    assert.match(second.subject, /^Invitation/)
  }
})

test('minutes have gone out once an invitation has had them', async () => {
  const meeting = new RealMeeting(club, { Ada: ada })
  await meeting.call([report('Hut')])
  await meeting.open('Ada')
  await meeting.finish()
  const next = await club.schedule(ada)
  await club.ok('POST', `/meetings/${next}/approval`, { minutesOf: meeting.id })
  assert.equal((await readCirculation(club.db.sql, meeting.id)).isSent, false)
  await invite(next, 'toInvite')
  assert.equal((await readCirculation(club.db.sql, meeting.id)).isSent, true)
})

test('nobody is mailed that a vote is decided if any of the organisers stands in it', async () => {
  await club.ok('POST', '/organisers', { name: 'Pia', email: 'pia@example.org' })
  const terms = { ...longPresets.board.terms, showsTotals: true }
  // An election is decided only once all its voters have voted, so here they are fewer than the motion's.
  const officers = { name: 'Officers', members: [ada, bo, cy] }
  for (const name of ['Olga', 'Pia', 'Yan']) {
    const questions = [election('Chair', [name, 'Zed'], 'single', 1, { class: officers }), motion('Pay?')]
    const vote = await makeLongVote(club, {
      chair: ada,
      meeting: { title: `With ${name}` },
      terms,
      questions,
    })
    for (const member of [ada, bo, cy]) await vote.cast(member, [1, 0], 0)
  }
  await club.db.sql`update plenum.written_vote set cast_at = cast_at - interval '2 minutes'`
  const toldOf = (mails) => mails.flatMap(({ text }) => /“With (\w+)” can be counted/.exec(text)?.[1] ?? [])
  await until('the mail on the last vote', () => toldOf(smtp.received).includes('Yan'))
  assert.deepEqual(toldOf(await takeMails()), ['Yan', 'Yan'])
})
