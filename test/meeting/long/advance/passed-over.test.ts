import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LongVote } from '../../../support/long-vote.ts'
import { motion, subItems } from '../../../support/real-meeting.ts'
import { openSociety } from '../../../support/society.ts'

const { club, ids, call } = await openSociety()
const advance = {
  days: null,
  quorum: true,
  replacedBy: 'attending',
  byHolder: false,
  amended: 'lapse',
  otherNames: 'lapse',
}
const rival = (title) => motion(title, `We ${title} one.`, { relation: 'rival' })

test('a rival from the floor says that it has passed over the votes in advance on the others', async () => {
  const items = [{ title: 'Shed', text: '' }, ...subItems(rival('buy'), rival('rent'))]
  const { meeting, open, finish } = await call({ items, rules: { advance } })
  const vote = new LongVote(club, meeting.id, '')
  await vote.cast(ids.Kit, null, 0, 1)
  await vote.cast(ids.Lu, null, null, 0)
  await open('Ada', 'Bo', 'Cy')
  await meeting.add(rival('build'), 'Shed')
  await assert.rejects(meeting.hands('build', [2, 1, 0], { purpose: 'motion' }), /in advance/)
  await meeting.hands('build', [2, 1, 0], { purpose: 'motion', advanceKnown: true })
  assert.match((await finish()).boxes.join(), /Two votes in advance were dropped/)
})

test('votes in advance count on a motion whose words are put by another question', async () => {
  const { meeting, open, finish } = await call({ rules: { advance } })
  for (const name of ['Kit', 'Lu']) await new LongVote(club, meeting.id, '').cast(ids[name], 1)
  await open('Ada', 'Bo', 'Cy')
  await meeting.hands('Lights', [2, 1, 0], { purpose: 'motion', question: 'Shall we?', advanceKnown: true })
  assert.match((await finish()).short, /2 for, 3 against/)
})
