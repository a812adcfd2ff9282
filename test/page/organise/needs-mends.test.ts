// Two things under "Needs you" that an administrator settles on the page.
import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { button, laptop, press } from '../../support/in-sight.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { link, see } from '../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../support/preparing.ts'
import { until } from '../../support/until.ts'

suite('what an administrator settles', { skip: noChromium }, async () => {
  const { club, members, smtp, mails } = await openMailingClub()
  await club.schedule(members[0])
  const browser = await launchChromium()
  after(() => browser.close())

  test("an organiser's refused address is corrected, and gets the link", async (t) => {
    smtp.refusals.set('luo@example.org', 550)
    await club.ok('POST', '/organisers', { name: 'Lou', email: 'luo@example.org', mailsLink: true })
    await mails()
    const page = await club.visit(t, browser, 'home', { viewport: laptop })
    await scrollAndPress(link(page, 'Correct the address'))
    await scrollAndPress(button(page, 'Correct the address'))
    await page.getByRole('dialog').getByLabel('Their e-mail').fill('lou@example.org')
    await lookAt(page, 'organiser-refused')
    await press(button(page.getByRole('dialog'), 'Save'))
    await page.getByText('The link is on its way to Lou').waitFor()
    assert.match(await mails(), /^lou@example.org: .*\/organise#/m)
  })

  test("a backup with a vote's secrets is confirmed as deleted", async (t) => {
    await club.db.sql`
      insert into plenum.secret_period (vote_id, since, until) values (99, now() - interval '3 days', now() - interval '1 day')`
    await club.db
      .sql`insert into plenum.secret_backup values ('old.plenum', 'local', '/unmounted', now() - interval '2 days')`
    const page = await club.visit(t, browser, 'home', { viewport: laptop })
    await page.getByText('can show how members voted, and has not been deleted').waitFor()
    await see(page, 'backup-kept')
    await scrollAndPress(button(page, 'I have deleted it'))
    await until('it is confirmed', async () => (await club.ok('GET', '/upkeep')).undeletable === null)
  })
})
