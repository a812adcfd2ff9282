import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { oldestBrowsers } from '../../../../../build/browsers.js'
import { prepareMeeting } from '../../../../support/advance.ts'
import { openAssociation } from '../../../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../../support/browser.ts'
import { harmlessInStyles, newInStyle } from '../../../../support/compat.ts'
import { decide, holdMeeting, homeOf } from '../../../../support/decisions.ts'
import { assertInSight, button, press, smallPhone } from '../../../../support/in-sight.ts'
import { election, makeLongVote, motion } from '../../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../../support/mail-server.ts'
import { lookAt, scrollAndPress } from '../../../../support/preparing.ts'

suite('the association’s memory', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  const [smtp, browser] = [await openMailServer({ after }), await launchChromium()]
  after(() => browser.close())
  await club.ok('PUT', '/association', { name: 'History Society', language: 'en', zone: 'Europe/London' })
  const [ada, bo] = await club.addMembers([
    { name: 'Ada Müller' },
    { name: 'Bo Ek', email: 'bo@example.org' },
  ])
  const held = await holdMeeting(club, ada, { title: 'Autumn meeting' }, true)
  const questions = [motion('Sell the projector'), election('Treasurer', ['Cy Dahl', 'Di Eze'])]
  await decide(club, { chair: ada, questions }, [
    [ada, 1, [1, 0]],
    [bo, 0, [1, 0]],
  ])
  await makeLongVote(club, { chair: ada, meeting: { title: 'Repair the roof for £1,450' } })
  const coming = await prepareMeeting(club, {
    chair: ada,
    rules: { motionDays: 14 },
    meeting: { place: 'Village hall' },
  })
  await club.ok('POST', `/meetings/${coming.id}/papers?name=Accounts.pdf`, Buffer.from('%PDF-1.4\n%%EOF\n'))
  await club.call('GET', `/meetings/${coming.id}/invitations/print`)
  await club.ok('PUT', '/mail', smtp.settings)
  const open = (t, path: string, more = {}) =>
    openPage(t, browser, club.plenum, path, { viewport: smallPhone, ...more })
  const see = async (page, name: string) => {
    await lookAt(page, `member-home-${name}`)
    await page.setViewportSize(smallPhone)
  }

  test('a member gets from the front page to a decision and its minutes', async (t) => {
    const page = await open(t, '/')
    await see(page, 'front')
    await page.getByRole('textbox').fill('bo@example.org')
    await press(page.getByRole('button'))
    await page.goto(/http\S+\/join\?list=\S+/.exec((await smtp.has(1))[0].text)![0])
    await assertInSight(button(page, 'Read and vote'))
    await see(page, 'top')
    for (const found of newInStyle((await page.locator('style').textContent())!, oldestBrowsers))
      assert.ok(
        harmlessInStyles.some((pattern) => pattern.test(found)),
        found,
      )
    await page.getByRole('searchbox').fill('fee')
    await scrollAndPress(button(page, 'Search'))
    await page.waitForURL(/search=fee/)
    await assertInSight(page.getByText('Adults pay twenty pounds'))
    await see(page, 'search')
    await scrollAndPress(page.getByRole('link', { name: 'Minutes' }))
    await page.waitForURL(/\/minutes\?form=short$/)
    await page.getByRole('heading', { name: 'Autumn meeting' }).waitFor()
  })

  test('the home leads to all that a member can do before a meeting', async (t) => {
    const page = await open(t, await homeOf(club, bo))
    const home = page.url()
    await scrollAndPress(button(page, 'Agenda and papers'))
    await assertInSight(page.getByRole('link', { name: 'Accounts.pdf' }))
    await page.goto(home)
    await scrollAndPress(button(page, 'Submit a motion'))
    await assertInSight(page.getByLabel('Title'))
    await page.goto(home)
    await scrollAndPress(button(page, 'Appoint a proxy'))
    await assertInSight(page.getByRole('searchbox'))
    await page.goto(home)
    await scrollAndPress(button(page, 'Vote in advance'))
    await page.getByText('The roof is mended').first().waitFor()
  })

  test('the home fits a phone in each language, without scripts', async (t) => {
    for (const locale of ['en', 'de', 'fr', 'es', 'sv']) {
      const page = await open(t, await homeOf(club, bo), {
        locale,
        javaScriptEnabled: false,
        viewport: { width: 360, height: 1300 },
      })
      assert.equal(await page.locator('html').getAttribute('lang'), locale)
      assert.equal(await page.evaluate('document.scrollingElement.scrollWidth'), 360)
      await picture(page, `member-home-in-${locale}`)
    }
  })

  test('an organiser searches the decisions, downloads them and shares minutes', async (t) => {
    const page = await club.visit(t, browser, 'decisions')
    await page.getByRole('heading', { name: 'Autumn meeting' }).waitFor()
    await lookAt(page, 'decisions')
    await page.getByRole('searchbox').fill('fee')
    await page.getByText('Sell the projector').waitFor({ state: 'detached' })
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      press(page.getByRole('link', { name: 'Download as CSV' })),
    ])
    assert.equal(file.suggestedFilename(), 'decisions.csv')
    await press(button(page, 'Share with all members'))
    await press(button(page.locator('dialog'), 'Share with all members'))
    await assertInSight(button(page, 'Stop sharing'))
  })

  test('somebody who was absent finds the minutes by their invitation, and at the meeting’s own address', async (t) => {
    const page = await open(t, `/join/${held.id}/${(await club.keys(held.id)).get(bo)}`)
    await see(page, 'old-link')
    await press(button(page, 'Read the minutes'))
    await page.getByText('Adults pay twenty pounds').first().waitFor()
    await page.goto(page.url().replace(/\/minutes\?form=short$/, ''))
    await assertInSight(page.getByRole('link', { name: 'Read the minutes' }))
    await see(page, 'gone')
    await press(page.getByRole('link', { name: 'Read the minutes' }))
    await page.getByText('Adults pay twenty pounds').first().waitFor()
  })
})
