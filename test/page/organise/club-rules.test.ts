import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { newListLink } from '../../../src/association/invitations/own-links.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../support/in-sight.ts'
import { field, link, see } from '../../support/organise-vote.ts'
import { changeMember } from '../../support/organisers.ts'
import { scrollAndPress } from '../../support/preparing.ts'

test('the club rules are one dated PDF, for members and officers', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t)
  await club.ok('PUT', '/association', {
    name: 'Rowing club',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
  })
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo', email: 'bo@example.org' }])
  await club.ok('PUT', '/groups/1/seats', { seats: [{ member: ada, office: 'Chair', due: 2030 }] })
  const meeting = await club.schedule(ada)
  const store = (day: string, text: string) =>
    club.call('PUT', `/club-rules?name=Old&day=${day}`, Buffer.from(text))
  assert.equal((await store('2010-01-01', '%PDF-old')).status, 200)
  assert.equal((await store('2011-01-01', 'A letter')).json.error, 'notPdf')
  assert.equal((await store('2011-02-30', '%PDF-other')).json.values.field, 'day')
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, 'settings', { viewport: laptop })
  page.setDefaultTimeout(30_000)
  await link(page, 'Club rules of 1 January 2010 (PDF)').waitFor()
  const buffer = Buffer.from(`%PDF-${'new rules '.repeat(30_000)}`)
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    scrollAndPress(button(page, 'Replace the PDF')),
  ])
  await chooser.setFiles({ name: 'Rules.pdf', mimeType: 'application/pdf', buffer })
  await field(page, 'Adopted or last changed on').fill('2962-03-09')
  assert.equal(await page.locator('input[type=date]:out-of-range').count(), 1)
  await field(page, 'Adopted or last changed on').fill('2026-03-09')
  await scrollAndPress(button(page, 'Show it to members'))
  async function assertDownloads(at, picture: string): Promise<void> {
    const file = link(at, 'Club rules of 9 March 2026 (PDF)')
    const [download] = await Promise.all([at.waitForEvent('download'), scrollAndPress(file)])
    assert.equal(download.suggestedFilename(), 'Rules.pdf')
    assert.ok(buffer.equals(await readFile(await download.path())))
    await see(at, picture)
  }
  await assertDownloads(page, 'club-rules')
  await page.goto(`${club.origin}/organise#meeting/${meeting}/prepare`)
  await press(page.locator('#step-rules'))
  await assertDownloads(page, 'club-rules-beside')

  const home = `/join?list=${await newListLink(club.db.sql, bo, 'bo@example.org')}`
  const own = await openPage(t, browser, club.plenum, home, { viewport: laptop })
  await press(own.getByText('Board', { exact: true }))
  await assertDownloads(own, 'club-rules-member')
  const { link: invitation } = await club.ok('POST', `/meetings/${meeting}/invitations/link`, { member: bo })
  const invited = await openPage(t, browser, club.plenum, new URL(invitation).pathname, { viewport: laptop })
  await scrollAndPress(invited.getByText('Board', { exact: true }))
  await assertDownloads(invited, 'club-rules-invited')
  await changeMember(club, bo, { left: '2020-01-01' })
  assert.doesNotMatch((await club.request('GET', `${home}&rules`, {})).text, /PDF/)

  await page.goto(`${club.origin}/organise#settings`)
  await scrollAndPress(button(page.locator('section', { hasText: 'Club rules of' }), 'Remove'))
  await press(button(page.getByRole('dialog'), 'Remove'))
  await assertInSight(button(page, 'Add the PDF'))
  assert.equal((await club.db.sql`select from plenum.club_rules_piece`).count, 0)
})
