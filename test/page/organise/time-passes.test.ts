// What a club's earlier years leave behind.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../support/in-sight.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { openAssociation } from '../../support/association.ts'
import { field, link, see } from '../../support/organise-vote.ts'
import { addOrganiser, changeMember } from '../../support/organisers.ts'
import { scrollAndPress } from '../../support/preparing.ts'
import { motion, RealMeeting, report } from '../../support/real-meeting.ts'

test('time leaves nothing stale in silence', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'], trustingMail)
  const meeting = await RealMeeting.foundIn(club, 5, 'Olga')
  const { ids } = meeting
  async function hold(title: string, when: string, plan = {}): Promise<number> {
    await meeting.call(
      [report('Reports'), motion('Fees', 'The fee is 40 pounds.')],
      {},
      { title, when, ...plan },
    )
    await meeting.open('Ada', 'Bo')
    await meeting.take('Reports', 'Eli is in arrears.')
    await meeting.finish()
    return meeting.id
  }
  const first = await hold('AGM 2090', '2090-03-01T18:00')
  await hold('Inner circle', '2090-06-01T18:00', { members: [ids.Ada, ids.Bo] })
  const last = await hold('AGM 2091', '2091-03-01T18:00', { approves: [first] })
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, 'home', { viewport: laptop, timezoneId: 'UTC' })
  page.setDefaultTimeout(30_000)
  const open = (place: string) => page.goto(`${club.origin}/organise#${place}`)

  await t.test('a copy offers its body’s unapproved minutes, and shows its wordings', async () => {
    await open(`new/${last}`)
    await page.locator('input[type=datetime-local]').fill('2092-03-01T18:00')
    assert.equal(await field(page, 'Title').inputValue(), 'AGM 2092')
    const offered = page.getByRole('group', { name: 'Minutes to approve' })
    await offered.waitFor()
    assert.deepEqual(
      (await offered.locator('label').allInnerTexts()).map((text) => text.split(',')[0]),
      ['AGM 2091', 'AGM 2090'],
    )
    await press(offered.getByLabel('AGM 2090'))
    await see(page, 'copy-approvals')
    await scrollAndPress(page.locator('button.main[type=submit]'))
    await page.waitForURL(/#meeting\/\d+$/)
    const copy = page.url().split('/').at(-1)
    const approved = async (id) =>
      (await club.ok('GET', `/meetings/${id}`)).agenda.map(({ approves }) => approves)
    assert.deepEqual(await approved(copy), [last, undefined, undefined])
    assert.deepEqual(await approved(await club.schedule(ids.Ada, { copyOf: last })), [undefined, undefined])
    await open(`meeting/${copy}/prepare`)
    await page.getByText('The fee is 40 pounds.').waitFor()
    await see(page, 'copy-wordings')
  })

  await t.test('the copy of a first meeting offers its minutes, and leaves the choice', async () => {
    await open(`new/${first}`)
    await page.locator('input[type=datetime-local]').fill('2091-02-01T18:00')
    const offered = page.getByRole('group', { name: 'Minutes to approve' }).getByLabel('AGM 2090')
    assert.equal(await offered.isChecked(), false)
  })

  await t.test('a leaver is marked, found in the minutes, and named by an import', async () => {
    await changeMember(club, ids.Eli, { left: '2020-05-31', email: 'eli@example.org' })
    await open('members')
    await assertInSight(page.locator('li', { hasText: 'Eli' }).getByText('left on 31 May 2020'))
    await see(page, 'leaver-row')
    await press(button(page, 'Eli'))
    await scrollAndPress(link(page, 'Find the name in decisions and minutes'))
    await page.getByText('is in arrears').first().waitFor()
    assert.equal(await page.getByRole('searchbox').inputValue(), 'Eli')
    const named = async (more: object) => {
      const members = [{ row: 1, name: 'Eli', entitled: true, ...more }]
      const { leavers } = await club.ok('POST', '/members/import', {
        members,
        answers: {},
        keepsOthers: true,
      })
      return leavers.first.map(({ name }) => name)
    }
    assert.deepEqual(
      [await named({}), await named({ left: null }), await named({ entitled: false })],
      [['Eli'], [], []],
    )
  })

  await t.test('Home asks about an organiser who has left, until somebody says that they stay', async () => {
    await addOrganiser(club, { name: 'The secretary', email: 'Eli@example.org' })
    await open('home')
    const entry = page.locator('li', { hasText: 'The secretary seems to have left' })
    await entry.waitFor()
    await see(page, 'organiser-left')
    await scrollAndPress(button(entry, 'They stay'))
    await entry.waitFor({ state: 'detached' })
  })

  await t.test('an expired link’s main button mails a new one', async () => {
    await club.ok('PUT', '/mail', (await openMailServer(t)).settings)
    const { pathname, hash } = new URL(club.link)
    const expired = pathname + hash.slice(0, -4) + 'AAAA'
    const door = await openPage(t, browser, club.plenum, expired, { mayComplain: /status of 401/ })
    await press(button(door, 'Sign in'))
    await assertInSight(door.getByText('This link has expired'), button(door, 'E-mail me a link'))
    assert.deepEqual(await door.locator('.main').allInnerTexts(), ['E-mail me a link'])
    await see(door, 'link-expired')

    await door.goto(club.link)
    await press(button(door, 'Sign in'))
    await door.waitForURL(/organise$/)
    await door.goto(club.origin + expired)
    await press(button(door, 'Sign in'))
    await assertInSight(button(door, /^Continue as /))
    await see(door, 'link-spent')
    await press(button(door, /^Continue as /))
    await door.waitForURL(/organise$/)
  })
})
