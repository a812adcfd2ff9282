import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, picture } from '../../support/browser.ts'
import { assertInSight, button, laptop, press, settled, smallPhone } from '../../support/in-sight.ts'
import { link } from '../../support/organise-vote.ts'
import { currentRuntime } from '../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** Holds up the matching requests until the returned function is called. The page's time limit for them stands still. */
async function holdUp(page: Page, address: RegExp): Promise<() => void> {
  const tools = await page.context().newCDPSession(page)
  await tools.send('Animation.setPlaybackRate', { playbackRate: 0 })
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(address, (route) => released.then(() => route.continue()))
  return release
}

/** Whether a control is drawn, and whether it would take a press. */
const stateOf = (control: Locator): Promise<boolean[]> =>
  control.evaluate((element) => [
    element.checkVisibility({ opacityProperty: true }),
    element.ownerDocument.defaultView.getComputedStyle(element).pointerEvents !== 'none',
  ])

suite('a page does not move under a press', { skip }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  const [ada = 0] = await club.addMembers([{ name: 'Ada Müller' }, { name: 'Bo Ek' }])
  const meeting = await club.schedule(ada)
  const browser = await launchChromium()
  after(() => browser.close())

  test('the settings are drawn when their last answer is there, or has taken too long', async (t) => {
    const page = await club.visit(t, browser, 'meetings', { viewport: laptop })
    await settled(link(page, 'Annual meeting'))
    const release = await holdUp(page, /api\/mail$/)
    await press(link(page, 'Settings'))
    const below = button(page, /^Download/)
    assert.deepEqual(await stateOf(below), [false, false])
    assert.equal(await page.getByRole('main').getAttribute('aria-busy'), 'true')
    assert.equal(
      await page.evaluate(`getComputedStyle(document.querySelector('main'), '::after').content`),
      '"Loading …"',
    )
    await page.evaluate('document.getAnimations().forEach((one) => one.finish())')
    assert.deepEqual(await stateOf(below), [true, true])
    release()
    await assertInSight(page.getByRole('heading', { name: 'Settings' }))
  })

  for (const viewport of [smallPhone, laptop])
    test(`a meeting's tabs stay while one of them loads, at ${viewport.width} pixels`, async (t) => {
      const page = await club.visit(t, browser, `meeting/${meeting}/papers`, { viewport })
      const tab = link(page, 'Overview')
      await settled(tab)
      const release = await holdUp(page, /api\/board$/)
      await press(tab)
      const below = page.locator('a.button[href$="/prepare"]')
      assert.deepEqual(await stateOf(below), [false, false])
      assert.deepEqual(await stateOf(tab), [true, true])
      release()
      await settled(below)
      assert.deepEqual(await stateOf(below), [true, true])
      await picture(page, `steady-loaded-${viewport.width}`)
    })

  test('a test fails if a control moves before the mouse button is down, or before it is up', async () => {
    for (const event of ['pointermove', 'pointerdown']) {
      const page = await browser.newPage()
      await page.setContent(`<button on${event}="style.marginTop = '100px'">Vote</button>`)
      await assert.rejects(press(button(page, 'Vote')), /moved or was covered under the press/)
      await page.close()
    }
  })
})
