import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')
const bo = { name: 'Bo Lind', email: 'lind@example.org' }
const kim = { name: 'Kim Aho', email: 'kim@example.org' }

suite('members who look like one person', { skip }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
  const browser = await launchChromium()
  after(() => browser.close())
  const voters = async () => (await club.ok('GET', '/association')).entitled

  async function startWith(members): Promise<void> {
    await club.db.sql`truncate auth_user, plenum.member, plenum.group_member cascade`
    await club.addMembers(members)
  }

  for (const viewport of [smallPhone, laptop]) {
    test(`the first page leads to them, and each pair is settled, at ${viewport.width} pixels`, async (t) => {
      await startWith([{ ...bo, joined: '1990-03-15' }, { ...bo, joined: '2021-06-20' }, kim, kim])
      const page = await club.visit(t, browser, 'home', { viewport })
      const shot = (name: string) => picture(page, `twins-${name}-${viewport.width}`)
      const need = page.getByRole('listitem').filter({ hasText: '2 members may be stored twice' })
      await assertInSight(need.getByText(/Bo Lind, Kim Aho/))
      await shot('need')
      await press(need.getByRole('link').last())
      await assertInSight(page.getByText(/2021-06-20/))
      await shot('pairs')
      // On a taller screen no link is half behind the bar at the foot, which axe takes for a small target.
      await page.setViewportSize({ ...viewport, height: 1600 })
      await assertAccessible(page, 'twins')
      await page.setViewportSize(viewport)
      await press(button(page, 'Two people').first())
      await press(button(page, 'Keep both'))
      await page.getByText(/2021-06-20/).waitFor({ state: 'detached' })
      await press(button(page, 'One person'))
      await shot('join')
      await press(button(page, 'Join them'))
      await assertInSight(page.getByText('Kim Aho now has one entry.'))
      await button(page, 'One person').waitFor({ state: 'detached' })
      await shot('settled')
      assert.deepEqual([await voters(), (await club.ok('GET', '/twins')).count], [3, 0])
    })

    test(`adding a member asks about a twin, at ${viewport.width} pixels`, async (t) => {
      await startWith([bo])
      const page = await club.visit(t, browser, 'members', { viewport })
      await press(button(page, 'Add a member'))
      await page.getByLabel('Name', { exact: true }).fill('Lind, Bo')
      await page.getByLabel('E-mail').fill('Lind@example.org')
      await scrollAndPress(button(page, 'Save'))
      const dialog = page.getByRole('dialog')
      await assertInSight(dialog.getByText(/Bo Lind \(lind@example.org\).? is a member already/))
      await picture(page, `twins-add-${viewport.width}`)
      await press(button(dialog, 'Cancel'))
      assert.equal(await voters(), 1)
      await scrollAndPress(button(page, 'Save'))
      await press(button(dialog, 'Add another person'))
      await page.getByText(/is saved/).waitFor()
      assert.deepEqual([await voters(), (await club.ok('GET', '/twins')).count], [2, 0])
    })
  }
})
