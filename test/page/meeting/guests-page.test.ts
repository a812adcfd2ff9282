import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { askAll } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { assertFits, said } from '../../support/member-page.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { pressInMore, scrollAndPress } from '../../support/preparing.ts'

async function look(page: Page, name: string): Promise<void> {
  for (const [size, viewport] of Object.entries({ phone: smallPhone, laptop })) {
    await page.setViewportSize(viewport)
    await picture(page, `guests-${name}-${size}`)
  }
}

suite('guests', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())

  test('an invited guest reads that they are one and votes for a member, and the chair calls a guest in the hall', async (t) => {
    const club = await openAssociation(t)
    await club.ok('PUT', '/association', { name: 'Lindenhof', language: 'en', zone: 'Europe/Berlin' })
    const [ada, bo] = await club.addMembers([{ name: 'Ada Müller' }, { name: 'Bo Ek' }])
    const id = await club.schedule(ada)
    await club.run('links', String(id))
    const office = await club.visit(t, browser, `meeting/${id}`, { viewport: smallPhone })
    await pressInMore(office.getByRole('link', { name: 'Invite a guest' }))
    await office.getByLabel('Name', { exact: true }).fill('Greta Gast')
    await scrollAndPress(button(office, 'Add the guest'))
    await assertInSight(office.getByText('Greta Gast'), office.getByRole('link', { name: 'their links' }))
    await look(office, 'organiser')
    const [{ id: greta }] = (await club.ok('GET', `/meetings/${id}`)).guests

    const keys = await club.keys(id)
    const enter = (who: number, viewport) =>
      openPage(t, browser, club.plenum, `/meeting/${id}/${keys.get(who)}`, { viewport })
    const guest = await enter(greta, smallPhone)
    await assertFits(guest, 'guest', said(guest, 'You are a guest'), guest.getByText('Guest: Greta Gast'))
    assert.equal(await guest.locator('.step-foot button').count(), 0)

    const chair = await club.join(id, ada)
    const mandates = { ...secretRules.mandates, guests: true }
    const motion = { type: 'newpoll', kind: 'motion', minutes: 5 }
    await askAll(chair, { type: 'rules', rules: { ...secretRules, mandates } }, { type: 'open' })
    await chair.line('Members on the roll: 2')
    await askAll(chair, { ...motion, question: 'New roof?' })
    await assertFits(
      guest,
      'guest-no-vote',
      said(guest, 'You do not vote on this'),
      said(guest, 'You are a guest'),
    )
    await askAll(chair, { type: 'vote', question: 'New roof?', vote: 0 })
    await askAll(
      chair,
      { type: 'mandate', principal: bo, holder: greta },
      { ...motion, question: 'New lift?' },
    )
    await assertFits(
      guest,
      'guest-holder',
      said(guest, 'Bo Ek'),
      guest.getByRole('radio', { name: 'No', exact: true }),
    )
    await press(guest.getByRole('radio', { name: 'No', exact: true }))
    await press(guest.locator('.step-foot .main').filter({ hasText: 'No' }))
    await askAll(chair, { type: 'vote', question: 'New lift?', vote: 0 })
    assert.deepEqual((await chair.next('pollend', ({ data }) => data.number === 2)).data.tally, [1, 1, 0])

    const desk = await enter(ada, laptop)
    await press(desk.locator('.desk-speakers .link'))
    await desk.getByLabel('Name of a guest in the hall').fill('Mayor Lind')
    await press(button(desk, 'Add the guest'))
    const call = desk.locator('.desk-speakers').getByRole('button', { name: 'Mayor Lind (guest)' }).first()
    await call.waitFor()
    await look(desk, 'desk')
    await press(call)
    await guest.getByText('Mayor Lind is speaking').first().waitFor({ state: 'attached' })
  })
})
