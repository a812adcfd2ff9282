import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { askAll, goOn } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { followLink, link } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'

suite('an organiser at the desk in a hall', { skip: noChromium }, async () => {
  const { club, members } = await openMailingClub()
  await club.addMembers(Array.from({ length: 60 - members.length }, (_, n) => ({ name: `Gardener ${n}` })))
  const browser = await launchChromium()
  after(() => browser.close())

  test('has one tab, the whole list at the door, and no chat until somebody writes', async (t) => {
    const id = await club.schedule(members[0], { place: 'The shed' })
    const chair = await club.join(id, members[0])
    await askAll(
      chair,
      { type: 'item', kind: 'motion', title: 'Rent', text: 'The rent is 50.' },
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const page = await club.visit(t, browser, `meeting/${id}`, { viewport: laptop })
    await followLink(link(page, 'Open the desk'))
    await assertInSight(button(page, 'Speakers and discussion'))
    assert.ok(await page.locator('.desk-side').isHidden())
    await lookAt(page, 'hall-desk-motion')
    await assertInSight(page.getByRole('heading', { name: 'Rent' }))

    await press(button(page, 'More'))
    await lookAt(page, 'hall-desk-more')
    await press(button(page, 'Check-in at the door'))
    await page.locator('.hall-rows > li').nth(59).waitFor()
    await press(button(page, 'Apologies').first())
    await assertInSight(button(page, '✓ Apologies'))
    assert.equal((await club.ok('GET', `/meetings/${id}/apologies`)).length, 1)
    await lookAt(page, 'hall-desk-apologies')
    await press(button(page, 'Back to the meeting'))

    await scrollAndPress(button(page, 'Add an amendment'))
    await page.getByLabel('Change the motion’s text').fill('The rent is 45.')
    await page.getByLabel('Seconded by').fill('Di')
    await lookAt(page, 'hall-desk-seconder')
    await goOn(page, 'Add the amendment')
    await chair.next('agenda', ({ data }) => data.items.some(({ seconder }) => seconder === 'Di'))
    await askAll(chair, { type: 'item', item: 2, state: 'withdrawn' })

    await askAll(chair, { type: 'message', message: 'Louder, please' })
    await assertInSight(page.locator('.log').getByText('Louder, please'))
    await goOn(page, 'Put to the vote', 'Start the vote')
    await assertInSight(page.getByText('If you have a vote, cast it'))
    await lookAt(page, 'hall-desk-voting')
    await followLink(link(page, 'Overview'))
    await assertInSight(link(page, 'Open the desk'))
  })
})
