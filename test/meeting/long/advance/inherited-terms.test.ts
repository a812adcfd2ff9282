import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { answeredKeepTerms } from '../../../../src/meeting/parts/agenda/standing/schema.ts'
import { prepareMeeting } from '../../../support/advance.ts'
import { houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])

/** Bo says yes in advance to a sub-item of a motion with this draft. */
async function answered(draft) {
  const meeting = await prepareMeeting(club, {
    chair: ada,
    rules: { majorities: houseRules.majorities },
    items: [
      { kind: 'motion', title: 'Charter', text: 'It is renewed.', draft },
      { kind: 'motion', title: 'Seats', text: 'Seats are five.', parent: 1 },
    ],
  })
  assert.equal((await meeting.vote.as(bo, 'answers', { answers: [{ item: 2, choice: 0 }] })).status, 200)
  return meeting
}

test('a program that puts a sub-item without its inherited majority still counts the votes in advance', async () => {
  const { desk, give } = await answered({ question: '', majority: 'statutes' })
  await give({ type: 'open' })
  await give({ type: 'newpoll', kind: 'motion', question: 'Seats', minutes: 5, item: 2 })
  await give({ type: 'vote', question: 'Seats', vote: 0 })
  assert.equal((await desk.next('pollend')).data.outcome.yes, 2)
})

for (const terms of [{ majority: 'statutes' }, { mode: 'secret' }])
  test(`the upgrade keeps an answer to a sub-item that had not inherited the ${Object.keys(terms).join()}`, async () => {
    const { id, vote } = await answered(null)
    // 0.5.0 left the sub-item as it was.
    await club.db.sql`
      update plenum.item set draft = ${JSON.stringify({ question: '', ...terms })}::text::jsonb where meeting_id = ${id} and id = 1`
    await club.db.sql.unsafe(answeredKeepTerms)
    const { json } = await vote.as(bo, 'json')
    assert.deepEqual(
      json.answers.map(({ item, choice }) => [item, choice]),
      [[2, 0]],
    )
  })
