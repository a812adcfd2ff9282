// What a member who lost a vote has to find in the documents.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { putInHall } from '../../support/officers.ts'
import {
  assertDecided,
  election,
  memberNames,
  motion,
  occurrences,
  RealMeeting,
  report,
  subItems,
} from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const meeting = await RealMeeting.foundIn(await sharedAssociation(), 6, 'Sue')
const { club, ids } = meeting
const { token } = await club.ok('POST', '/tokens', { name: 'Website' })
const carried = { result: 'carried' }
const [won, lost] = [
  [5, 1, 0],
  [1, 5, 0],
]
const boOrCleo = { kind: 'election', answers: ['Bo', 'Cleo'], election: { method: 'single', seats: 1 } }

const group = (title: string, ...parts: string[]) => [
  report(title),
  ...subItems(...parts.map((part) => motion(part, `We buy ${part}.`))),
]
const rival = (title: string) => motion(title, `We buy ${title}.`, { relation: 'rival' })
const together = (...titles: string[]) => ({ items: titles.map((title) => meeting.item(title).id) })

async function openWith(...items: object[]): Promise<void> {
  await meeting.call(items)
  await meeting.open(...memberNames(6))
}

async function tieForBosun(): Promise<void> {
  for (const name of boOrCleo.answers) await meeting.nominate('Bosun', name)
  await meeting.hands('Bosun', [3, 3], boOrCleo)
}

