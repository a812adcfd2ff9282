import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { homeOf } from '../../support/decisions.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { field, link, pick, see, voteOn, write } from '../../support/organise-vote.ts'
import { addOrganiser, changeMember } from '../../support/organisers.ts'
import { scrollAndPress } from '../../support/preparing.ts'
import { chooseMajority } from '../../support/desk-page.ts'

suite('roles and the activity log', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  const smtp = await openMailServer({ after })
  await club.ok('PUT', '/association', {
    name: 'Sailing Club',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
    email: 'olga@example.org',
  })
  const [ada, bo] = await club.addMembers(
    ['Ada Berg', 'Bo Dahl', 'Cy Frost'].map((name, n) => ({ name, email: `m${n}@example.org` })),
  )
  const { id: group } = await club.ok('POST', '/groups', { name: 'Racing', members: [ada, bo] })
  const pat = await addOrganiser(club, { name: 'Pat' })
  await pat.ok('PUT', '/mail', smtp.settings)
  await makeLongVote(club, { chair: ada, meeting: { title: 'Club elections' } })
  await changeMember(pat, bo, { email: 'pat@example.org' })
  const browser = await launchChromium()
  after(() => browser.close())

  test('an administrator reads what a colleague has done, and adds the organiser of a group', async (t) => {
    const page = await club.visit(t, browser, 'home', { viewport: smallPhone })
    await assertInSight(page.locator('li', { hasText: 'Pat set up or changed the mail server' }))
    await see(page, 'activity-home')
    await scrollAndPress(button(page, 'Noted'))
    await button(page, 'Noted').waitFor({ state: 'detached' })
    await scrollAndPress(link(page, 'Settings'))
    await write(field(page, 'Name of another organiser'), 'Raj')
    await write(field(page, 'Their e-mail'), 'raj@example.org')
    await pick(page.locator('form select').last(), 'Only for Racing')
    await scrollAndPress(button(page, 'Add'))
    await page.getByText('The link is on its way to Raj').waitFor()
    await see(page, 'activity-settings')
    await press(link(page, 'Activity'))
    await assertInSight(page.getByText('Raj was added, with the role “Organiser of a group”.'))
    await see(page, 'activity-log')
    await pick(page.getByLabel('Who'), 'Pat')
    await page.getByText('Raj was added').waitFor({ state: 'detached' })
    await assertInSight(page.getByText('from “m1@example.org” to “pat@example.org”'))
  })

  test('what was done to links before the activity log began follows its oldest entry', async (t) => {
    await club.db.sql`
      insert into plenum.link_log (action, member_id, organiser, done_at)
      select 'shown', ${ada}, 'Quin', '2020-01-01' from generate_series(1, 50)`
    const page = await club.visit(t, browser, 'activity', { viewport: smallPhone })
    await scrollAndPress(page.getByRole('button', { name: /^Older/ }))
    await page.getByRole('button', { name: /^Older/ }).waitFor({ state: 'detached' })
    await assertInSight(page.getByText('The link of Ada Berg was seen').first())
    await see(page, 'activity-earlier')
  })

  test('the organiser of a group holds its vote, and is offered nothing else', async (t) => {
    const own = await addOrganiser(club, { name: 'Ada Berg', role: 'groupOrganiser', group })
    const page = await own.visit(t, browser, 'home', { viewport: laptop, timezoneId: 'UTC' })
    await link(page, 'Decisions').waitFor()
    assert.equal(await link(page, 'Members').count(), 0)
    await page.goto(`${club.origin}/organise#vote/new/members`)
    await write(field(page, 'What is proposed?'), 'Buy buoys')
    await chooseMajority(page)
    await see(page, 'activity-group')
    await scrollAndPress(button(page, 'Preview the invitation'))
    const { voters } = await (await voteOn(club, page)).desk()
    assert.deepEqual(
      voters.map(({ id }) => id),
      [ada, bo],
    )
  })

  test('a member finds what was done to them, and their data', async (t) => {
    const page = await openPage(t, browser, club.plenum, await homeOf(club, bo), { viewport: smallPhone })
    await scrollAndPress(page.getByText('Your data'))
    await page.getByText('Pat changed the details of Bo Dahl').waitFor()
    await see(page, 'activity-member')
    const saved = page.waitForEvent('download')
    await scrollAndPress(button(page, 'Download all that is stored about you'))
    assert.equal((await saved).suggestedFilename(), 'member.json')
  })
})
