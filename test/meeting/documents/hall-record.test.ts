import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { motion, RealMeeting } from '../../support/real-meeting.ts'

test('the record of a meeting in a hall claims neither a full list nor a full turnout', async (t) => {
  const club = await openAssociation(t)
  const [Ada, Bo, Cy] = await club.addMembers(['Ada', 'Bo', 'Cy'].map((name) => ({ name })))
  const meeting = new RealMeeting(club, { Ada, Bo, Cy })
  await meeting.call([motion('Roof', 'We mend the roof.')])
  await meeting.open('Ada', 'Bo', 'Cy')
  await club.join(meeting.id, Bo)
  await meeting.hands('Roof', [2, 0, 0])
  const { text } = await (await meeting.finish()).vote.minutes('record')
  assert.match(text, /2 of the 3 present voted/)
  assert.doesNotMatch(text, /Everyone present had voted/)
  assert.match(text, /<dt>Connected<\/dt><dd>1 member/)
})
