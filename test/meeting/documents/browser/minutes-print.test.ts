import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { test } from 'node:test'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { holdClubEvening } from '../../../support/club-evening.ts'
import { startSigning } from '../../../support/decided-meeting.ts'
import { laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { noPdfText, sheetsOf } from '../../../support/sheets.ts'
import { currentRuntime } from '../../../support/server.ts'
import { signedAgain, verifyBoth } from '../../../support/verifiers.ts'

const skip =
  noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes') || noPdfText

test(
  'ten items and eight votes print on four numbered pages at most, with the decisions on the first',
  { skip },
  async (t) => {
    const server = await startSigning(t)
    const { meeting, path, read, file } = await holdClubEvening(server)
    const browser = await launchChromium()
    t.after(() => browser.close())
    const print = async (locale: string) => {
      const page = await (await browser.newContext({ locale, viewport: laptop })).newPage()
      await page.goto(server.plenum.url(`${path}/minutes`))
      // As a browser prints by default: with its own header and footer, which hold the address.
      const pdf = await page.pdf({ format: 'A4', displayHeaderFooter: true })
      await picture(page, `minutes-${locale}`)
      if (process.env['PLENUM_PICTURES']) await writeFile(`test/screens/minutes-${locale}.pdf`, pdf)
      return { page, sheets: sheetsOf(pdf) }
    }

    const { page, sheets } = await print('en-GB')
    const [first = ''] = sheets
    for (const said of [
      'Association Riverside Rowing Club Kind of meeting Annual general meeting Date',
      'Place The clubhouse, 4 Mill Lane',
      `Chair ${meeting.name(0)} Secretary ${meeting.name(2)}`,
      'Attendance at the opening 6 present, of 9 Quorum There is a quorum: it requires 5.',
      'Vote 5 Item 6 Is the motion adopted? (on the agenda: Annual fee) Resolved: From 1 January the annual fee is 110 euros',
      '7 Boathouse: Is the roof renewed? Rejected: 2 for, 3 against.',
      'Elected: Ann Berg, Bob Costa, and Cy Dahl.',
      'Elected: Fay Gill. The election was accepted by Fay Gill.',
    ])
      assert.ok(first.includes(said), `${said}\n${first}`)
    for (const [annex, printed] of [
      ['Annex 1', sheets],
      ['Anlage 1', (await print('de')).sheets],
    ] as const) {
      const before = printed.findIndex((sheet) => sheet.includes(annex))
      assert.ok(before > 0 && before <= 4, `${before} pages before ${annex}`)
      for (const [n, sheet] of printed.entries())
        assert.ok(sheet.includes(`${n + 1} / ${printed.length}`), sheet)
      assert.doesNotMatch(printed.join(), /\/meeting\/|pwd=/)
    }

    assert.deepEqual(
      [await page.locator('del').allInnerTexts(), await page.locator('ins').allInnerTexts()],
      [['120'], ['110']],
    )
    assert.match(
      await read('minutes.txt'),
      /As moved: .* 120 euros.*\[removed: 120\]\[added: 110\].*Vote 4.*As decided: .* 110 euros.*Vote 5/s,
    )
    await assertAccessible(page, 'minutes')
    await page.setViewportSize(smallPhone)
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), smallPhone.width)
    await picture(page, 'minutes-small', true)

    // The details are sealed like all other facts.
    assert.equal((await verifyBoth(file)).status, 0)
    assert.equal(
      (await verifyBoth(signedAgain(file, ({ facts }) => (facts.details.place = 'Pub')))).status,
      1,
    )

    await t.test('the secretary writes a report up, and makes an extract that a bank can check', async () => {
      const own = await (await browser.newContext({ locale: 'en-GB', viewport: smallPhone })).newPage()
      const look = async (name: string): Promise<void> => {
        await assertAccessible(own, name)
        for (const [size, viewport] of Object.entries({ laptop, smallPhone })) {
          await own.setViewportSize(viewport)
          assert.equal(await own.evaluate('document.documentElement.scrollWidth'), viewport.width)
          await picture(own, `minutes-${name}-${size}`)
        }
      }
      const reach = async (role: 'link' | 'button' | 'checkbox', name: string): Promise<void> => {
        const control = own.getByRole(role, { name }).first()
        await control.evaluate((one) => one.scrollIntoView({ block: 'center' }))
        await press(control)
      }
      await own.goto(server.plenum.url(`/meeting/${meeting.id}/${meeting.key(2)}/minutes`))
      await look('secretary')
      await reach('link', 'Edit')
      await own.getByLabel('Election of the auditor').fill('Both candidates\nintroduced themselves.')
      await look('write')
      await reach('button', 'Save')
      await own.getByText(`Version 2: reports written up by ${meeting.name(2)}`).waitFor()

      await press(own.getByText('More', { exact: true }))
      await reach('link', 'Extract, or print without names')
      await press(own.getByText('Dates of birth and residences'))
      const auditor = own.getByRole('group', { name: 'Election of the auditor: Fay Gill' })
      await auditor.getByLabel('Date of birth').fill('1980-02-29')
      await auditor.getByLabel('Residence').fill('Marlow')
      await look('elected')
      await reach('button', 'Save')
      await own.getByText('Saved.').waitFor()
      await reach('checkbox', 'With date of birth')
      await reach('checkbox', 'Annual fee')
      await reach('checkbox', 'Election of the auditor')
      await look('choose')
      await reach('button', 'Show the extract')
      await own.getByText('This extract agrees with the minutes.').waitFor()
      await look('extract')
      const pdf = await own.pdf({ format: 'A4', displayHeaderFooter: true })
      if (process.env['PLENUM_PICTURES']) await writeFile('test/screens/minutes-extract.pdf', pdf)
      const paper = sheetsOf(pdf).join(' ')
      assert.match(
        paper,
        /Extract from the minutes .*Both candidates introduced themselves.*29 February 1980 Marlow /,
      )
      assert.ok(!paper.includes(meeting.key(2)))
      const [download] = await Promise.all([own.waitForEvent('download'), reach('link', 'File for checking')])
      const saved = await readFile(await download.path(), 'utf8')
      assert.ok(!(await own.content()).includes(meeting.key(2)), 'a saved page would have the key')

      const check = async (text: string, code = ''): Promise<void> => {
        const buffer = Buffer.from(text)
        await own.getByRole('textbox').fill(code)
        await own
          .locator('[type=file]')
          .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer })
      }
      await own.goto(server.plenum.url(`/meeting/${meeting.id}/check`))
      await check(saved, /Code of this extract: (\S+)/.exec(paper)?.[1])
      await own.getByText('This is the extract with your code.').waitFor()
      await own.getByText('Elected: Fay Gill').waitFor()
      await look('extract-check')
      await check(saved, '0'.repeat(32))
      await own.getByText('your paper is another print, or it was altered').waitFor()
      await own.getByText('Elected: Fay Gill').waitFor()
      await own.getByText(/ask whether the key [\da-f-]{19}, which signed it/).waitFor()
      await look('extract-other-print')
      await check(saved.replaceAll('110 euros', '910 euros'))
      await own.getByText('This extract is not what the server signed.').waitFor()
      await check(await read('minutes.json'), file.facts.seals.at(-1).hash)
      await own.getByText('These are the minutes that belong to your check code').waitFor()
      await own.getByText('The check code proves decisions and counts, but not these texts.').waitFor()
    })
  },
)
