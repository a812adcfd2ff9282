import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { StockPage } from '../../support/stock-page.ts'

test("a member on the site's own page follows an assembly, and votes on an amendment and a motion", async (t) => {
  const fixture = await openServerFixture(t)
  const { sql } = fixture.db
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, plenum, 2)
  await enroll(sql, meeting, [0, 1])
  const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
  const give = async (command: object): Promise<void> => assert.equal(await ask(chair, command), 'done')
  const stock = new StockPage(plenum, { meetingId: meeting.id, key: meeting.key(1) })
  t.after(() => stock.leave())
  await stock.until(({ people }) => people.size === 2)

  const original = 'The fee is 120 euros.'
  await give({ type: 'rules', rules: houseRules })
  await give({ type: 'details', place: 'The boathouse' })
  await give({ type: 'item', kind: 'motion', title: 'Fee', text: original })
  await give({ type: 'open' })
  await give({ type: 'amend', item: 1, original, text: 'The fee is 110 euros.' })
  await give({ type: 'call', user: meeting.user(1) })
  for (const [item, purpose, question, vote, tally] of [
    [2, 'amendment', 'Is the amendment adopted?', 1, [0, 2, 0]],
    [1, 'motion', 'Is the motion adopted?', 0, [2, 0, 0]],
  ] as const) {
    await give({ type: 'goto', item })
    await give({ type: 'newpoll', kind: 'motion', question, item, purpose, minutes: 5 })
    await stock.until(({ poll }) => poll?.question === question)
    stock.vote(vote)
    await give({ type: 'vote', question, vote })
    const { outcome } = (await chair.next('pollend')).data
    assert.deepEqual([outcome.tally, outcome.carried], [tally, vote === 0])
    await stock.until(({ poll }) => !poll)
  }
  assert.deepEqual([stock.errors, stock.unknown], [[], []])
})
