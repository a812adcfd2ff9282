import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'

suite('an association that has sent nothing yet', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())
  const club = await openAssociation({ after })
  const { sql } = club.db

  test('corrects shares that were stored with the wrong decimal mark', async (t) => {
    await club.addMembers([{ name: 'Ida Roos', weight: '1250' }])
    const page = await club.visit(t, browser, 'members', { viewport: smallPhone })
    await press(button(page, 'Import a list'))
    const chooser = page.waitForEvent('filechooser')
    await press(button(page, 'Choose a file'))
    const buffer = Buffer.from('Name;Shares\nIda Roos;1,250\nJan Roos;1,5')
    await (await chooser).setFiles({ name: 'list.csv', mimeType: '', buffer })
    await press(button(page, 'Decimals follow a comma'))
    await press(button(page, 'Import 2 members'))
    await page.getByText('Imported: 1 new, 1 changed.').waitFor()
    const weights = await sql`select weight::float from plenum.member order by 1`.values()
    assert.deepEqual(weights.flat(), [1.25, 1.5])
  })

  test('is told that nobody can sign in', async (t) => {
    await sql`
      insert into plenum.provider (issuer, label, claim, is_only_way, down_since)
      values ('https://id.example.org', 'Club ID', 'sub', false, now())`
    for (const viewport of [smallPhone, laptop]) {
      const page = await club.visit(t, browser, '', { viewport })
      await assertInSight(page.getByText('Nobody can sign in with Club ID'))
      await picture(page, `first-steps-outage-${viewport.width}`)
    }
  })
})
