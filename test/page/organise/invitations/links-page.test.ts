import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { openMailServer } from '../../../support/mail-server.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite("what the organiser's pages say of links", { skip }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC', organiser: 'Kim' })
  await club.ok('PUT', '/mail', (await openMailServer({ after })).settings)
  const [ada, bo] = await club.addMembers([{ name: 'Ada Müller' }, { name: 'Bo Ek' }])
  const id = await club.schedule(ada)
  await club.call('GET', `/meetings/${id}/invitations/print`)
  const link = `/join/${id}/${(await club.keys(id)).get(bo)}`
  await club.request('POST', link, {})
  const browser = await launchChromium()
  after(() => browser.close())

  for (const viewport of [smallPhone, laptop])
    test(`an import warns of sent links, and links can be kept from organisers, at ${viewport.width} pixels`, async (t) => {
      t.after(() => club.ok('PUT', '/mail/only', { isOn: false }))
      const page = await club.visit(t, browser, 'members', { viewport })
      const shot = (name: string) => picture(page, `links-${name}-${viewport.width}`)
      await press(button(page, 'Import a list'))
      await press(page.getByRole('textbox'))
      await page.keyboard.insertText('Name\nNils New')
      await press(button(page, 'Read these rows'))
      await assertInSight(page.getByText(/Ada Müller could no longer chair it\. 2 links that have gone out/))
      await shot('preview')

      await page.goto(`${club.origin}/organise#settings`)
      await scrollAndPress(button(page, 'Send links only by e-mail'))
      await shot('asking')
      await press(
        page.getByRole('dialog').getByRole('button', { name: 'Send links only by e-mail', disabled: false }),
      )
      await button(page, 'Let organisers see links').waitFor()
      await shot('settings')
      await assertAccessible(page, 'the settings')

      await page.goto(`${club.origin}/organise#meeting/${id}/invitations`)
      await scrollAndPress(page.getByRole('button', { name: /^Bo Ek/ }))
      await button(page, 'Replace the link').waitFor()
      assert.equal(await page.getByText(/^(Print|Show|Download) /).count(), 0)
      await shot('invitations')

      await page.goto(`${club.origin}/organise/api/meetings/${id}/visit?to=desk`)
      await assertInSight(page.getByText('The association has chosen that links are only sent by e-mail.'))
      await shot('refused')
      await page.goto(club.origin + link)
      await assertInSight(page.getByText(/This link was first used on/))
      await shot('used')
    })
})
