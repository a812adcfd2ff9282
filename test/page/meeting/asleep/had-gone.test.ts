import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { goOn } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { castOn, hasGone, openSleepyHall } from '../../../support/sleepy-hall.ts'

const quorum = { at: 'vote', persons: 3, represented: true }
const noQuorum = (page: Page): Locator => page.getByText('There was no quorum at this vote.', { exact: true })

async function seeAtBothSizes(page: Page, name: string, ...parts: Locator[]): Promise<void> {
  for (const viewport of [smallPhone, laptop]) {
    await page.setViewportSize(viewport)
    await assertInSight(...parts)
    await picture(page, `${name}-${viewport.width}`)
  }
}

suite('somebody has gone home unnoticed', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())

  /** One member has a phone. Two more are checked in that way, and are not connected. */
  async function openHall(t, way: string, terms: object) {
    const plan = { phones: 1, sleepers: 2, sleepersWay: way, rules: { quorum }, motions: [terms] }
    const hall = await openSleepyHall(t, browser, plan)
    await hall.givenUp()
    await hall.review(1)
    await goOn(hall.desk, 'Start the vote')
    return hall
  }

  test('the desk says that the quorum depends on them, and every page says that it was lacking', async (t) => {
    const { house, meeting, desk, phones, result } = await openHall(t, 'device', {})
    const path = `/meeting/${meeting.id}/${meeting.key(0)}/hall`
    const screen = await openPage(t, browser, house.nodes[0], path, { viewport: laptop })
    await castOn(phones[0], 'Yes')
    await goOn(desk, 'End and count')
    const dialog = desk.getByRole('dialog')
    const [tick, count] = [hasGone(desk, meeting.name(3)), button(dialog, 'End and count')]
    await seeAtBothSizes(desk, 'gone-dialog', dialog.getByText(/^The quorum can depend/), tick, count)
    await assertAccessible(desk, 'who has gone')
    await press(tick)
    await press(count)
    await result()
    await assertInSight(noQuorum(screen))
    await picture(screen, 'gone-screen')
    await seeAtBothSizes(phones[0].page, 'gone-phone', noQuorum(phones[0].page))
    await seeAtBothSizes(desk, 'gone-desk', noQuorum(desk))
    await goOn(desk, 'Next: the end of the meeting')
    await seeAtBothSizes(
      desk,
      'gone-closing',
      desk.locator('.desk-decisions').getByText('Resolved · no quorum'),
    )
  })

  test('a count with too few hands asks who has gone as it is confirmed', async (t) => {
    const { sql, meeting, desk, result } = await openHall(t, 'paper', { manner: 'hands' })
    await desk.getByLabel('Yes', { exact: true }).fill('2')
    await press(button(desk, 'Enter 2 of 3 votes'))
    await goOn(desk, 'Confirm the count in the hall')
    const [tick, confirm] = [
      hasGone(desk, meeting.name(3)),
      button(desk.getByRole('dialog'), 'Confirm the count in the hall'),
    ]
    await seeAtBothSizes(desk, 'gone-hands', tick, confirm)
    await press(tick)
    await press(confirm)
    await result()
    const [{ outcome }] = await sql`select outcome from plenum.poll where meeting_id = ${meeting.id}`
    assert.deepEqual(outcome.attendance.gone, [meeting.user(3)])
  })

  test('a meeting with a call and no place checks nobody in with a phone', async (t) => {
    const details = { call: 'https://call.example.org/room', place: '' }
    const { meeting, desk } = await openSleepyHall(t, browser, { phones: 1, details, motions: [{}] })
    await press(button(desk, 'More'))
    await press(button(desk, 'Check-in at the door'))
    const ways = desk.getByRole('group', { name: meeting.name(1), exact: true })
    await seeAtBothSizes(desk, 'door-online', button(ways, 'No phone'))
    assert.equal(await button(ways, 'With a phone').count(), 0)
  })
})
