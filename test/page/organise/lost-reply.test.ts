import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../support/in-sight.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { field, link, tick, voteOn, write } from '../../support/organise-vote.ts'
import { scrollAndPress } from '../../support/preparing.ts'

/** Presses a button whose request reaches the server, while its reply is lost. */
async function pressInVain(page: Page, control: Locator, path: string): Promise<void> {
  await page.route(
    ({ pathname }) => pathname.endsWith(path),
    async (route) => {
      if (route.request().method() !== 'POST') return await route.continue()
      await route.fetch()
      await route.abort()
    },
  )
  await scrollAndPress(control)
  await assertInSight(page.getByText('The server cannot be reached. Try again in a moment.'))
  await page.unrouteAll()
}

suite('another try after a lost reply', { skip: noChromium }, async () => {
  // Links to this computer would ask for one more tick. No test opens this address.
  const { club, members, mails } = await openMailingClub(['-publicurl', 'http://vote.example.org'])
  await club.ok('PUT', '/board', { members })
  const browser = await launchChromium()
  after(() => browser.close())
  const options = { viewport: laptop, timezoneId: 'UTC', mayComplain: /status of 4|ERR_FAILED/ }

  test('adds one member', async (t) => {
    const page = await club.visit(t, browser, 'members', options)
    await press(button(page, 'Add a member'))
    await write(field(page, 'Name'), 'Flo Lind')
    await pressInVain(page, button(page, 'Save'), '/members')
    await press(button(page, 'Save'))
    await page.getByRole('button', { name: 'Flo Lind' }).first().waitFor()
    assert.equal((await club.db.sql`select from membership_member where fullname = 'Flo Lind'`).length, 1)
  })

  test('makes one vote, also minutes later', async (t) => {
    const page = await club.visit(t, browser, '', options)
    await press(link(page, 'New…'))
    await press(link(page, 'A board vote'))
    await page.locator('input:focus').waitFor()
    await page.keyboard.insertText('Repair the roof')
    await tick(page, 'In charge of the vote', 'Ada')
    await pressInVain(page, button(page, 'Preview the invitation'), '/meetings')
    await page.clock.setFixedTime(Date.now() + 120_000)
    await press(button(page, 'Preview the invitation'))
    const vote = await voteOn(club, page)
    assert.deepEqual(
      (await club.ok('GET', '/meetings')).map(({ id }) => id),
      [vote.id],
    )
  })

  test('mails one invitation, and the next press another', async (t) => {
    const meeting = await club.schedule(members[0])
    const page = await club.visit(t, browser, `meeting/${meeting}/invitations`, options)
    await scrollAndPress(page.getByText('Bo', { exact: true }))
    const send = button(page, 'Send the link')
    const pressSend = () => Promise.all([page.waitForResponse(/\/mails\?/), scrollAndPress(send)])
    await pressInVain(page, send, '/mails')
    assert.match(await mails(), /^bo@/)
    await pressSend()
    assert.equal(await mails(), '')
    await pressSend()
    assert.match(await mails(), /^bo@/)
  })

  test('is a new act once something else has changed, such as the link', async (t) => {
    const meeting = await club.schedule(members[0])
    const page = await club.visit(t, browser, `meeting/${meeting}/invitations`, options)
    await scrollAndPress(page.getByText('Bo', { exact: true }))
    const send = button(page, 'Send the link')
    await pressInVain(page, send, '/mails')
    assert.match(await mails(), /^bo@/)
    await scrollAndPress(button(page, 'Replace the link'))
    await press(page.getByLabel('Also in their other meetings and votes'))
    await press(button(page.getByRole('dialog'), 'Replace the link'))
    await assertInSight(page.getByText('The old link no longer works.'))
    await mails()
    await Promise.all([page.waitForResponse(/\/mails\?/), scrollAndPress(send)])
    assert.match(await mails(), /^bo@/)
  })
})
