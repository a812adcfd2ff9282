import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assertDecided, motion, RealMeeting, subItems } from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

/** The majority that is stored for a change of the rules that was amended to this title, and postponed. */
async function majorityTakenUp(text: string): Promise<unknown> {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 3, 'Sue')
  const { club } = meeting
  const original = 'Rule change: the board has 7 members'
  await meeting.call([motion(original, '')])
  await meeting.open('Ada', 'Bo', 'Cleo')
  await meeting.on(original, 'amend', { original, text, title: 'Five' })
  await meeting.hands('Five', [2, 1, 0], { purpose: 'amendment' })
  await meeting.on(original, 'item', { state: 'postponed' })
  await meeting.finish()
  await meeting.call([], {}, { title: 'Next' })
  const [{ matter }] = await club.ok('GET', `/meetings/${meeting.id}/open-items`)
  await club.ok('POST', `/meetings/${meeting.id}/open-items`, { matters: [matter] })
  const [taken] = await club.db.sql`select title, draft from plenum.item where meeting_id = ${meeting.id}`
  assert.equal(taken.title, text)
  return taken.draft?.majority
}

test('a postponed motion keeps the majority of a title that an amendment has replaced', async () => {
  assert.equal(await majorityTakenUp('The board has 5 members'), 'statutes')
})

test('a majority that the amended title still suggests is not stored', async () => {
  assert.equal(await majorityTakenUp('Rule change: the board has 5 members'), undefined)
})

test('a clause that is postponed without its motion is among the decisions', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 3, 'Sue')
  await meeting.call([motion('Pond', 'We dig.'), ...subItems(motion('Fish', 'We buy carp.'))])
  await meeting.open('Ada', 'Bo', 'Cleo')
  await meeting.on('Fish', 'item', { state: 'postponed' })
  await meeting.hands('Pond', [2, 1, 0], { purpose: 'motion' })
  assertDecided((await meeting.finish()).decisions, 'Pond | carried', 'Pond: Fish | postponed')
})
