import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { prepareMeeting, roof } from '../../support/advance.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { assertFits } from '../../support/member-page.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { confirm } from '../../support/desk-page.ts'
import { homeOf } from '../../support/decisions.ts'
import { link } from '../../support/organise-vote.ts'
import { reach } from '../../support/vote-page.ts'

async function look(page, name) {
  const [before, top] = [page.viewportSize(), await page.evaluate('scrollY')]
  for (const [size, viewport] of Object.entries({ phone: smallPhone, laptop })) {
    await page.setViewportSize(viewport)
    await picture(page, `before-${name}-${size}`)
  }
  await page.setViewportSize(before)
  // A laptop's page is shorter, so the browser has scrolled it.
  await page.evaluate(`scrollTo(0, ${top})`)
  await assertAccessible(page, name)
}

suite('weeks before a meeting', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'], trustingMail)
  const smtp = await openMailServer({ after })
  await club.ok('PUT', '/mail', smtp.settings)
  await club.ok('PUT', '/association', {
    name: 'History Society',
    language: 'en',
    zone: 'Europe/London',
    organiser: 'Sue Hart',
    email: 'sue@example.org',
  })
  const [ada, ben, dora, eva] = await club.addMembers([
    ...['Ada Müller', 'Ben Okafor', 'Dora Holm'].map((name) => ({ name })),
    { name: 'Eva Lund', email: 'eva@example.org' },
  ])
  const { vote, give } = await prepareMeeting(club, {
    chair: ada,
    items: [roof, { title: 'Any other business' }],
    rules: { ...houseRules, motionDays: 14 },
  })
  const browser = await launchChromium()
  after(() => browser.close())
  const open = (t, path) =>
    openPage(t, browser, club.plenum, path, { viewport: smallPhone, mayComplain: /status of 401/ })

  test('a member appoints somebody who is not online, who declines', async (t) => {
    const page = await open(t, `${(await vote.pathOf(ben)).replace('meeting', 'join')}#proxy`)
    await look(page, 'link')
    await press(button(page, 'Appoint a proxy'))
    await page.getByRole('searchbox').fill('hol')
    await press(page.getByRole('radio', { name: 'Dora Holm' }))
    await look(page, 'proxy')
    await press(button(page, /Dora Holm/))
    await button(page, 'Submit a motion').waitFor()
    const holder = await open(t, await vote.pathOf(dora))
    await button(holder, 'Decline the proxy from Ben Okafor').waitFor()
    await look(holder, 'holder')
    await press(button(holder, 'Decline the proxy from Ben Okafor'))
    await assertFits(page, 'ahead', button(page, 'Submit a motion'), button(page, 'Appoint a proxy'))
  })

  test('a member submits a motion, and an organiser with a mailed link accepts it', async (t) => {
    const office = await open(t, '/organise')
    await office.getByLabel('Your own e-mail').fill('sue@example.org')
    await press(button(office, 'E-mail me a link'))
    await assertInSight(office.getByText('a link is on its way'))
    await look(office, 'lost')
    await office.goto(/http\S+/.exec((await smtp.has(1))[0].text)![0])
    await press(button(office, 'Sign in'))

    const page = await open(t, `${await vote.pathOf(ben)}#motion`)
    const pasted = `${'x '.repeat(94)}at least £250,000`
    await page.getByLabel('Title').focus()
    await page.keyboard.insertText(pasted)
    assert.equal(await page.getByLabel('Title').inputValue(), pasted)
    await assertInSight(page.getByText('Too long: 205 of 200 characters'))
    await look(page, 'too-long')
    await page.getByLabel('Title').fill('Open on <b>Sundays</b>')
    await page.getByLabel('What should the meeting decide?').fill('That the archive opens on Sundays.')
    await look(page, 'motion')
    await press(button(page, 'Submit'))
    await assertInSight(page.getByText('“Open on <b>Sundays</b>” is submitted'))

    await office.goto(/http\S+/.exec((await smtp.has(2))[1].text)![0])
    await link(office, 'Review 1 motion').waitFor()
    await look(office, 'office')
    await reach(link(office, 'Review 1 motion'))
    await button(office, /^Accept/).waitFor()
    await office.setViewportSize(laptop)
    // Its last line is half below the main button until the page is scrolled.
    await link(office, 'Guide for the chair').evaluate((one) => one.scrollIntoView({ block: 'center' }))
    await look(office, 'desk')
    await reach(button(office, /^Accept/))
    await page.getByText('is submitted').waitFor({ state: 'detached' })

    await reach(button(page, 'Submit a motion'))
    await page.getByLabel('Title').fill('Close on Mondays')
    await press(button(page, 'Submit'))
    await button(page, 'Withdraw').waitFor()
    await look(page, 'withdraw')
    await reach(button(page, 'Withdraw'))
    await page.getByText('is submitted').waitFor({ state: 'detached' })
  })

  test('a member is told of a lapse, votes again, and takes that vote back', async (t) => {
    const meeting = await prepareMeeting(club, { chair: ada, items: [roof], advance: { amended: 'lapse' } })
    await club.call('GET', `/meetings/${meeting.id}/invitations/print`)
    await meeting.vote.cast(eva, 0)
    await meeting.give({ type: 'item', item: 1, text: 'The roof is gilded.', advanceKnown: true })
    const page = await open(t, await homeOf(club, eva))
    await assertInSight(page.getByText('has lapsed'))
    await look(page, 'lapsed')
    await press(button(page, 'Vote in advance').first())
    await page.getByText('This concerns your vote').waitFor()
    await reach(page.getByRole('radio', { name: 'No' }))
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
    await page.getByText('Your vote is stored').waitFor()
    assert.equal(await page.getByText('This concerns your vote').count(), 0)
    await button(page, 'Read the whole text').evaluate((one) => one.scrollIntoView({ block: 'center' }))
    await look(page, 'stored')
    await reach(button(page, 'Take my vote back'))
    await look(page, 'take-back')
    await confirm(page, 'Take my vote back')
    await assertInSight(page.getByText('Your vote is taken back'))
    await page.getByRole('radio', { name: 'No' }).evaluate((one) => one.scrollIntoView({ block: 'center' }))
    await look(page, 'taken-back')
    assert.equal((await meeting.vote.desk()).turnout.voted, 0)
  })

  test('a proxy is asked before sending apologies, and the member changes to another', async (t) => {
    const meeting = await prepareMeeting(club, { chair: ada, items: [roof], rules: houseRules })
    await club.call('GET', `/meetings/${meeting.id}/invitations/print`)
    await meeting.give({ type: 'mandate', principal: ben, holder: eva })
    const linkOf = async (member) => (await meeting.vote.pathOf(member)).replace('meeting', 'join')
    const holder = await open(t, await linkOf(eva))
    const question = () => holder.locator('summary', { hasText: 'Send apologies' })
    await reach(question())
    await look(holder, 'apologies-link')
    await holder.goto(club.origin + (await homeOf(club, eva)))
    await reach(question())
    await assertInSight(holder.getByText('you cannot vote for Ben Okafor'))
    await look(holder, 'apologies-home')
    assert.deepEqual(await club.ok('GET', `/meetings/${meeting.id}/apologies`), [])
    await reach(button(holder, 'Yes, I cannot come'))
    await holder.getByText('You have sent your apologies.').waitFor()

    const page = await open(t, await linkOf(ben))
    await page.getByText('Eva Lund cannot come').waitFor()
    await look(page, 'proxy-away')
    await reach(button(page, 'Change your proxy'))
    await page.getByRole('searchbox').fill('hol')
    await reach(page.getByRole('radio', { name: 'Dora Holm' }))
    await look(page, 'proxy-change')
    await press(button(page, /Dora Holm/))
    await page.getByText('Dora Holm votes for you').first().waitFor()
  })

  test('a vote that was called off says so at its link, and names the members to tell', async (t) => {
    const off = await makeLongVote(club, { chair: ada })
    await off.desk('calloff', { reason: 'The sum was wrong.' })
    await off.reaches('over')
    const page = await open(t, (await off.pathOf(ben)).replace('meeting', 'join'))
    await assertInSight(page.getByText('The vote was called off.'), page.getByText('The sum was wrong.'))
    await look(page, 'called-off')
    const office = await club.visit(t, browser, `vote/${off.id}`, { viewport: laptop })
    await assertInSight(office.getByText(/could not be e-mailed.*Ben Okafor/))
    await look(office, 'called-off-office')
  })

  async function visit(t, startsIn: string) {
    const meeting = await prepareMeeting(club, { chair: ada, items: [roof], rules: houseRules })
    await club.db
      .sql`update membership_meeting set dateandtime = now() + ${startsIn}::text::interval where id = ${meeting.id}`
    const page = await open(t, await meeting.vote.pathOf(ben))
    await page.clock.install()
    await page.reload({ waitUntil: 'networkidle' })
    await button(page, 'Appoint a proxy').waitFor()
    return { ...meeting, page, gone: page.getByRole('heading', { name: 'You do not count as present' }) }
  }

  test('a page left open from appointing a proxy leaves, so that the proxy votes; its member can still come', async (t) => {
    const { id, give, page, gone } = await visit(t, '1 hour')
    await press(button(page, 'Appoint a proxy'))
    await page.getByRole('searchbox').fill('hol')
    await press(page.getByRole('radio', { name: 'Dora Holm' }))
    await press(button(page, /Dora Holm/))
    await page.getByText('Dora Holm votes for you').first().waitFor()
    const holder = await club.join(id, dora)
    await page.clock.fastForward('06:00')
    await holder.next('mandates', ({ data }) => data[0]?.counts)
    await assertInSight(gone)
    await look(page, 'unused')
    await give({ type: 'open' })
    await give({ type: 'newpoll', kind: 'motion', question: 'Paint?', minutes: 60 })
    assert.equal(await ask(holder, { type: 'vote', question: 'Paint?', vote: 0, for: ben }), 'done')
    await press(button(page, 'Enter again'))
    await page.getByRole('tab', { name: 'People' }).waitFor()
    await page.clock.fastForward('06:00')
    await press(page.getByRole('tab', { name: 'People' }))
    await assertInSight(button(page, 'Leave the meeting'))
  })

  test('a page left open weeks ahead leaves after hours', async (t) => {
    const { page, gone } = await visit(t, '20 days')
    await page.clock.fastForward('02:00:00')
    await press(page.getByRole('tab', { name: 'People' }))
    await page.clock.fastForward('03:01:00')
    await assertInSight(gone)
  })

  test('an usher undoes a check-in during a show of hands', async (t) => {
    await vote.cast(eva, 0)
    await give({ type: 'appoint', user: ben, role: 'usher' })
    const page = await open(t, await vote.pathOf(ben))
    await page.getByRole('tab', { name: 'Hall' }).waitFor()
    await give({ type: 'checkin', user: eva, way: 'paper' })
    await give({ type: 'open' })
    await give({
      type: 'newpoll',
      kind: 'motion',
      question: 'Roof: do you agree?',
      minutes: 5,
      item: 1,
      manner: 'hands',
    })
    await page.locator('#panel-now').getByText('Roof: do you agree?').waitFor()
    await press(page.getByRole('tab', { name: 'Hall' }))
    await page.getByRole('searchbox').fill('eva')
    await page.getByRole('group', { name: 'Ada Müller' }).waitFor({ state: 'detached' })
    const undo = button(page, /^Undo$/)
    await undo.waitFor()
    await look(page, 'door')
    await reach(undo)
    await page.getByText('Their vote in advance counts again.').waitFor()
    await look(page, 'door-undo')
    await press(button(page.getByRole('dialog'), 'Undo the check-in'))
    await undo.waitFor({ state: 'detached' })
  })
})
