import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../../support/browser.ts'
import { withHandle } from '../../../../support/copied-addresses.ts'
import { assertInSight, button, press, smallPhone } from '../../../../support/in-sight.ts'
import { makeLongVote } from '../../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../../support/mail-server.ts'
import { lookAt, scrollAndPress } from '../../../../support/preparing.ts'

test(
  'a member who has lost the e-mail gets to their vote, by way of their list',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation({ after }, [], trustingMail)
    const [smtp, browser] = [await openMailServer(t), await launchChromium()]
    after(() => browser.close())
    await club.ok('PUT', '/association', {
      name: 'Riverside Rowing Club',
      language: 'en',
      zone: 'Europe/London',
    })
    const [ada] = await club.addMembers([{ name: 'Ada Müller', email: 'ada@example.org' }])
    const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'A new boat' } })
    await makeLongVote(club, { chair: ada, phase: 'waiting', meeting: { title: 'Election of the council' } })
    await club.ok('PUT', '/mail', smtp.settings)
    const page = await openPage(t, browser, club.plenum, '/join', { viewport: smallPhone })
    const see = async (name) => {
      await lookAt(page, `lost-link-${name}`)
      await page.setViewportSize(smallPhone)
    }
    await see('1-code')
    await press(page.getByRole('link', { name: 'Get your link again by e-mail' }))
    await page.getByLabel('The e-mail address').fill('ada@example.org')
    await see('2-address')
    await press(button(page, 'Send me my links'))
    await assertInSight(page.getByRole('heading', { name: 'Check your inbox' }))
    const [{ text, link }] = await smtp.has(1)
    await page.goto(link)
    await assertInSight(page.getByRole('heading', { name: 'Buy a boat?' }))
    await see('3-link')
    await page.goto(/http\S+\/join\?list=\S+/.exec(text)![0])
    await assertInSight(page.getByRole('heading', { name: 'For you to do' }))
    await see('4-list')
    await press(button(page, 'Read and vote'))
    await page.getByText('Buy a boat?').first().waitFor()
    assert.equal(new URL(page.url()).pathname, withHandle(`${await vote.pathOf(ada)}/vote`))
    await vote.cast(ada, 0)
    await page.reload()
    await scrollAndPress(page.getByRole('link', { name: 'Your member page' }))
    await page.waitForURL(/\/join\?list=handle-/)
    await page.getByText('A new boat').first().waitFor()

    await page.context().clearCookies()
    await page.goto(`${club.origin}${await vote.pathOf(ada)}/vote`)
    await scrollAndPress(page.getByRole('link', { name: 'Your member page' }))
    await assertInSight(button(page, 'E-mail me the link'))
    await see('5-ask')
  },
)
