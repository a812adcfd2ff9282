import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { makeElection } from '../../support/election.ts'
import { button, press, smallPhone } from '../../support/in-sight.ts'
import { motion } from '../../support/long-vote.ts'
import { assertAtTop, reach } from '../../support/vote-page.ts'

test('a new tab says what became of the ballot of a discarded page', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t)
  const [ada, ben] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }])
  const { vote } = await makeElection(club, { chair: ada, questions: [motion('Buy a boat?')] })
  const browser = await launchChromium()
  t.after(() => browser.close())
  const phone = await browser.newContext({ locale: 'en-GB', viewport: smallPhone, reducedMotion: 'reduce' })
  const address = `${club.origin}${await vote.pathOf(ben)}/vote`
  let page: Page = await phone.newPage()

  async function discard(): Promise<void> {
    await page.close()
    page = await phone.newPage()
    await page.goto(address)
  }
  async function send(): Promise<void> {
    await reach(page.getByRole('radio', { name: 'No' }))
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
  }
  /** Changes the vote, and discards the page before it has an answer. */
  async function changeUnanswered({ isStored }: { isStored: boolean }): Promise<void> {
    await page.route('**/vote.{ballot,json}', (route) => route.abort())
    await reach(button(page, /Change|again/))
    const [request] = await Promise.all([
      page.waitForEvent('requestfailed', (one) => one.method() === 'POST'),
      send(),
    ])
    if (isStored) assert.equal((await vote.as(ben, 'ballot', request.postDataJSON())).status, 200)
    await discard()
  }
  async function assertConfirmed(): Promise<void> {
    await page.getByText('Your tracking code', { exact: true }).waitFor()
    assert.equal(await page.getByText(/has not reached|does not count/).count(), 0)
  }

  await t.test('one that was being encrypted has not arrived', async () => {
    await page.route('**/secret-*.js*', () => undefined)
    await page.goto(address, { waitUntil: 'commit' })
    await send()
    await page.getByText('Keep this page open').waitFor()
    await discard()
    await assertAtTop(
      page,
      'ballot-unarrived',
      page.getByText('has not reached the server. Please vote again.'),
    )
    await send()
    await assertConfirmed()
  })

  await t.test('a change that was lost leaves the earlier ballot', async () => {
    await changeUnanswered({ isStored: false })
    await assertAtTop(page, 'change-unarrived', page.getByText('Your earlier ballot still counts.'))
  })

  await t.test('a change that was stored raises no alarm', async () => {
    await changeUnanswered({ isStored: true })
    await assertConfirmed()
  })
})
