import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { ask } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { makeElection } from '../../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { election } from '../../../support/long-vote.ts'
import { link, openTab } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress, typeIn } from '../../../support/preparing.ts'
import { secretMotion, secretRules } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const noReader =
  spawnSync('pdftotext', ['-h']).error && 'there is no pdftotext (package poppler-utils of Debian)'

/** The text of each sheet, printed with the browser's own headers and footers, as is its default. */
async function sheetsOf(page: Page): Promise<string[]> {
  const input = await page.pdf({ format: 'A4', displayHeaderFooter: true })
  return String(execFileSync('pdftotext', ['-', '-'], { input }))
    .split('\f')
    .slice(0, -1)
}

suite('secret votes for members without a device', { skip }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', {
    name: 'Riverside Allotment Society',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
  })
  const [ada, hal, ...others] = await club.addMembers([
    { name: 'Ada Berg', email: 'ada@example.org' },
    { name: 'Hal Orr', number: '41', street: '3 Sample Lane', postcode: 'ZZ1 6AB', town: 'Exampleton' },
    { name: 'Ida Penn', number: '42' },
    ...['Kit', 'Lou', 'Max', 'Ned'].map((name) => ({ name, email: `${name}@example.org` })),
  ])
  const browser = await launchChromium()
  after(() => browser.close())

  test(
    'a postal letter and its ballot paper take a sheet each, and all papers are alike',
    { skip: noReader },
    async (t) => {
      const questions = [
        election('Chair', ['Cy Frost', 'Di Holm']),
        election('Secretary', ['Bo Dahl', 'Flo Nye']),
        election('Site manager', ['Ed Lund', 'Gus Moor', 'Jo Quist'], 'schulze'),
      ]
      const meeting = { title: 'Chair, Secretary, Site manager' }
      const { vote } = await makeElection(club, { chair: ada, questions, meeting, terms: { byPost: true } })
      const page = await club.visit(t, browser, `vote/${vote.id}/invitations`, { viewport: laptop })
      await page.getByLabel('For whom').selectOption('unmailed')
      const letters = await openTab(link(page, 'Print letters'))
      const address = letters.getByLabel('Postal address of the association')
      await typeIn(address, 'x'.repeat(201))
      await press(button(letters, 'Save and show the letters'))
      await assertInSight(letters.getByText('The address was not saved.'))
      await typeIn(address, 'c/o The Tellers, 1 Sample Road, Exampleton ZZ1 6AB')
      await lookAt(letters, 'postal-address')
      await press(button(letters, 'Save and show the letters'))
      await assertInSight(
        letters.getByText('Print on one side only'),
        letters.getByText('small unmarked envelope'),
      )
      await picture(letters, 'postal-letters')
      const [letter, paper, , otherPaper, ...more] = await sheetsOf(letters)
      assert.match(letter, /1 Sample Road.*Hal Orr, No\. 41.*Signature/s)
      assert.match(paper, /^Riverside Allotment Society\s+Ballot paper.*Jo Quist.*Version \w{6}\s*$/s)
      assert.deepEqual([otherPaper, more], [paper, []])
      await club.db.sql`update plenum.association set language = 'de'`
      await letters.reload()
      await club.db.sql`update plenum.association set language = 'en'`
      assert.equal((await sheetsOf(letters)).length, 4)

      await scrollAndPress(link(page, 'Settings'))
      await page.reload()
      assert.match(await page.getByLabel('Postal address').inputValue(), /^c\/o The Tellers/)
      await lookAt(page, 'postal-settings')
      await typeIn(page.getByLabel('Postal address'), '2 Sample Road')
      await scrollAndPress(button(page, 'Save').first())
      await button(page, 'Saved').waitFor()
      assert.equal((await club.ok('GET', '/association')).postalAddress, '2 Sample Road')
    },
  )

  test('the settings keep an address that was changed meanwhile, or ask', async (t) => {
    const page = await club.visit(t, browser, 'settings', { viewport: laptop })
    await typeIn(page.getByLabel('Postal address'), '4 Sample Road')
    await club.ok('PUT', '/postal-address', { postalAddress: '5 Other Road' })
    await club.ok('PUT', '/own-address', { email: 'olga@example.org' })
    await scrollAndPress(button(page, 'Save').first())
    assert.equal(await page.getByRole('dialog').getByRole('textbox').inputValue(), '5 Other Road')
    await press(button(page, 'Replace it'))
    await button(page, 'Saved').waitFor()
    const { postalAddress, organiser } = await club.ok('GET', '/association')
    assert.deepEqual([postalAddress, organiser.email], ['4 Sample Road', 'olga@example.org'])
  })

  test('a letter with ten items takes one sheet', { skip: noReader }, async (t) => {
    const id = await club.schedule(ada, { place: 'The hut' })
    const desk = await club.join(id, ada)
    for (let n = 1; n <= 10; n++) {
      const item = { type: 'item', kind: 'motion', title: `Plot ${n}`, text: 'That it be let.' }
      assert.equal(await ask(desk, item), 'done')
    }
    const page = await club.visit(t, browser, '')
    await page.goto(`${club.origin}/organise/api/meetings/${id}/invitations/print?form=letters&member=${hal}`)
    await picture(page, 'letter-ten-items', true)
    assert.equal((await sheetsOf(page)).length, 1)
  })

  test('the settings ask before an unsaved postal address is left', async (t) => {
    const page = await club.visit(t, browser, 'settings', { viewport: laptop })
    await typeIn(page.getByLabel('Postal address'), '3 Sample Road')
    await lookAt(page, 'postal-settings-unsaved')
    const asked = []
    page.once('dialog', (dialog) => {
      asked.push(dialog.message())
      void dialog.dismiss()
    })
    await scrollAndPress(page.locator('a.button[href="#activity"]'))
    assert.match(asked.join(), /not saved/)
    assert.equal(await page.getByLabel('Postal address').inputValue(), '3 Sample Road')
  })

  test(
    'a chair prints the ballot papers of a meeting, and their key is on none',
    { skip: noReader },
    async (t) => {
      const id = await club.schedule(ada)
      const desk = await club.join(id, ada)
      const checkIns = [hal, ...others].map((user) => ({ type: 'checkin', user, way: 'paper' }))
      for (const command of [
        { type: 'rules', rules: secretRules },
        { type: 'open' },
        ...checkIns,
        { ...secretMotion, mode: 'hidden', manner: 'paper' },
      ])
        assert.equal(await ask(desk, command), 'done')
      const key = (await club.keys(id)).get(ada)
      const page = await openPage(t, browser, club.plenum, `/meeting/${id}/${key}`, { viewport: laptop })
      await link(page, 'Print ballot papers').waitFor()
      await picture(page, 'postal-desk')
      const papers = await openTab(link(page, 'Print ballot papers'))
      await button(papers, 'Print').waitFor()
      await picture(papers, 'postal-hall-papers')
      const sheets = await sheetsOf(papers)
      assert.deepEqual(
        sheets.map((sheet) => sheet.match(/Mark one answer/g)?.length),
        [6, 2],
      )
      assert.doesNotMatch(sheets.join(), /meeting\//)
      await papers.evaluate('print = () => (window.printedAt = location.href)')
      await press(button(papers, 'Print'))
      assert.match(await papers.evaluate('printedAt'), /\/handle-[\w-]+\/ballot-papers/)
    },
  )

  test('a visit by a typed or scanned code ends with Done, and Back shows nothing of it', async (t) => {
    const { vote } = await makeElection(club, { chair: ada })
    const { text } = await club.call('GET', `/meetings/${vote.id}/invitations/print?member=${hal}`)
    const [code = ''] = /(?<=class="code">)[\w-]+/.exec(text) ?? []
    const page = await openPage(t, browser, club.plenum, '/join', {
      viewport: smallPhone,
      mayComplain: /status of 403/,
    })
    const field = page.locator('#code')
    const typeCode = async (): Promise<void> => {
      await typeIn(field, code)
      await press(page.locator('form:has(#code) button'))
    }
    const endAndGoBack = async (label: string): Promise<void> => {
      await scrollAndPress(button(page, label))
      await field.waitFor()
      await page.goBack({ waitUntil: 'commit' }).catch(() => null)
      await page.getByRole('heading', { name: 'Open your own link' }).waitFor()
      await press(link(page, 'I have a code on paper'))
      assert.equal(await field.inputValue(), '')
    }
    await typeCode()
    await press(page.getByRole('radio', { name: 'Yes' }))
    await picture(page, 'postal-visit-form', true)
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
    await page.getByText('Your vote is stored').waitFor()
    await page.reload()
    await assertInSight(page.locator('button.main', { hasText: 'Done' }), button(page, 'Vote again'))
    await picture(page, 'postal-visit-360')
    await assertAccessible(page, 'the end of a visit')
    await page.setViewportSize(laptop)
    await picture(page, 'postal-visit-1280')
    await endAndGoBack('Done')
    // Only the random id of the typing stays, so that no other tab can claim it.
    assert.match(
      await page.evaluate('Object.entries(localStorage).filter(([key]) => !/vault$/.test(key)).join()'),
      /^plenum:\w+:plenum:typing,"[\da-f-]{36}"$/,
    )

    await page.goto(club.plenum.url((await vote.pathOf(hal)).replace('meeting', 'join')))
    await press(button(page, 'Vote again'))
    await press(page.getByRole('radio', { name: 'No' }))
    await endAndGoBack('Leave without sending')
    await page.goto(club.plenum.url((await vote.pathOf(ada)).replace('meeting', 'join')))
    await page.getByRole('radio', { name: 'Yes' }).waitFor()
    assert.equal(await button(page, 'Leave without sending').count(), 0)
  })
})
