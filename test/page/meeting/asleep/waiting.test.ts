import { after, suite, test } from 'node:test'
import { assertAccessible, launchChromium, noChromium, picture, visit } from '../../../support/browser.ts'
import { goOn, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { checkerOf, draw, secretPollOf, stampOf } from '../../../support/secret-vote.ts'
import { openServerFixture } from '../../../support/server-fixture.ts'
import { openSleepyHall } from '../../../support/sleepy-hall.ts'
import { until } from '../../../support/until.ts'

suite('a desk that waits for somebody', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())

  test('the plain desk names a member whose phone is locked, and can end the poll without them', async (t) => {
    const fixture = await openServerFixture(t, { grace: 0, origin: '*' })
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(fixture.db.sql, plenum, 2, { state: 1, allowrejoin: true })
    const chair = await visit(t, browser, plenum, meeting, 0)
    await (await meeting.join(1)).reset()
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByLabel('Question').fill('Lunch?')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    await chair.getByRole('radio', { name: 'Yes' }).check()
    await chair.getByRole('button', { name: 'Vote “Yes”' }).click()
    const waits = chair.getByText('The poll also waits for these')
    for (const viewport of [smallPhone, laptop]) {
      await chair.setViewportSize(viewport)
      await button(chair, 'End the poll …').scrollIntoViewIfNeeded()
      await assertInSight(waits, button(chair, 'End the poll …'))
      await picture(chair, `plain-sleeper-${viewport.width}`)
    }
    await press(button(chair, 'End the poll …'))
    await picture(chair, 'plain-end')
    await press(button(chair.getByRole('dialog'), 'End the poll', { disabled: false }))
    await chair.getByText('“Yes” has the most votes: 1 of 1.').first().waitFor()
  })

  test('just after a secret count, the desk names whom the quorum rests on, and a counted vote can start all the same', async (t) => {
    const { house, meeting, desk, review, stored, result } = await openSleepyHall(t, browser, {
      phones: 0,
      sleepers: 5,
      rules: { quorum: { at: 'vote', persons: 5, represented: true } },
      motions: [{ mode: 'secret' }, {}],
    })
    const voters = []
    for (const one of [1, 2, 3, 4, 5]) voters.push(await meeting.join(one, v1))
    await review(1)
    await goOn(desk, 'Start the vote')
    const checker = await checkerOf(meeting.id, await secretPollOf(voters[0]))
    const ballots = []
    for (const [n, voter] of voters.entries())
      ballots.push(await (await draw(voter, checker, meeting.user(n + 1)))(0))
    await until('the box is open', async () => (await stored()).isBoxOpen, 60_000)
    await voters[4].reset()
    await Promise.all(ballots.map((ballot) => stampOf(house.nodes[0], checker.vote.poll, ballot)))
    await result()

    await goOn(desk, 'Next: Motion 2')
    const hasGone = button(desk, `Has gone: ${meeting.name(5)}`)
    for (const viewport of [smallPhone, laptop]) {
      await desk.setViewportSize(viewport)
      await assertInSight(hasGone, button(desk, 'Put to the vote'))
      await picture(desk, `unsure-quorum-${viewport.width}`)
    }
    await assertAccessible(desk)
    await goOn(desk, 'Put to the vote', 'Start the vote', 'End and count')
    await press(desk.getByRole('dialog').getByRole('checkbox', { name: /^Has gone/ }))
    await press(button(desk.getByRole('dialog'), 'End and count'))
    await assertInSight(desk.getByText('There was no quorum at this vote.', { exact: true }))
  })
})
