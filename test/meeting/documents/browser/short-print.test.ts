import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { test } from 'node:test'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { holdClubEvening } from '../../../support/club-evening.ts'
import { holdCommittee } from '../../../support/committee.ts'
import { startSigning } from '../../../support/decided-meeting.ts'
import { fetch } from '../../../support/fetch.ts'
import { assertInSight, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { noPdfText, sheetsOf } from '../../../support/sheets.ts'
import { noWriter, printInWriter } from '../../../support/writer.ts'

const skip = noChromium || noPdfText || noWriter

/** The sheets of a document, as the browser prints its page and as a word processor prints its file. */
async function printBothWays(browser, name: string, address: string, locale = 'en-GB'): Promise<string[][]> {
  const page = await (await browser.newContext({ locale })).newPage()
  await page.goto(address)
  const file = await fetch(address.replace('?', '.docx?'), { headers: { 'accept-language': locale } })
  const pdfs = [
    await page.pdf({ format: 'A4', displayHeaderFooter: true }),
    ...(await printInWriter(new Uint8Array(await file.arrayBuffer()))),
  ]
  if (process.env['PLENUM_PICTURES'])
    for (const [n, pdf] of pdfs.entries()) await writeFile(`test/screens/${name}-${n}.pdf`, pdf)
  return pdfs.map(sheetsOf)
}

test('a committee’s minutes fit one sheet, and lead to the full version', { skip }, async (t) => {
  const { meeting, vote } = await holdCommittee(t)
  const browser = await launchChromium()
  t.after(() => browser.close())
  const address = `${meeting.club.origin}${await vote.pathOf(meeting.ids.Ada)}/minutes?form=short`
  const page = await (await browser.newContext({ locale: 'en-GB' })).newPage()
  await page.goto(address)
  await assertAccessible(page, 'short minutes')
  for (const [size, viewport] of Object.entries({ laptop, smallPhone })) {
    await page.setViewportSize(viewport)
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), viewport.width)
    await picture(page, `short-minutes-${size}`)
  }
  await picture(page, 'short-minutes-whole', true)
  for (const locale of ['en-GB', 'de'])
    for (const sheets of await printBothWays(browser, `committee-${locale}`, address, locale))
      assert.equal(sheets.length, 1, sheets.join('\n\n'))

  await page.locator('.add').scrollIntoViewIfNeeded()
  await page.getByRole('textbox').fill('Cleo came late')
  await press(page.getByRole('button', { name: 'Add a correction' }))
  await assertInSight(page.locator('p', { hasText: 'Cleo came late' }))
  await page.evaluate('scrollTo(0, 0)')
  await press(page.getByText('More', { exact: true }))
  await press(page.getByRole('link', { name: 'Full version' }))
  await page.getByRole('heading', { name: 'Rules in force' }).waitFor()
})

test(
  'each sheet names the meeting, nobody signs an empty one, and an extract has one',
  { skip },
  async (t) => {
    const server = await startSigning(t)
    const { path, meeting } = await holdClubEvening(server)
    const browser = await launchChromium()
    t.after(() => browser.close())
    const print = (name: string, document: string) =>
      printBothWays(browser, name, server.plenum.url(`${path}/${document}`))
    for (const sheets of await print('evening', 'minutes?form=short')) {
      assert.ok(sheets.length <= 3, sheets.join('\n\n'))
      for (const sheet of sheets) assert.match(sheet, /Riverside Rowing Club, General assembly.*Check code/)
      assert.match(
        sheets.find((sheet) => sheet.includes(`${meeting.name(0)}, chair`)) ?? '',
        /Elected|Any other business/,
      )
      assert.doesNotMatch(sheets.join(), /\/meeting\//)
    }
    for (const sheets of await print('extract', 'minutes.extract?item=9')) {
      assert.equal(sheets.length, 1)
      assert.match(sheets[0], /Elected: Fay Gill, who accepted.*, chair/)
    }
  },
)
