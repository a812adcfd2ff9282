import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { dejaVu, noto } from '../../support/fonts.ts'
import { isInSight } from '../../support/in-sight.ts'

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

test(
  'tight lines in a tall font are in sight, but not lines or buttons that overlap',
  { skip: noChromium || noto.missing },
  async (t) => {
    const browser = await launchChromium({ font: noto })
    t.after(() => browser.close())
    const page = await browser.newPage()
    const style = '<style>* { font: 60px/1.1 system-ui; margin: 0; padding: 0; border: 0 }</style>'
    for (const [html, isSeen] of [
      ['<p><b>Yes</b></p><p>Abstain</p>', true],
      ['<p><b>Yes</b></p><p style="margin-top: -6px">Abstain</p>', false],
      ['<p style="height: 60px; overflow: hidden"><b>Yes</b></p>', false],
      ['<p style="display: grid"><button>Yes</button><button>Abstain</button></p>', false],
    ] as const) {
      await page.setContent(style + html)
      assert.equal(await isInSight(page.getByText('Yes')), isSeen, html)
    }
  },
)
