import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { confirm } from '../../support/desk-page.ts'
import { openSignedIn } from '../../support/drafts.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { pressEach } from '../../support/secretary-pages.ts'

suite('the correction of an organiser’s address', { skip: noChromium }, async () => {
  const { club, smtp, mails } = await openMailingClub()
  const browser = await launchChromium()
  after(() => browser.close())

  async function save(page: Page): Promise<void> {
    await confirm(page, 'Save')
    // The button is disabled while it saves, and goes only afterwards.
    await page.getByRole('button', { name: 'Correct the address' }).waitFor({ state: 'detached' })
  }

  test('made on three pages mails one link, and signs nobody out', async (t) => {
    smtp.refusals.set('luo@example.org', 550)
    await club.ok('POST', '/organisers', { name: 'Lou', email: 'luo@example.org', mailsLink: true })
    await mails()
    const pages: Page[] = []
    for (const address of ['lou@example.org', 'lou@example.org', 'louise@example.org']) {
      const page = await openSignedIn(t, browser, club, '/organise#settings')
      await pressEach(page, 'Correct the address')
      await page.getByRole('dialog').getByRole('textbox').fill(address)
      pages.push(page)
    }
    const [first, same, other] = pages
    await save(first)
    const [link] = /http\S+organise#\S{30,}/.exec(await mails())
    await save(same)
    assert.equal(await mails(), '')
    const cookie = await club.signIn(link)
    await save(other)
    const { status } = await club.request('GET', '/organise/api/groups', { cookie, origin: club.origin })
    assert.equal(status, 200)
    const told = await mails()
    assert.match(told, /changed from “lou@example\.org” to “louise@example\.org”/)
    assert.doesNotMatch(told, /Your link for organisers|new link/)
  })
})
