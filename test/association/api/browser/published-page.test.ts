import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { decide } from '../../../support/decisions.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { election, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { link, openTab, see } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'

suite('pages that need no key', { skip: noChromium }, async () => {
  const { club, members, mails } = await openMailingClub()
  const [ada, bo, cy] = members
  const browser = await launchChromium()
  after(() => browser.close())

  test('an organiser previews a result, publishes it and withdraws it', async (t) => {
    const questions = [election('Commodore', ['Pia Berg', 'Quin Dahl']), motion('Buy a boat?')]
    const { id } = await decide(club, { chair: ada, questions }, [
      [ada, [0, 1], 0],
      [bo, [0, 1], 0],
      [cy, [1, 0], 1],
    ])
    const page = await club.visit(t, browser, `vote/${id}`, { viewport: laptop })
    await press(link(page, 'Public result'))
    await assertInSight(page.getByText('Quin Dahl ✓'))
    await see(page, 'publish')
    await press(button(page, 'Publish'))
    await assertInSight(page.getByText(`/result/${id}`))
    const visitor = await openPage(t, browser, club.plenum, `/result/${id}`, { viewport: smallPhone })
    await assertInSight(visitor.getByText('Quin Dahl ✓'), visitor.getByText('3 of 5 voted'))
    await see(visitor, 'published')
    await page.keyboard.press('End')
    await press(button(page, 'Withdraw it'))
    await button(page, 'Publish').waitFor()
    assert.equal((await club.request('GET', `/result/${id}`, {})).status, 404)
  })

  test('a ranked count is previewed with its stages, and 30 names fit a phone without a script', async (t) => {
    const names = Array.from({ length: 30 }, (_, n) => `Maximiliane Oberhuber-Lindqvist ${n + 1}`)
    const ballot = (...order: number[]): number[] => names.map((_, n) => order.indexOf(n) + 1)
    const { id } = await decide(club, { chair: ada, questions: [election('Council', names, 'meek', 2)] }, [
      [ada, ballot(4, 9)],
      [bo, ballot(4, 9)],
      [cy, ballot(4, 2)],
    ])
    const page = await club.visit(t, browser, `vote/${id}`, { viewport: laptop })
    await press(link(page, 'Public result'))
    await assertInSight(page.getByText(`2. ${names[9]} ✓`))
    await see(page, 'publish-ranked')
    const previewed = await page.locator('.published').textContent()
    await press(button(page, 'Publish'))
    await button(page, 'Withdraw it').waitFor()
    const visitor = await openPage(t, browser, club.plenum, `/result/${id}`, { viewport: smallPhone })
    const published = await visitor.locator('.published').textContent()
    assert.equal(published.replace(/\s/g, ''), previewed.replace(/\s/g, ''))
    await scrollAndPress(visitor.getByText('The stages of the count'))
    await visitor.getByRole('columnheader', { name: 'Stage 1', exact: true }).waitFor()
    assert.equal(await visitor.evaluate('document.documentElement.scrollWidth'), smallPhone.width)
    assert.equal(await visitor.locator('script').count(), 0)
    await see(visitor, 'published-ranked')
  })

  test('Home prints the letters that are missing, and its entry leads to the help', async (t) => {
    await club.addMembers([{ name: 'Postal Pat' }])
    const { id } = await makeLongVote(club, { chair: ada })
    await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
    await mails()
    const page = await club.visit(t, browser, 'home', { viewport: laptop })
    const entry = page.getByRole('listitem').filter({ hasText: 'One member needs a letter' })
    await entry.waitFor()
    await see(page, 'letters-due')
    const help = await openTab(link(entry, 'Help'))
    await assertInSight(help.getByRole('heading', { name: 'Invite on paper' }))
    await see(help, 'help')
    const letters = await openTab(link(entry, 'Print letters'))
    await press(link(letters, 'Go on without an address'))
    await letters.getByText('Postal Pat').first().waitFor()
  })

  test('a ballot says that the help is in English, and tells it no key', async (t) => {
    const vote = await makeLongVote(club, { chair: ada })
    const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(bo)}/vote`, { locale: 'de' })
    const help = await openTab(link(page, 'Hilfe (Englisch)'))
    await help.getByRole('heading', { level: 1 }).waitFor()
    assert.equal(
      await help.evaluate('document.referrer + location.pathname + location.search'),
      '/help?page=member/voting-for-days',
    )
    await see(page, 'help-link')
  })
})
