// The same evening in a hall, online and in both: one member sleeps through a vote, and one goes home without a word.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { confirm, goOn } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, settled, smallPhone } from '../../../support/in-sight.ts'
import { castOn, hasGone, openSleepyHall } from '../../../support/sleepy-hall.ts'

const place = 'The boathouse'
const call = 'https://call.example.org/rowers'

/** How many were truly there at each vote. The first member holds a proxy. */
const truth = [4, 4, 3, 3]

/**
 * `checkedIn` are the first so many members. `attendance` is that at each vote's start: it lacks a sleeper who is not
 * checked in, and has a leaver who still is. `couldVote` also has those who woke in time, and lacks the leaver once they are marked.
 */
const evenings = {
  hall: { details: { place }, checkedIn: 3, attendance: [4, 4, 4, 3], couldVote: truth },
  online: { details: { call }, checkedIn: 0, attendance: [4, 3, 2, 3], couldVote: [4, 3, 3, 3] },
  hybrid: { details: { place, call }, checkedIn: 2, attendance: [4, 3, 3, 3], couldVote: [4, 3, 3, 3] },
}

suite('who is here', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())

  for (const [venue, { details, checkedIn, ...expected }] of Object.entries(evenings))
    test(`${venue}: votes wait for a sleeper, and for a leaver until the chair marks them as gone`, async (t) => {
      const motions = [{}, {}, {}, {}, { manner: 'paper' }]
      const hall = await openSleepyHall(t, browser, { phones: 3, proxies: 1, details, motions })
      const { desk, phones, nameOf } = hall
      const [holder, leaver, sleeper] = phones
      const dialog = desk.getByRole('dialog')
      const byHand = (phone) => desk.getByRole('button', { name: `Votes by hand: ${nameOf(phone)}` })
      async function see(name: string, ...controls): Promise<void> {
        for (const viewport of [smallPhone, laptop]) {
          await desk.setViewportSize(viewport)
          await settled(desk.locator('html'))
          await picture(desk, `evening-${venue}-${name}-${viewport.width}`)
          await assertInSight(...controls)
        }
      }
      async function start(motion: number, ...voters): Promise<void> {
        await hall.givenUp()
        await hall.review(motion)
        await goOn(desk, 'Start the vote')
        for (const phone of voters) await castOn(phone, 'Yes')
      }

      await press(button(desk, 'More'))
      await button(desk, 'Check-in at the door').waitFor()
      assert.equal(await button(desk, 'Tick who is in the room').count(), Number(venue === 'hall'))
      await press(desk.locator('.desk-buttons button'))
      if (checkedIn > 0) await hall.checkIn(...phones.slice(0, checkedIn))
      await start(1, ...phones)
      assert.deepEqual(await hall.result(), { ending: 'voted', tally: [4, 0, 0] })

      await sleeper.does('lock')
      await start(2, holder, leaver)
      await goOn(desk, 'End and count')
      assert.equal(await hasGone(desk, nameOf(sleeper)).isChecked(), false)
      await confirm(desk, 'End and count')
      assert.deepEqual(await hall.result(), { ending: 'ended', tally: [3, 0, 0] })

      await leaver.does('discard')
      await start(3)
      await desk
        .getByText(`${nameOf(leaver)} · ${checkedIn > 0 ? 'in the hall, ' : ''}not connected`)
        .waitFor()
      await see('missing', desk.getByText('Ask them to open their page.'))
      if (venue !== 'online') await byHand(leaver).waitFor()
      assert.deepEqual(
        [await byHand(leaver).count(), await byHand(sleeper).count()],
        [Number(venue !== 'online'), Number(venue === 'hall')],
      )
      await goOn(desk, 'End and count')
      await see(
        'dialog',
        hasGone(desk, nameOf(leaver)),
        dialog.getByText('holds 1 proxy'),
        button(dialog, 'End and count'),
      )
      assert.equal(await dialog.getByRole('checkbox').count(), 2)
      await assertAccessible(desk, 'who has gone')
      await confirm(desk, 'Back')
      await castOn(holder, 'Yes')
      await sleeper.does('wake')
      await castOn(sleeper, 'No')
      await goOn(desk, 'End and count')
      await hasGone(desk, nameOf(sleeper)).waitFor({ state: 'detached' })
      await press(hasGone(desk, nameOf(leaver)))
      await confirm(desk, 'End and count')
      assert.deepEqual(await hall.result(), { ending: 'ended', tally: [2, 1, 0] })

      await start(4, holder, sleeper)
      assert.deepEqual(await hall.result(), { ending: 'voted', tally: [3, 0, 0] })

      const polls =
        await hall.sql`select census, outcome from plenum.poll where meeting_id = ${hall.meeting.id} order by id`
      const attendance = polls.map(({ census }) => census.present + census.represented)
      const couldVote = polls.map(({ outcome }) => outcome.electors)
      t.diagnostic(JSON.stringify({ truth, attendance, couldVote }))
      assert.deepEqual({ attendance, couldVote }, expected)

      await hall.review(5)
      await desk.getByText('Nobody votes on a device').waitFor()
      const warning = desk.getByText('Members on the call cannot vote on ballot papers')
      assert.equal(await warning.count(), Number(venue !== 'hall'))
      if (venue === 'hybrid') await picture(desk, 'evening-hybrid-paper')
    })
})
