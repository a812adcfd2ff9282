import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { digestText } from '../../../../src/meeting/parts/ballot/texts.ts'
import { toldOf } from '../../../support/assembly.ts'
import { noChromium, servePages } from '../../../support/browser.ts'
import { assertInSight, laptop, press } from '../../../support/in-sight.ts'
import { stageAssembly, tab } from '../../../support/member-page.ts'
import { lookAt } from '../../../support/preparing.ts'

suite('a member’s page on a laptop', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  async function attend(t, details: object) {
    const { chair, chairs, enter } = await stageAssembly(t, served, 3)
    await chairs(
      { type: 'details', ...details },
      { type: 'item', kind: 'motion', title: 'Annual fee', text: 'The fee is 120.' },
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    return { chair, chairs, page: await enter(1, { viewport: laptop }) }
  }

  test('gives its headings at most a sixth of the height', async (t) => {
    const { page } = await attend(t, { place: 'The shed', call: 'https://video.example.org/agm' })
    await assertInSight(page.getByLabel('Your message'), tab(page, 'People'))
    await lookAt(page, 'member-laptop-call')
    const { y, height } = await page.getByRole('heading', { name: 'Annual fee' }).boundingBox()
    assert.ok(y + height <= laptop.height / 6, `the headings end at ${y + height}`)
  })

  test('has the talk behind a tab in a hall', async (t) => {
    const { page, chairs } = await attend(t, { place: 'The shed' })
    await lookAt(page, 'member-laptop-hall')
    assert.ok(await page.getByLabel('Your message').isHidden())
    await chairs({ type: 'message', message: 'Louder, please' })
    await press(tab(page, 'Chat 1'))
    await assertInSight(page.getByRole('log').getByText('Louder, please'), page.getByLabel('Your message'))
    await lookAt(page, 'member-laptop-hall-talk')
  })

  test('opens the minutes in the same tab, and has the check code again on the way back', async (t) => {
    const { page, chair, chairs } = await attend(t, { place: 'The shed' })
    await chairs({ type: 'finish' })
    // Until the final seal comes, the page shows the code of the one before.
    const end = await chair.line('This meeting is now finished')
    const code = digestText((await toldOf(chair, 'seal', ({ line }) => line >= end.id)).hash)
    await page.locator('.check-code').getByText(code).waitFor({ state: 'attached' })
    await press(page.getByRole('link', { name: 'Read the minutes' }))
    await page.waitForURL(/minutes\?form=short$/)
    await page.goBack()
    await press(page.getByText('Check code', { exact: true }))
    await assertInSight(page.locator('.check-code').getByText(code))
  })
})
