import { suite, test } from 'node:test'
import german from '../../../../src/texts/de/rulings.json' with { type: 'json' }
import { noChromium, servePages } from '../../../support/browser.ts'
import { button, press } from '../../../support/in-sight.ts'
import { stageAssembly, tab } from '../../../support/member-page.ts'
import { scrollAndPress } from '../../../support/preparing.ts'

suite('an usher on a member’s page', { skip: noChromium }, async () => {
  const served = await servePages(() => [])

  test('reads an officers’ refusal in their own language', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 3)
    await chairs({ type: 'appoint', user: meeting.user(1), role: 'usher' })
    const usher = await enter(1, { locale: 'de' })
    await press(tab(usher, 'Saal'))
    // The button follows the list of members.
    await button(usher, 'Ohne Handy').first().waitFor()
    await scrollAndPress(button(usher, 'Gast hinzufügen'))
    await usher.getByRole('textbox', { name: 'Name des Gastes' }).fill(meeting.name(2))
    await usher.keyboard.press('Enter')
    await usher.getByText(german.visitorOnRoll.replace('{name}', meeting.name(2))).waitFor()
  })
})
