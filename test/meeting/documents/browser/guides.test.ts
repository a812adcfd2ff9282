import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { languages } from '../../../../src/texts/languages.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage, screens } from '../../../support/browser.ts'
import { button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { read } from '../../../support/manual.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip =
  noChromium ||
  (currentRuntime() !== 'node' && 'the pages are the same on both runtimes') ||
  (spawnSync('pdftotext', ['-v']).error !== undefined &&
    'there is no pdftotext (package poppler-utils of Debian)')

const textsOf = (language: string, name: string) => JSON.parse(read(`src/texts/${language}/${name}.json`))

async function openTab(page: Page, name: string): Promise<Page> {
  const link = page.getByRole('link', { name })
  const [tab] = await Promise.all([page.context().waitForEvent('page'), scrollAndPress(link)])
  await button(tab, 'Print').waitFor()
  return tab
}

suite('the guides to print', { skip }, async () => {
  const club = await openAssociation({ after })
  const [ada] = await club.addMembers([{ name: 'Ada Müller' }])
  const id = await club.schedule(ada)
  const key = (await club.keys(id)).get(ada)
  const browser = await launchChromium()
  after(() => browser.close())

  test('each is one sheet of A4 or Letter in every language, with all its lines and the names of the buttons', async (t) => {
    const page = await openPage(t, browser, club.plenum, `/meeting/${id}/chair-guide`, {
      colorScheme: 'dark',
    })
    for (const language of languages)
      for (const [reader, name] of [
        ['chair', textsOf(language, 'desk')['do.start']],
        ['member', textsOf(language, 'member')['floor.raise']],
      ]) {
        await page.goto(club.plenum.url(`/meeting/${id}/${reader}-guide?language=${language}`))
        assert.ok((await page.locator('b').allInnerTexts()).includes(name), name)
        const lines = Object.keys(textsOf(language, 'guide')).filter((one) => one.startsWith(`${reader}.`))
        assert.equal(await page.locator('h2, li').count(), lines.length)
        for (const format of ['Letter', 'A4']) {
          const input = await page.pdf({ format })
          const printed = execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' })
          assert.equal(printed.split('\f').length - 1, 1, `${reader}, ${language}, ${format}`)
          assert.doesNotMatch(printed, /[{}]|undefined|Svenska/)
          if (process.env['PLENUM_PICTURES'])
            await writeFile(`${screens}/guide-${reader}-${language}.pdf`, input)
        }
      }
  })

  test('the desk leads to both, at addresses without the chair’s key', async (t) => {
    const desk = await openPage(t, browser, club.plenum, `/meeting/${id}/${key}`, { viewport: laptop })
    const chairs = await openTab(desk, 'Guide for the chair')
    assert.equal(chairs.url(), club.plenum.url(`/meeting/${id}/chair-guide`))
    await lookAt(chairs, 'guide-chair')
    await lookAt(desk, 'guide-from-checklist')
    await press(button(desk, 'More'))
    await press(desk.getByText('Rules, people and documents'))
    const members = await openTab(desk, 'Guide for members')
    assert.equal(await members.title(), 'How to take part')
    await lookAt(desk, 'guide-from-more')
  })

  test('a member’s link leads to theirs, in the language of the browser or another', async (t) => {
    const options = { viewport: smallPhone, locale: 'de' }
    const page = await openPage(t, browser, club.plenum, `/join/${id}/${key}`, options)
    await scrollAndPress(page.getByRole('link', { name: 'Kurzanleitung zur Teilnahme' }))
    await button(page, 'Drucken').waitFor()
    await lookAt(page, 'guide-member')
    await press(page.getByRole('link', { name: 'Svenska' }))
    await page.getByRole('heading', { name: 'Så deltar du' }).waitFor()
  })
})
