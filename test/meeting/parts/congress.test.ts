// A federation's congress: 80 delegates, 12 substitutes, twelve motions, and eight amendments to the longest.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, toldOf } from '../../support/assembly.ts'
import { openAsClerk } from '../../support/officers.ts'
import { passNight } from '../../support/overnight.ts'
import { programme } from '../../support/programme.ts'
import {
  assertDecided,
  election,
  memberNames,
  motion,
  occurrences,
  RealMeeting,
  report,
} from '../../support/real-meeting.ts'

const delegates = memberNames(80)
const text = programme(12, 3)

/** Each has its mover, the words that go, and those that come. */
const amendments = {
  'More maps': ['Bo', '1001 maps', '1500 maps'],
  'Most courses': ['Cleo', '1003', '4500'],
  'More courses': ['Dag', '1003', '3500'],
  'No courses': ['Eli', 'pays for 1003', 'does not pay for'],
  'Monthly talks': ['Fay', 'talks a year', 'talks a month'],
  'No report': [
    'Gus',
    ' Branch 6.2 reports on this to the committee, which tells the next congress what it has cost.',
    '',
  ],
  'Fewer shelters': ['Hana', '1008', '800'],
  'A review': ['Ivo', text.slice(-120), `${text.slice(-120)}\nThe next congress reviews this programme.`],
}
const shortMotions = Array.from({ length: 11 }, (_, n) => `Walk ${n + 1}`)

test('a congress is prepared, and held on two days', async (t) => {
  const meeting = await RealMeeting.found(t, 80, 'Sue')
  const { club, ids } = meeting
  for (let n = 1; n <= 12; n++) {
    const name = `Substitute ${n}`
    ;[ids[name]] = await club.addMembers([{ name, entitled: false, isVoteless: true }])
  }
  await meeting.call(
    [
      report('Welcome'),
      motion('Programme', text, { people: { mover: ids.Jo } }),
      ...shortMotions.map((title, n) => motion(title, `The federation marks a path along river ${n + 1}.`)),
      election('President'),
    ],
    { quorum: { at: 'vote', need: [1, 2], atLeast: true, represented: true } },
  )
  for (const [title, [mover, from, to]] of Object.entries(amendments))
    await meeting.on('Programme', 'amend', { title, mover, original: text, text: text.replace(from, to) })
  await meeting.on('Walk 1', 'item', {
    recommends: 'reject',
    recommendedBy: 'the committee',
    recommendedFor: 'The bank floods.',
  })

  const { text: mail } = await club.ok('GET', `/meetings/${meeting.id}/invitations/preview/mail`)
  assert.equal(occurrences(mail, 'Branch 2.0 '), 1)
  for (const part of [
    /^2\. Programme · Jo$/m,
    /^2\.3 Paragraph 3 · Dag · same paragraph as 2\.2 and 2\.4\n +The federation pays for \[removed: 1003\]\[added: 3500\]/m,
    /^2\.8 After paragraph 12 · Ivo\n +\[added: The next congress reviews this programme\.\]$/m,
    /^3\. Walk 1\n +Recommendation of the committee: reject the motion/m,
  ])
    assert.match(mail, part)

  await meeting.open(...delegates.slice(0, 74))
  const put = (title, tally) => meeting.hands(title, tally, { purpose: 'amendment' })
  const workIn = (title) => {
    const [, from, to] = amendments[title]
    return meeting.on('Programme', 'item', { text: meeting.item('Programme').text.replace(from, to) })
  }
  await meeting.take('Welcome', 'The president welcomed the delegates.')
  await meeting.declare('More maps', { result: 'accepted' })
  await put('Most courses', [40, 30, 4])
  await workIn('Most courses')
  await meeting.on('No courses', 'fall')
  const present = meeting.item('Programme').text
  await meeting.on('More courses', 'reword', { original: present, text: present.replace('4500', '3500') })
  await put('More courses', [33, 34, 7])
  for (const title of ['Monthly talks', 'No report', 'Fewer shelters']) await put(title, [20, 50, 4])
  await put('A review', [70, 2, 2])
  await workIn('A review')
  await meeting.hands('Programme', [60, 10, 4], { purpose: 'motion' })
  await meeting.hands('Walk 1', [8, 57, 9], { purpose: 'motion' })

  await meeting.give({ type: 'adjourn' })
  await club.plenum.kill()
  await passNight(club.db.sql, meeting.id)
  await club.start(['-rate', '0'])
  meeting.desk = (await openAsClerk(club, meeting.id)).desk
  await toldOf(meeting.desk, 'agenda')
  await meeting.arrive(...delegates.slice(0, 30))
  await meeting.give({ type: 'resume' })
  const early = { type: 'newpoll', kind: 'motion', question: 'Coffee', minutes: 5, manner: 'hands' }
  assert.match(await ask(meeting.desk, early), /quorum/)
  await meeting.give({ type: 'roll', user: ids['Substitute 1'], entitled: true, replaces: ids['Member 70'] })
  await meeting.arrive(...delegates.slice(30, 44), 'Substitute 1')
  for (const title of shortMotions.slice(1)) await meeting.hands(title, [23, 22, 0], { purpose: 'motion' })
  await meeting.nominate('President', 'Hana')
  const ballot = { kind: 'election', answers: ['Hana'], election: { method: 'limited', seats: 1 } }
  await meeting.declare('President', { result: 'elected', winners: [0] }, ballot)

  const { short, text: full, decisions } = await meeting.finish()
  for (const minutes of [short, full]) assert.doesNotMatch(minutes, /!!/)
  assert.equal(occurrences(short, 'Branch 2.0 '), 1)
  assert.match(short, /As moved: Paragraph 3: Replace “1003” by “3500”\..*?Rejected\s+33 for, 34 against/s)
  assert.match(short, /adjourned.*resumed.*45.*Substitute 1 took the place of Member 70\.\s+4 Walk 2/s)
  const days = await club.db.sql`
    select count(*)::int decided from plenum.decision where meeting_id = ${meeting.id} and verdict <> 'noted'
    group by worded ->> 'day' order by worded ->> 'day'`
  assert.deepEqual(
    days.map(({ decided }) => decided),
    [2, 11],
  )
  assertDecided(decisions, 'Programme | carried | The federation pays for 1500 maps', 'Walk 1 | rejected')
})
