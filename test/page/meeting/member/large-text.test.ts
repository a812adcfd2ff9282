import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { noChromium, picture, servePages } from '../../../support/browser.ts'
import { suiteInEachFont } from '../../../support/fonts.ts'
import { assertInSight, button, isInSight, press } from '../../../support/in-sight.ts'
import { putSecretMotion, said, stageAssembly } from '../../../support/member-page.ts'

/** The browser's own setting, which media queries follow too. */
async function doubleText(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page)
  await session.send('Page.setFontSizes', { fontSizes: { standard: 32 } })
}

/** Reaches a control by the page's own "More below", while the main button stays in sight. */
async function reach(control: Locator): Promise<void> {
  const foot = control.page().locator('.vote > .step-foot')
  while (!(await isInSight(control))) {
    await assertInSight(foot.locator('.main'))
    await press(foot.locator('.more-below'))
  }
  const top = async (): Promise<number | undefined> => (await control.boundingBox())?.y
  const before = await top()
  await press(control)
  assert.equal(await top(), before, 'the ballot stays under the finger')
}

const linesOf = (word: Locator): Promise<number> =>
  word.evaluate((element) => {
    const range = new Range()
    range.selectNodeContents(element)
    return range.getClientRects().length
  })

suiteInEachFont('a small phone with text at 200 %', { skip: noChromium }, async (font) => {
  const served = await servePages(() => [], font)

  test('a motion and an election lead to their answers, keep their button in sight, and cut no word', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 2)
    const title = 'Erhöhung der Mitgliedsbeiträge'
    const text = 'Der Jahresbeitrag für Erwachsene wird ab dem 1. Januar von 96 Euro auf 120 Euro erhöht.'
    await chairs(
      { type: 'item', kind: 'motion', title, text, background: 'Die Miete steigt.' },
      { type: 'open' },
    )
    const page = await enter(1, { locale: 'de-DE', beforehand: doubleText })
    const main = page.locator('.vote > .step-foot .main')
    await chairs({ type: 'newpoll', kind: 'motion', item: 1, question: title, text, minutes: 15 })
    await assertInSight(main, page.locator('.vote .step-title'))
    await picture(page, 'large-1-motion')
    await reach(page.getByRole('radio', { name: 'Ja' }))
    await picture(page, 'large-2-answers')
    assert.equal(await linesOf(said(page, 'Enthaltung')), 1)
    assert.equal(
      await page.evaluate(`getComputedStyle(document.querySelector('.step-text')).hyphens`),
      'auto',
    )
    await press(main)
    await page.locator('.cast-tick').waitFor()
    await picture(page, 'large-3-voted')
    await assertInSight(page.locator('.cast-word'))
    await chairs({ type: 'endpoll' })
    assert.equal(await linesOf(said(page, 'Beschlossen')), 1)
    await picture(page, 'large-4-result')

    const answers = ['Karl-Heinz Krämer', 'Ulrike Schulze-Wehrmann', 'Waltraud Weiß']
    const election = { method: 'single', seats: 1 }
    await chairs({ type: 'newpoll', kind: 'election', question: 'Vorsitz', answers, election, minutes: 15 })
    await assertInSight(main)
    await picture(page, 'large-5-election')
    assert.deepEqual(await page.locator('.pick [translate=no]').allInnerTexts(), answers)
    await reach(page.getByRole('radio', { name: answers[2] }))
    await press(main)
    await page.locator('.left-out.hint').waitFor()
    await picture(page, 'large-6-review')
    await assertInSight(page.locator('.review b'), button(page, 'Zurück'), main)
  })

  test('the alarm of a ballot that did not arrive stands before the result', async (t) => {
    const staged = await stageAssembly(t, served, 5)
    await staged.chairs({ type: 'open' })
    const page = await staged.enter(1, { beforehand: doubleText, mayComplain: /Failed to load/ })
    await page.route('**/ballot/*', (route) => route.abort())
    const openBox = await putSecretMotion(staged)
    await openBox()
    await reach(page.getByRole('radio', { name: 'No' }))
    await press(button(page, 'Vote No'))
    await staged.chairs({ type: 'endpoll' })
    await page.locator('.decided').waitFor()
    await page.unrouteAll()
    await assertInSight(said(page, 'Your ballot did not reach the ballot box in time.'))
    await picture(page, 'large-7-alarm')
  })
})
