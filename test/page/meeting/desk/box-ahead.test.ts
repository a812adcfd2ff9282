import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { houseRules } from '../../../support/assembly.ts'
import { noChromium, servePages } from '../../../support/browser.ts'
import { changeTerms, atDesk, castAll, confirm, goOn } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt } from '../../../support/preparing.ts'

suite('the desk shows a box before the act that gives it', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('a box is foretold for cancelling once somebody has voted', async (t) => {
    const { members, chair } = await atDesk(t, served, [
      { type: 'rules', rules: houseRules },
      { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 120.' },
      { type: 'open' },
      { type: 'goto', item: 1 },
      { type: 'newpoll', kind: 'motion', question: 'Fee', item: 1, minutes: 5, anyway: true },
    ])
    await press(button(chair, 'Cancel the vote'))
    await assertInSight(chair.getByText('It has no result'))
    assert.equal(await chair.getByText(/box in the minutes/).count(), 0)
    await castAll(members, /Fee/, [1, 1, 1, 0, 0])
    await assertInSight(chair.getByText(/box in the minutes will say.*stopped at 2 for, 3 against/))
    await lookAt(chair, 'box-ahead-cancel')
    await confirm(chair, 'Cancel the vote')
  })

  test('other voters are foretold beside the button that starts the vote', async (t) => {
    const { meeting, chair } = await atDesk(t, served, [
      { type: 'rules', rules: houseRules },
      { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 120.' },
      { type: 'open' },
      { type: 'goto', item: 1 },
    ])
    await goOn(chair, 'Put to the vote')
    await changeTerms(chair)
    await press(chair.getByLabel('Who may not vote on this'))
    assert.equal(await chair.getByText(/box in the minutes/).count(), 0)
    await chair.keyboard.type(meeting.name(3))
    await press(button(chair, meeting.name(3)))
    for (const size of [smallPhone, laptop]) {
      await chair.setViewportSize(size)
      await assertInSight(chair.getByText(/box in the minutes will say: “Who could vote on this differs/))
    }
    await lookAt(chair, 'box-ahead-voters')
  })
})
