import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { isInSight, smallPhone } from '../../support/in-sight.ts'

suite('whether a text that wraps is in sight', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())
  const page = await browser.newPage({ viewport: smallPhone })

  /** The text has a long and a short line, of 24 pixels each. */
  async function isSeen({ style = '', cover = '' }): Promise<boolean> {
    await page.setContent(`
      <body style="margin: 0; font: 16px / 24px monospace">
        <p style="margin: 0; width: 24ch; ${style}"><span>Somebody waits for the booth</span></p>
        <div style="position: fixed; ${cover}"></div>
      </body>`)
    return await isInSight(page.locator('span'))
  }

  test('it is, although its last line is short', async () => {
    assert.equal(await isSeen({}), true)
  })

  test('it is not if its last line is cut off, covered or below the window', async () => {
    assert.equal(await isSeen({ style: 'height: 30px; overflow: hidden' }), false)
    assert.equal(await isSeen({ cover: 'top: 24px; width: 6ch; height: 24px' }), false)
    assert.equal(await isSeen({ style: `margin-top: ${smallPhone.height - 30}px` }), false)
  })

  test('it is not if its first line ends under something', async () => {
    assert.equal(await isSeen({ cover: 'top: 0; left: 18ch; width: 6ch; height: 24px' }), false)
  })
})
