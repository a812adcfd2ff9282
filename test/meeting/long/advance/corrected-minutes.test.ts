import assert from 'node:assert/strict'
import { test } from 'node:test'
import { toldOf } from '../../../support/assembly.ts'
import { LongVote } from '../../../support/long-vote.ts'
import { openSociety } from '../../../support/society.ts'

const { club, ids, call } = await openSociety()
const advance = {
  days: null,
  quorum: true,
  replacedBy: 'attending',
  byHolder: false,
  amended: 'stand',
  otherNames: 'lapse',
}
const known = { purpose: 'motion', advanceKnown: true }

test('for votes in advance, a correction of earlier minutes is an amendment', async () => {
  const earlier = await call()
  await earlier.open('Ada')
  await earlier.meeting.hands('Lights', [1, 0, 0])
  await earlier.finish()
  const { meeting, open, finish } = await call({ items: [], rules: { advance } })
  await club.ok('POST', `/meetings/${meeting.id}/approval`, { minutesOf: earlier.meeting.id })
  const { items } = await toldOf(meeting.desk, 'agenda', (told) =>
    told.items.some(({ approves }) => approves),
  )
  for (const name of ['Kit', 'Lu']) await new LongVote(club, meeting.id, '').cast(ids[name], 0)
  await open('Ada', 'Bo', 'Cy')
  await meeting.hands(items[0].title, [1, 2, 0], {
    ...known,
    question: 'As corrected?',
    correction: 'Bo came.',
  })
  assert.match((await finish()).short, /Approved with a correction: Bo came\..*3 for, 2 against/)
})
