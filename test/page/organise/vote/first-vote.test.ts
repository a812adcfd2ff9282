import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { account, openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { addressOf, field, link, see, sendDraft, tick, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('the first vote of a club with a committee, and no mail server yet', { skip }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  await club.ok('PUT', '/association', { name: 'Sailors', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [ada, ben] = await club.addMembers([
    ...['Ada Holm', 'Ben Cole', 'Cy Lind'].map((name) => ({ name, email: addressOf(name) })),
    { name: 'Di Young', entitled: false, isVoteless: true },
  ])
  await club.ok('PUT', '/groups/1', { name: 'Committee', members: [ada, ben] })
  const browser = await launchChromium()
  after(() => browser.close())

  test('the page for signing in offers no e-mail', async (t) => {
    const page = await openPage(t, browser, club.plenum, '/organise', {
      viewport: smallPhone,
      mayComplain: /status of 401/,
    })
    await assertInSight(page.getByText('plenum organiser'))
    assert.equal(await button(page, 'E-mail me a link').count(), 0)
    await see(page, 'first-sign-in')
  })

  for (const viewport of [laptop, smallPhone])
    test(`it is sent in the club's words, after a failed test of mail, at ${viewport.width} pixels`, async (t) => {
      const smtp = await openMailServer(t)
      await club.ok('DELETE', '/mail')
      const page = await club.visit(t, browser, 'meetings', { viewport })
      // This includes what is folded away.
      const words = () => page.getByRole('main').textContent()
      const foreignWords = /board|(?<!\()bylaws/i
      await press(link(page, 'New…'))
      await press(link(page, 'Committee vote'))
      await write(field(page, 'What is proposed?'), 'Mend the jetty')
      await tick(page, 'In charge of the vote', 'Ada Holm')
      assert.doesNotMatch(await words(), foreignWords)
      assert.match(await words(), /All members \(3\)/)
      await press(button(page, 'Preview the invitation'))

      await scrollAndPress(button(page, 'Set up e-mail'))
      await write(field(page, 'Your e-mail address'), account.sender)
      await write(field(page, 'Password'), 'wrong')
      await write(page.getByLabel('Outgoing server'), `127.0.0.1:${smtp.settings.port}`)
      await scrollAndPress(button(page, 'Save and send a test to me'))
      await assertInSight(page.getByRole('alert').getByText(/refuses the user name or the password/))
      assert.equal(await page.locator('.main:visible').count(), 1)
      await see(page, `first-password-${viewport.width}`)
      await write(field(page, 'Password'), account.password)
      await scrollAndPress(button(page, 'Save and send a test to me'))
      await sendDraft(page, 'Send to 2 members')
      await page.getByText('0 of 2 have voted').waitFor()
      assert.doesNotMatch(await words(), foreignWords)
    })
})
