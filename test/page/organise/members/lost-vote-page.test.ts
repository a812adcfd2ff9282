import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { pick } from '../../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { openSociety } from '../../../support/society.ts'

suite('an organiser sees the box before taking a vote away', { skip: noChromium }, async () => {
  const { club, ids, call } = await openSociety()
  const members = [ids.Ada, ids.Bo, ids.Cy]
  const crew = await club.ok('POST', '/groups', { name: 'Crew', members })
  const choir = await club.ok('POST', '/groups', { name: 'Choir', members: [ids.Ada, ids.Bo] })
  const { meeting } = await call({ plan: { group: crew.id } })
  const browser = await launchChromium()
  after(() => browser.close())
  const boxOn = (page) => page.getByText(/box in the minutes will say: “One member’s vote was taken away/)

  async function assertForetold(page, name: string): Promise<void> {
    for (const size of [smallPhone, laptop]) {
      await page.setViewportSize(size)
      await assertInSight(boxOn(page))
    }
    await lookAt(page, `lost-vote-${name}`)
  }

  test('in the form of a group that has been invited', async (t) => {
    for (const group of [choir, crew]) {
      const page = await club.visit(t, browser, `group/${group.id}/change`, { viewport: laptop })
      await scrollAndPress(page.getByRole('checkbox', { name: 'Bo' }).first())
      if (group === crew) await assertForetold(page, 'group')
      else assert.equal(await boxOn(page).count(), 0)
    }
  })

  test('in the form of a member who stays', async (t) => {
    const page = await club.visit(t, browser, 'members', { viewport: laptop })
    await press(button(page, 'Bo'))
    assert.equal(await boxOn(page).count(), 0)
    await scrollAndPress(page.getByRole('group', { name: 'Status' }).getByRole('radio').nth(1))
    await assertForetold(page, 'member')
  })

  test('in the preview of an import', async (t) => {
    const page = await club.visit(t, browser, 'members', { viewport: laptop })
    await press(button(page, 'Import a list'))
    const { members: known } = await club.ok('GET', '/members')
    const rows = known.map(({ name, email }) => `${name},${email ?? ''},${name === 'Bo' ? 'no' : 'yes'}`)
    const chooser = page.waitForEvent('filechooser')
    await press(button(page, 'Choose a file'))
    const buffer = Buffer.from(['Name,E-mail,May vote', ...rows].join('\n'))
    await (await chooser).setFiles({ name: 'list.csv', mimeType: '', buffer })
    await assertInSight(boxOn(page))
    await lookAt(page, 'lost-vote-import')
  })

  test('in the form of the meeting', async (t) => {
    const page = await club.visit(t, browser, `meeting/${meeting.id}/change`, { viewport: laptop })
    await pick(page.getByLabel('Who is invited'), 'Choir (2)')
    await assertForetold(page, 'meeting')
  })
})