test('a decision that was not announced says so, in the list too', async () => {
  await openWith(
    motion('Boat', 'We paint it. We keep it.'),
    motion('Fees', 'Ten.'),
    report('Budget'),
    ...group('Kit', 'Oars'),
    report('Any other business'),
  )
  await meeting.hands('Boat', won)
  await meeting.on('Fees', 'item', { text: 'A thousand.' })
  await meeting.hands('Fees', won)
  await meeting.hands('Budget', won, { question: 'We accept it.', purpose: 'motion' })
  await meeting.add(motion('Bonus', 'We pay Ada.'), 'Kit')
  await meeting.hands('Kit', won, together('Oars', 'Bonus'))
  await meeting.hands('Any other business', won, { question: 'Expel Bo', purpose: 'motion' })
  await meeting.add(motion('Late', 'We move.'))
  await meeting.declare('Late', carried)
  const { decisions, extract } = await meeting.finish()
  assert.deepEqual(
    decisions.filter((row) => row.includes('Not announced')).map((row) => row.split(/ [|(]/)[0]),
    ['Kit', 'Any other business: Expel Bo', 'Late'],
  )
  assert.match(await extract('Fees'), /wording differs from what was sent/)
  assert.match(decisions.join(), /Item 4.2: Not announced/)
})

test('a doubt about the vote on an amendment names that amendment', async () => {
  await openWith(motion('Fees', 'We pay ten.'))
  await meeting.take('Fees')
  const text = 'We pay five.'
  await meeting.on('Fees', 'amend', { original: 'We pay ten.', text, title: 'Five' })
  const terms = { purpose: 'amendment', question: 'Five?', text }
  await meeting.hands('Five', won, terms)
  await meeting.on('Five', 'annul', { reason: 'A slip' })
  await meeting.hands('Five', lost, { ...terms, question: 'Five, again?' })
  await meeting.hands('Fees', won)
  await meeting.finish()
  const [{ decision }] = (await club.ok('GET', '/decisions')).decisions
  assert.match(decision.warnings[0].lead, /^Amendment 1\.1: .* annulled/)
})

test('of a joint vote and another on the same sub-item, the earlier points to the later', async () => {
  await openWith(...group('Kit', 'Oars', 'Ropes'), report('Paint'), ...subItems(rival('Red'), rival('Blue')))
  await meeting.hands('Oars', lost)
  await meeting.hands('Kit', won, together('Oars', 'Ropes'))
  await meeting.hands('Ropes', lost)
  await meeting.hands('Paint', [4, 2], {
    kind: 'choice',
    answers: ['Red', 'Blue'],
    ...together('Red', 'Blue'),
  })
  await meeting.hands('Red', lost)
  const { decisions, text } = await meeting.finish()
  assertDecided(
    decisions,
    'Kit: Oars | repeated',
    'Kit | carried',
    'Kit: Ropes | rejected',
    'Paint | repeated',
  )
  assert.match(decisions[0], /Item 1.2: .*vote 3/)
  assert.deepEqual(
    [occurrences(text, 'Carried: see vote'), occurrences(text, 'Resolved: We buy Red')],
    [1, 0],
  )
})

test('the public result names no voter, and has a withdrawal and a part that is not in effect', async () => {
  await openWith(motion('Fees', 'Ten.'), election('Bosun'), ...group('Kit', 'Oars', 'Ropes'))
  await meeting.declare('Fees', { ...carried, words: 'with Dag against' })
  await tieForBosun()
  await meeting.on('Bosun', 'stand', { user: ids.Bo, accept: false })
  await meeting.hands('Kit', won, together('Oars', 'Ropes'))
  await meeting.on('Ropes', 'keepopen', { status: 'reading' })
  await meeting.finish()
  const { json } = await club.request('GET', `/api/v1/meetings/${meeting.id}`, {
    authorization: `Bearer ${token}`,
  })
  assert.deepEqual(
    json.result.questions.flatMap(({ remarks }) => remarks),
    [
      'Declared by the chair, without a count.',
      'Bo withdrew after a tie.',
      'Ropes: It needs a second meeting before it takes effect.',
    ],
  )
})

test('a counter-motion does not pass over the votes in advance on its motion in silence', async () => {
  const advance = {
    days: null,
    quorum: true,
    replacedBy: 'voting',
    byHolder: true,
    amended: 'stand',
    otherNames: 'lapse',
  }
  await meeting.call([motion('Roof', 'Mend it. Paint it.')], { advance })
  const keys = await club.keys(meeting.id)
  for (const member of [ids.Dag, ids.Eli, ids.Fay])
    await club.request(
      'POST',
      `/meeting/${meeting.id}/${keys.get(member)}/vote.answers`,
      { origin: club.origin },
      { answers: [{ item: 1, choice: 1 }] },
    )
  await meeting.open('Ada', 'Bo')
  await meeting.add(motion('Less', 'Mend it.', { relation: 'rival' }), 'Roof')
  await assert.rejects(meeting.hands('Less', [0, 2, 0]), /another question, and there are 3/)
  await meeting.hands('Less', [0, 2, 0], { advanceKnown: true })
  assert.equal((await meeting.hands('Roof', [2, 0, 0])).no, 3)
  const { facts } = await meeting.finish()
  assert.equal(facts.polls[0].decision.census.advanceVotes.leftOut, 3)
  assert.deepEqual(
    facts.incidents.map(({ type }) => type),
    ['advanceLeftOut'],
  )
})

test('asking for objections neither contradicts a declaration nor answers a demand for a count', async () => {
  await openWith(motion('Pier', 'We build it.'))
  await meeting.declare('Pier', { result: 'rejected' })
  const { id: poll } = (await meeting.desk.next('pollend')).data
  const assent = { type: 'newpoll', kind: 'motion', manner: 'assent', item: 1, question: 'Pier', minutes: 5 }
  assert.match(await ask(meeting.desk, assent), /decided already/)
  await meeting.give({ type: 'demandcount', poll, name: 'Bo' }, { type: 'annul', poll, reason: 'A slip' })
  assert.match(await ask(meeting.desk, assent), /only a count/)
})

test('a tied candidate can withdraw while another question runs', async () => {
  await openWith(election('Bosun'))
  await tieForBosun()
  await putInHall(meeting.desk, 'A break?', { item: null })
  await meeting.on('Bosun', 'stand', { user: ids.Bo, accept: false })
})

test('a program can put a sub-item under a withdrawn item, and its decision is marked', async () => {
  await meeting.call([report('Kept'), report('Dropped')])
  await meeting.on('Dropped', 'item', { state: 'withdrawn' })
  await meeting.add(motion('Hidden', 'We move.'), 'Dropped')
  await meeting.open(...memberNames(6))
  await meeting.hands('Hidden', won)
  const { decisions, text } = await meeting.finish()
  assert.match(decisions.join(), /^Dropped: Hidden \| carried.*Not announced/)
  assert.equal(occurrences(text, 'Not announced'), 2)
})
