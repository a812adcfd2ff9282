import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { holdCommittee } from '../../../support/committee.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { link } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'

test(
  'a name is mended in four clicks, too few present are asked about, and one Save loses nothing',
  { skip: noChromium },
  async (t) => {
    const { meeting, vote } = await holdCommittee(t, { purpose: 'motion' })
    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await (await browser.newContext({ locale: 'en-GB', viewport: laptop })).newPage()
    const address = meeting.club.origin + (await vote.pathOf(meeting.ids.Ada))
    await page.goto(`${address}/minutes?form=short`)

    await press(link(page, 'Edit'))
    await lookAt(page, 'edit-form')
    await press(page.getByText('Correct a name'))
    await press(page.getByLabel('Name, Cleo'))
    await page.keyboard.press('End')
    await page.keyboard.type('patra')
    await press(button(page, 'Save'))
    await page.getByText(/Present:.*Cleopatra/).waitFor()

    await press(link(page, 'Edit'))
    await page.getByLabel('Attendance, Eli').selectOption('Eli: apologies')
    await press(button(page, 'Save'))
    assert.match(await page.getByRole('alert').innerText(), /cannot give the figures.*Water leak/)
    await page.getByText('The pipe is replaced').scrollIntoViewIfNeeded()
    await lookAt(page, 'edit-items')
    await press(button(page, 'Save anyway'))
    await page.getByText('Apologies: Eli').waitFor()
    await press(page.getByText('More', { exact: true }))
    await lookAt(page, 'edit-saved')

    await meeting.club.db.sql`update plenum.details set at_table = true where meeting_id = ${meeting.id}`
    await press(link(page, 'Edit'))
    await scrollAndPress(page.getByLabel('Add somebody'))
    await page.keyboard.type('fa')
    await press(button(page, 'Save'))
    await page.keyboard.type('y')
    await page.getByLabel('Attendance, Fay').waitFor()
    await lookAt(page, 'edit-added')
    await scrollAndPress(page.getByText('Correct the wording'))
    await page.getByLabel('Vote 2, Wording').fill('The pipe is replaced for £430.')
    await lookAt(page, 'edit-wording')
    await scrollAndPress(page.getByText('Correct something else'))
    await page.getByLabel('A correction stays').fill('We met outside.')
    await lookAt(page, 'edit-end')
    await press(button(page, 'Save'))
    await page.getByText(/Present:.*Fay/).waitFor()
    assert.match(await page.locator('main').innerText(), /£430.*Wording corrected by Ada.*We met outside/s)

    await page.goto(`${address}/check`)
    await page.getByText('Changed to: The pipe is replaced for £430.').waitFor()
    await page.getByText('Changed to: Cleopatra').waitFor()
  },
)

test('Back brings no old text beside the version of another editor', { skip: noChromium }, async (t) => {
  const { meeting, vote } = await holdCommittee(t)
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await (await browser.newContext({ locale: 'en-GB', viewport: laptop })).newPage()
  const address = `${meeting.club.origin}${await vote.pathOf(meeting.ids.Ada)}/minutes.write`
  const asked = []
  page.on('dialog', (dialog) => {
    asked.push(dialog.type())
    void dialog.accept()
  })
  await page.goto(address)
  const seen = await page.locator('[name=seen]').inputValue()
  await press(page.getByLabel('Place'))
  await page.keyboard.type(' again')
  await press(link(page, 'Cancel'))
  await link(page, 'Edit').waitFor()
  await page.request.post(address, { form: { seen, place: 'the orchard' } })
  await page.goBack()
  await press(button(page, 'Save'))
  await link(page, 'Edit').waitFor()
  assert.match(await page.locator('main').innerText(), /the orchard/)
  assert.deepEqual(asked, ['confirm'])
})
