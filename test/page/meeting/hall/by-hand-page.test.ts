import { suite, test } from 'node:test'
import { announced } from '../../../support/announcements.ts'
import { noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import { changeTerms, confirm } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone, uprightTablet } from '../../../support/in-sight.ts'
import { put } from '../../../support/meeting-rows.ts'
import { said, stageAssembly, v1 } from '../../../support/member-page.ts'
import { castOn } from '../../../support/sleepy-hall.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { until } from '../../../support/until.ts'

suite('a phone that fails in an open vote', { skip: noChromium }, async () => {
  const served = await servePages(() => [])

  test('the chair switches its member to a hand from the list of the missing, and takes that back', async (t) => {
    const { meeting, chairs, enter, proxy } = await stageAssembly(t, served, 4)
    await chairs({ type: 'open' }, proxy(2, 1))
    await meeting.join(3, v1)
    const page = await enter(1)
    await chairs(put({ question: 'Dress on the green', minutes: 30 }))
    const desk = await visit(t, served.browser, served.plenum, meeting, 0, { viewport: smallPhone })
    await press(button(desk, 'Votes by hand…'))
    const switches = button(desk, 'Votes by hand: Zoë van den Berg')
    for (const viewport of [smallPhone, uprightTablet, laptop]) {
      await desk.setViewportSize(viewport)
      await assertInSight(switches)
      await picture(desk, `by-hand-before-${viewport.width}`)
    }
    await assertInSight(desk.getByText('Zoë van den Berg · holds 1 proxy'))
    await press(switches)
    await assertInSight(
      desk.getByText(
        'Zoë van den Berg votes by hand in this and later votes, and is the proxy for José Núñez.',
      ),
    )
    await announced(page, 'You are listed as voting without a phone')
    await assertInSight(said(page, 'Vote by raising your hand'), said(page, /on behalf of: .*José Núñez/))
    await picture(page, 'by-hand-member')
    for (const viewport of [smallPhone, laptop]) {
      await desk.setViewportSize(viewport)
      await assertInSight(button(desk, 'Waiting for the count in the hall', { disabled: true }))
      await picture(desk, `by-hand-after-${viewport.width}`)
    }
    await press(button(desk, 'Votes by hand: Siobhán O’Brien'))
    await scrollAndPress(button(desk.getByRole('group', { name: 'Zoë van den Berg', exact: true }), 'Yes'))
    await scrollAndPress(button(desk, 'Undo: Zoë van den Berg'))
    await button(desk, /^Enter 0 of 1/).waitFor()
    await castOn({ page }, 'No')
    await desk.getByText('2 of 4 have voted').waitFor()

    await scrollAndPress(button(desk, 'Cancel the vote'))
    await confirm(desk, 'Cancel the vote')
    await desk.setViewportSize(smallPhone)
    await scrollAndPress(button(desk, 'Vote again'))
    await changeTerms(desk)
    await scrollAndPress(desk.getByRole('radio', { name: 'Secret ballot' }))
    const warning = desk.getByText(/^Only Siobhán O’Brien votes on paper/)
    await warning.scrollIntoViewIfNeeded()
    await picture(desk, 'by-hand-later')
  })

  test('a row that has just moved up takes no press', async (t) => {
    const { meeting, chairs } = await stageAssembly(t, served, 3)
    await chairs({ type: 'open' })
    const voters = [await meeting.join(1, v1), await meeting.join(2, v1)]
    await chairs(put({ question: 'Dress', minutes: 30 }))
    const desk = await visit(t, served.browser, served.plenum, meeting, 0, { viewport: laptop })
    const switches = button(desk, /^Votes by hand: /)
    await switches.nth(1).waitFor()
    const isZoeFirst = (await switches.first().getAttribute('aria-label')).includes('Zoë')
    await (
      await switches.nth(1).elementHandle()
    ).evaluate((lower) => {
      new MutationObserver(() => (window.wasHeld ||= lower.ariaDisabled === 'true')).observe(lower, {
        attributes: true,
      })
    })
    voters[isZoeFirst ? 0 : 1].send({ type: 'vote', question: 'Dress', vote: 0 })
    await until('the row was held', () => desk.evaluate('window.wasHeld'), 30_000)
    await assertInSight(switches)
  })
})
