import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, press, smallPhone } from '../../../support/in-sight.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { link, mailTo, see, sendDraft, write } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'

suite('what the organiser sees of mails that do not reach members', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  const smtp = await openMailServer({ after })
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [ada] = await club.addMembers([
    ...['Ada', 'Bo', 'Cy', 'Dan'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` })),
    { name: 'Zoë <b>Roth</b>' },
  ])
  await club.ok('PUT', '/mail', smtp.settings)
  const browser = await launchChromium()
  after(() => browser.close())

  test('a vote that could not open keeps its invitations, and is sent again', async (t) => {
    const nominationsUntil = `${inHours(20)}:00Z`
    const questions = [{ ...election('Chair'), nominees: [] }]
    const vote = await makeLongVote(club, {
      chair: ada,
      questions,
      plan: { nominationsUntil },
      phase: 'waiting',
    })
    await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
    await smtp.has(4)
    await vote.begin('draft')
    await vote.desk('plan', { ...(await vote.desk()).plan, nominationsUntil: `${inHours(40)}:00Z` })
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: smallPhone })
    await assertInSight(link(page, 'Invitations'))
    await page.getByText('This vote was sent, but could not open.').waitFor()
    await see(page, 'mail-unopened')
    await sendDraft(page, 'Send again')
    assert.match((await mailTo(smtp, 'Dan', /^Change/)).text, /the end of the nominations/)
  })

  test('the form keeps what another administrator has saved, and asks if both have changed a field', async (t) => {
    const page = await club.visit(t, browser, 'settings', { viewport: smallPhone })
    await scrollAndPress(page.getByText('More settings'))
    await write(page.getByLabel('Maximum e-mails per day'), '700')
    await club.ok('PUT', '/mail', { ...smtp.settings, perHour: 300_000, perDay: 800 })
    await scrollAndPress(button(page, 'Save and send a test to me'))
    assert.equal(await page.locator('dialog textarea').inputValue(), '800')
    await press(button(page, 'Replace it'))
    await page.getByText('The test was sent').waitFor()
    const { server } = await club.ok('GET', '/mail')
    assert.deepEqual([server.perHour, server.perDay], [300_000, 700])
    await club.ok('PUT', '/mail', smtp.settings)
  })

  test('a limit for the day is set, and its consequences are shown before and after sending', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, meeting: { until: inHours(72) }, phase: 'draft' })
    const page = await club.visit(t, browser, 'settings', { viewport: smallPhone })
    await scrollAndPress(page.getByText('More settings'))
    for (const [typed, answer] of [
      ['1.000', 'Give a whole number of e-mails a day'],
      ['1', 'The test was sent'],
    ]) {
      await write(page.getByLabel('Maximum e-mails per day'), typed)
      await scrollAndPress(button(page, 'Save and send a test to me'))
      await page.getByText(answer).waitFor()
    }
    await see(page, 'mail-form')
    await page.goto(`${club.origin}/organise#vote/${vote.id}`)
    await scrollAndPress(page.getByRole('checkbox'))
    await assertInSight(page.getByText(/Sending takes about 4 days\.\s+Voting ends on .* Not all e-mails/))
    await see(page, 'mail-asking')
    await scrollAndPress(button(page, 'Send to 4 members'))
    await button(page, 'Stop sending').waitFor()
    await vote.begin()
    await vote.desk('extension', { until: `${inHours(100)}:00Z` })
    await page.getByText('They could not be e-mailed: Zoë <b>Roth</b>').waitFor()
    await see(page, 'mail-waiting')
    await page.goto(`${club.origin}/organise#home`)
    await assertInSight(
      page.getByText(/mails are waiting/),
      page.getByText(/sending takes about \d+ hours/),
      link(page, 'E-mail settings'),
    )
    await see(page, 'mail-home')
  })

  test('a new organiser’s link is mailed as soon as mail is set up', async (t) => {
    await club.ok('DELETE', '/mail')
    const page = await club.visit(t, browser, 'settings', { viewport: smallPhone })
    await write(page.getByLabel('Your e-mail address', { exact: true }).last(), smtp.settings.sender)
    await write(page.getByLabel('Password', { exact: true }), smtp.settings.password)
    await write(page.getByLabel('Outgoing server'), `127.0.0.1:${smtp.settings.port}`)
    await scrollAndPress(button(page, 'Save and send a test to me'))
    await page.getByText('The test was sent').waitFor()
    await write(page.getByLabel('Name of another organiser'), 'Nina')
    await write(page.getByLabel('Their e-mail'), 'nina@example.org')
    await scrollAndPress(button(page, 'Add'))
    await page.getByText('The link is on its way to Nina').waitFor()
  })
})
