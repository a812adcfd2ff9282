import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium } from '../support/browser.ts'
import { dejaVu, noto } from '../support/fonts.ts'

for (const font of [dejaVu, noto])
  test(
    `a browser draws with ${font.family} when a test asks for it`,
    { skip: noChromium || font.missing },
    async (t) => {
      const browser = await launchChromium({ font })
      t.after(() => browser.close())
      const page = await browser.newPage()
      await page.setContent('<p style="font-family: system-ui">Annual fee</p>')
      const tools = await page.context().newCDPSession(page)
      const { root } = await tools.send('DOM.getDocument')
      await tools.send('CSS.enable')
      const node = await tools.send('DOM.querySelector', { nodeId: root.nodeId, selector: 'p' })
      const { fonts } = await tools.send('CSS.getPlatformFontsForNode', node)
      assert.deepEqual(
        fonts.map(({ familyName }) => familyName),
        [font.family],
      )
    },
  )
