// The acts and figures are those of PostgreSQL Europe's assembly of 14 June 2021. Words and names are made up.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { give } from '../../support/officers.ts'
import { assertDecided, memberNames, motion, RealMeeting, report } from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

test('an online meeting at its second call settles a side question, and then adopts new statutes', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 150, 'Bo')
  const { ids, club } = meeting
  const quorum = { at: 'vote', need: [30, 100], atLeast: true, represented: true }
  await meeting.call(
    [motion('New statutes', 'The qorum is 15 %. Notice is given in writting.'), report('Accounts')],
    { quorum, call: 2, firstCallDate: '2099-03-07' },
  )
  const pages = await Promise.all(memberNames(34).map((name) => club.join(meeting.id, ids[name])))
  await meeting.give({ type: 'mandate', principal: ids['Member 35'], holder: ids.Cleo })
  await meeting.open()

  await meeting.take('New statutes', 'A member wants a quorum of 20 %.')
  const question = 'Which quorum?'
  const side = await meeting.put(
    'New statutes',
    { item: null, kind: 'choice', question, answers: ['15 %', '20 %'] },
    async (poll) => {
      await Promise.all(
        pages.slice(0, 31).map((page, n) => give(page, { type: 'vote', question, vote: n < 19 ? 0 : 1 })),
      )
      await meeting.give({ type: 'endpoll', poll, to: 'count' })
    },
  )
  assert.deepEqual([side.winner, side.electors], [0, 35])
  assert.equal(meeting.item('New statutes').voted, false)

  const corrected = 'The quorum is 15 %. Notice is given in writing.'
  await meeting.on('New statutes', 'item', { text: corrected })
  await meeting.put('New statutes', { majority: 'statutes', text: corrected }, async () => {
    const vote = { type: 'vote', question: 'New statutes', vote: 0 }
    await Promise.all(pages.map((page) => give(page, vote)))
    await give(pages[2], { ...vote, for: ids['Member 35'] })
  })
  await meeting.take('Accounts', 'The treasurer reported.')

  const { text, decisions } = await meeting.finish()
  assert.match(
    text,
    /7 March 2099.*34 present and 1 represented, of 150|34 present and 1 represented, of 150.*7 March 2099/,
  )
  assertDecided(
    decisions,
    'Which quorum? | chosen | Chosen: 15 %',
    `New statutes | carried | ${corrected} | Carried: 35 for, 0 against.`,
  )
  assert.equal(decisions.length, 2)
  assert.match(text, /The treasurer reported.*Chair, Ada _+ Secretary, Bo/)
})
