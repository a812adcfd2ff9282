import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { findGarbledText } from '../../support/garbled-text.ts'
import { until } from '../../support/until.ts'

test('garbled text is found when it is loaded, added or changed', { skip: noChromium }, async (t) => {
  const browser = await launchChromium({ isMeasured: true })
  t.after(() => browser.close())
  const found = new Set<string>()
  browser.on('context', (context) => findGarbledText(context, (html) => found.add(html)))
  const page = await browser.newPage()
  await page.goto('data:text/html,<script>undefined</script><b>NaNcy</b><p>NaN votes</p>')
  await page.evaluate("document.querySelector('b').firstChild.data = undefined + ' has left'")
  await page.evaluate("document.querySelector('p').replaceChildren({})")
  await until('all three are found', () => found.size >= 3)
  assert.deepEqual([...found], ['<p>NaN votes</p>', '<b>undefined has left</b>', '<p>[object Object]</p>'])
})
