import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assertAccessible, noChromium, picture, servePages } from '../../../support/browser.ts'
import { askAll, atDesk, goOn, mainButton } from '../../../support/desk-page.ts'
import { suiteInEachFont } from '../../../support/fonts.ts'
import { assertInSight, button, laptop, press, smallPhone, uprightTablet } from '../../../support/in-sight.ts'
import { goTo, open, rules } from '../../../support/meeting-rows.ts'

suiteInEachFont('the desk on an upright tablet', { skip: noChromium }, async (font) => {
  const served = await servePages(() => [], font)

  test('agenda, speakers and proposals stand beside the item, and the end names what was left', async (t) => {
    const items = ['Report', 'Any other business'].map((title) => ({ type: 'item', kind: 'report', title }))
    const { meeting, members, chair } = await atDesk(t, served, [rules({}), ...items, open, goTo(1)], {
      viewport: uprightTablet,
    })
    for (const member of members.slice(0, 2)) await askAll(member, { type: 'raise' })
    await goOn(chair, 'Next: Any other business')
    const clear = button(chair, 'Clear 2 hands from earlier items')
    await clear.waitFor()
    await askAll(
      members[2],
      { type: 'raise' },
      { type: 'propose', title: 'A bicycle stand', text: 'We buy one.' },
    )
    const proposal = button(chair, 'A proposal is waiting: A bicycle stand')
    const speakers = chair.locator('.desk-speakers li')
    await assertInSight(chair.locator('.step-title'), button(chair, /^1 Report/), speakers.nth(2), proposal)
    await assertAccessible(chair, 'the desk on a tablet')
    for (const viewport of [smallPhone, laptop, uprightTablet]) {
      await chair.setViewportSize(viewport)
      await assertInSight(proposal, mainButton(chair, /./))
      await picture(chair, `tablet-item-${viewport.width}`)
    }

    await press(clear)
    await clear.waitFor({ state: 'detached' })
    assert.deepEqual(await speakers.locator('> span').allInnerTexts(), [meeting.name(3)])
    await press(proposal)
    await assertInSight(chair.locator('.step-text').getByText('We buy one.'))
    await press(button(chair, 'Back'))
    await goOn(chair, /end/)
    await assertInSight(
      chair.getByText(`A member’s proposal was not dealt with: A bicycle stand (${meeting.name(3)}).`),
    )
    await picture(chair, 'tablet-end')
  })
})
