import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { askAll, confirm, goOn, mainButton, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, press } from '../../../support/in-sight.ts'
import { assertFits } from '../../../support/member-page.ts'
import { passNight } from '../../../support/overnight.ts'
import { castOn, openSleepyHall } from '../../../support/sleepy-hall.ts'

suite('a break', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())

  test('a phone that stayed open or reconnects asks its member, and one that is opened does not', async (t) => {
    const hall = await openSleepyHall(t, browser, { phones: 3, motions: [{}], rules: { quorum: null } })
    const { desk, phones, meeting, nameOf } = hall
    const [stayer, sleeper, opener] = phones
    const path = `/meeting/${meeting.id}/${meeting.key(0)}/hall`
    const screen = await openPage(t, browser, hall.house.nodes[0], path)
    await press(button(desk, 'More'))
    await press(button(desk, /Adjourn the meeting/))
    await confirm(desk, 'Adjourn')
    const notice = (page) => page.locator('.step-title, .standing').getByText('The meeting is adjourned')
    await assertFits(desk, 'adjourned-desk', notice(desk), mainButton(desk, 'Resume the meeting'))
    await assertFits(stayer.page, 'adjourned-member', notice(stayer.page))
    await assertInSight(notice(screen))
    await picture(screen, 'adjourned-screen')

    await sleeper.does('lock')
    await opener.does('discard')
    await goOn(desk, 'Resume the meeting')
    await sleeper.does('wake')
    await opener.does('wake')
    await hall.review(1)
    await assertInSight(desk.locator('.desk-warning').getByText(`${nameOf(stayer)} and ${nameOf(sleeper)}.`))
    await goOn(desk, 'Start the vote')
    await castOn(opener, 'Yes')
    const answer = ({ page }) => button(page, 'Yes, I am back')
    await assertFits(stayer.page, 'are-you-back', answer(stayer))
    await assertAccessible(stayer.page, 'the question after a break')
    for (const phone of [stayer, sleeper]) {
      await press(answer(phone))
      await castOn(phone, 'Yes')
    }
    assert.deepEqual(await hall.result(), { ending: 'voted', tally: [3, 0, 0] })
  })

  test('the desk asks a chair who forgot to adjourn, and takes the time', async (t) => {
    const hall = await openSleepyHall(t, browser, { phones: 1, motions: [{}] })
    const { desk, sql, meeting, house } = hall
    await hall.checkIn(hall.phones[0])
    await house.nodes[0].kill()
    await passNight(sql, meeting.id)
    await house.fixture.restart(house.nodes[0])
    await desk.reload()
    const yes = 'Yes: take attendance anew'
    const time = desk.getByLabel('If so, when?')
    await assertFits(desk, 'was-adjourned', time, button(desk, 'No, everybody stayed'), mainButton(desk, yes))
    await assertAccessible(desk, 'the question after six hours')
    const anHourLater = new Date(Date.parse(`${await time.inputValue()}Z`) + 3_600_000)
    await time.fill('2999-01-01T00:00')
    await assertInSight(desk.getByText(/^Give a time between/))
    await time.fill(anHourLater.toISOString().slice(0, 16))
    await goOn(desk, yes, 'Next: Motion 1')
    const stored = await sql`
      select (adjourned_at - roll_fixed_at)::text later from plenum.adjournment join plenum.assembly using (meeting_id)
      where meeting_id = ${meeting.id}`
    assert.deepEqual([...stored], [{ later: '01:00:00' }])
  })

  test('a desk that stayed open asks its chair, when another has resumed', async (t) => {
    const { desk, meeting, sql } = await openSleepyHall(t, browser, {
      phones: 0,
      sleepers: 1,
      chairVotes: true,
      motions: [{}],
    })
    await sql`insert into membership_meeting_meetingadmins (meeting_id, member_id) values (${meeting.id}, ${meeting.user(1)})`
    await desk.getByText('1 of 2 present').waitFor()
    await askAll(await meeting.join(1, v1), { type: 'adjourn' }, { type: 'resume' })
    const answer = button(desk, 'Yes, I am back')
    await assertFits(desk, 'are-you-back-desk', answer)
    await press(answer)
    await answer.waitFor({ state: 'detached' })
    await desk.getByText('2 of 2 present').waitFor()
  })
})
