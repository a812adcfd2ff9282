import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { holdCommittee } from '../../../support/committee.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { link } from '../../../support/organise-vote.ts'
import { lookAt } from '../../../support/preparing.ts'

test(
  'a name is mended in four clicks, and too few present are asked about',
  { skip: noChromium },
  async (t) => {
    const { meeting, vote } = await holdCommittee(t)
    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await (await browser.newContext({ locale: 'en-GB', viewport: laptop })).newPage()
    const address = meeting.club.origin + (await vote.pathOf(meeting.ids.Ada))
    await page.goto(`${address}/minutes?form=short`)

    await press(link(page, 'Edit'))
    await lookAt(page, 'edit-form')
    await press(page.getByText('Correct a name'))
    await press(page.getByLabel('Name, Cleo'))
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

    await page.goto(`${address}/check`)
    await page.getByText('Changed to: Cleopatra').waitFor()
  },
)
