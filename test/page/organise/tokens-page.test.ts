import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { field, pick, write } from '../../support/organise-vote.ts'
import { lookAt, scrollAndPress } from '../../support/preparing.ts'
import { addOrganiser } from '../../support/organisers.ts'
import { connectProgram, programOf } from '../../support/program.ts'

test('an administrator makes a token, sees it once, and revokes it', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t)
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const browser = await launchChromium()
  t.after(() => browser.close())
  for (const [viewport, mayWrite] of [
    [smallPhone, true],
    [laptop, false],
  ])
    await t.test(`at a width of ${viewport.width}`, async (t) => {
      const page = await club.visit(t, browser, 'settings', { viewport })
      await scrollAndPress(button(page, 'Connect a program'))
      await write(field(page, 'Name of the program'), 'Member register')
      if (mayWrite) await pick(page.getByLabel(/^Access/), 'Read and write')
      if (mayWrite) await scrollAndPress(page.getByLabel(/^Also reads the list of members/))
      if (mayWrite) await lookAt(page, 'tokens-form')
      await scrollAndPress(button(page, 'Make a token'))
      const shown = field(page, 'Token for Member register')
      await assertInSight(shown)
      if (mayWrite) await lookAt(page, 'tokens-made')
      const program = programOf(club, await shown.inputValue())
      const put = async () => (await program.call('PUT', '/members', { members: [{ name: 'Ada' }] })).status
      assert.equal(await put(), mayWrite ? 200 : 403)
      const [{ readsGroups, readsMembers }] = await club.ok('GET', '/tokens')
      assert.deepEqual([readsGroups, readsMembers], [false, mayWrite])
      await page.reload()
      await scrollAndPress(button(page, 'Revoke'))
      assert.equal(await shown.count(), 0)
      await press(button(page.getByRole('dialog'), 'Revoke'))
      await page.getByText('made by Olga').waitFor({ state: 'detached' })
      assert.equal(await put(), 401)
    })

  await t.test("a removed organiser's token leaves the list", async (t) => {
    await connectProgram(await addOrganiser(club, { name: 'Pat' }), 'Website')
    const page = await club.visit(t, browser, 'settings')
    await page.getByText('made by Pat').waitFor()
    await scrollAndPress(button(page, 'Remove'))
    await press(button(page.getByRole('dialog'), 'Remove'))
    await page.getByText('made by Pat').waitFor({ state: 'detached' })
  })
})
