import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { changeTerms, confirm, goOn, mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, settled, smallPhone } from '../../../support/in-sight.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { said } from '../../../support/member-page.ts'
import { type Phone, showing } from '../../../support/phone.ts'
import { castButton, castOn, hasGone, hasPapers, openSleepyHall } from '../../../support/sleepy-hall.ts'
import { until } from '../../../support/until.ts'

const all = (phones: Phone[], act: 'lock' | 'wake') => Promise.all(phones.map((phone) => phone.does(act)))

async function see(desk: Page, name: string, ...controls: Locator[]): Promise<void> {
  for (const viewport of [smallPhone, laptop]) {
    await desk.setViewportSize(viewport)
    await settled(desk.locator('html'))
    for (const control of controls) await control.waitFor()
    await picture(desk, `asleep-${name}-${viewport.width}`)
    await assertInSight(...controls)
  }
}

async function boxOpens(desk: Page): Promise<void> {
  await desk.getByText(/^Ballots in the box: /).waitFor()
}

suite('phones in pockets', { skip: noChromium }, async () => {
  const browser = await launchChromium()
  after(() => browser.close())

  test('an evening of 20 phones that sleep between votes and lock at each press counts every vote', async (t) => {
    const hall = await openSleepyHall(t, browser, {
      phones: 20,
      proxies: 2,
      motions: [{}, { mode: 'secret' }],
    })
    const { desk, phones } = hall
    const vote = async (some: Phone[], answer: string): Promise<void> => {
      const locked = []
      for (const phone of some) {
        await phone.does('wake')
        await castOn(phone, answer)
        locked.push(phone.does('lock'))
      }
      await Promise.all(locked)
    }
    await all(phones.slice(0, 17), 'lock')
    await hall.givenUp()
    await hall.review(1)
    await see(desk, 'review', desk.getByText(/and 11 others. Ask them to open their page/))
    await changeTerms(desk)
    assert.equal(await desk.getByLabel('Time to vote').inputValue(), '120')
    await goOn(desk, 'Start the vote')
    for (const phone of phones.slice(17)) await castOn(phone, 'Yes')
    await see(desk, 'voting', desk.getByText('3 of 22 have voted'), desk.getByText('The vote waits for them'))
    await assertAccessible(desk, 'a vote that waits')
    await assertInSight(said(phones[19].page, '3 of 22 have voted'))
    for (const page of [desk, phones[19].page]) assert.equal(await page.getByRole('timer').count(), 0)
    await goOn(desk, 'End and count')
    await see(desk, 'ask', desk.getByRole('dialog').getByText('19 votes are missing'), button(desk, 'Back'))
    await confirm(desk, 'Back')
    await all(phones.slice(17), 'lock')
    await vote(phones.slice(0, 17), 'No')
    assert.deepEqual(await hall.result(), { ending: 'voted', tally: [3, 19, 0] })

    await all(phones.slice(14), 'wake')
    await hall.givenUp()
    await hall.review(2)
    await goOn(desk, 'Start the vote')
    await see(desk, 'papers', desk.getByText('6 of 22 have a ballot'))
    await all(phones.slice(14), 'lock')
    for (const phone of phones.slice(0, 14)) {
      await phone.does('wake')
      await hasPapers(phone)
      await phone.does(phone === phones[3] ? 'discard' : 'lock')
    }
    await boxOpens(desk)
    await vote(phones.slice(0, 8), 'Yes')
    await see(desk, 'box', desk.getByText('Ballots in the box: 10 of the 22'))
    await vote(phones.slice(8), 'No')
    assert.deepEqual(await hall.result(), { ending: 'voted', tally: [10, 12, 0] })
    await phones[0].does('wake')
    await phones[0].page.getByText('Your 3 ballots were counted').waitFor()
  })

  test('30 sealed ballots leave a phone at its lock, also one that is signed later, and an old tab follows a new one', async (t) => {
    const motions = [{ mode: 'secret', seal: 'tellers' }]
    const hall = await openSleepyHall(t, browser, { phones: 5, proxies: 29, motions })
    const [holder, hasty, twoTabs, ...others] = hall.phones
    const inBox = (n: number) => until(`${n} ballots`, async () => (await hall.stored()).inBox === n, 15_000)
    await hall.review(1)
    await goOn(hall.desk, 'Start the vote')
    await boxOpens(hall.desk)
    await castOn(holder, 'No')
    await said(holder.page, 'Your ballots are on their way').waitFor()
    await picture(holder.page, 'asleep-on-its-way')
    await holder.does('discard')
    await inBox(30)

    // A hidden page's timers may not fire for minutes.
    await press(hasty.page.getByRole('radio', { name: 'Yes' }))
    await hasty.page.evaluate(`addEventListener('click', () => {
      window.frameTypes = []
      const { send } = WebSocket.prototype
      WebSocket.prototype.send = function (text) {
        frameTypes.push(JSON.parse(text).type)
        send.call(this, text)
      }
      window.setTimeout = () => 0
      ${showing('hidden')}
    })`)
    await press(castButton(hasty, 'Yes'))
    await inBox(31)
    assert.equal(await hasty.page.evaluate(`frameTypes.includes('sleep')`), false)

    const page = await twoTabs.page.context().newPage()
    await page.goto(twoTabs.page.url())
    await castOn({ page }, 'Yes')
    await page.evaluate(showing('hidden'))
    await said(page, 'Your ballot is in the box').waitFor()
    await press(twoTabs.page.locator('.gone').getByRole('button'))
    await assertInSight(said(twoTabs.page, 'Your ballot is in the box'))

    await holder.does('wake')
    await said(holder.page, 'Your 30 ballots are in the box').waitFor({ timeout: 90_000 })
    for (const phone of others) await castOn(phone, 'Yes')
    await all(others, 'lock')
    assert.deepEqual(await hall.result(), { ending: 'voted', tally: [4, 30, 0] })
  })

  test('a secret ballot asks for open pages while too few are awake, and while the server is away', async (t) => {
    const hall = await openSleepyHall(t, browser, { phones: 5, motions: [{ mode: 'secret' }] })
    const { desk, phones } = hall
    await all(phones.slice(2), 'lock')
    await hall.givenUp()
    await hall.review(1)
    await see(desk, 'few', desk.getByText('some are not connected'))
    await all(phones.slice(2), 'wake')
    await desk.getByText('needs five voters').waitFor({ state: 'detached' })
    await goOn(desk, 'Start the vote')
    await boxOpens(desk)
    await phones[0].page.getByRole('radio', { name: 'Yes' }).waitFor()
    await hall.house.nodes[0].stop()
    await castOn(phones[0], 'Yes')
    await assertInSight(phones[0].page.getByText('Keep this page open and your phone unlocked'))
    await picture(phones[0].page, 'asleep-offline')
  })

  test('the desk blames sleeping phones for a missing quorum, and names them while hands are counted', async (t) => {
    const quorum = { at: 'vote', persons: 3, represented: true }
    const hall = await openSleepyHall(t, browser, {
      phones: 3,
      rules: { quorum },
      motions: [{ manner: 'hands' }],
    })
    const { desk, phones } = hall
    await phones[2].does('lock')
    await hall.givenUp()
    await hall.review(1)
    await see(desk, 'short', desk.getByText('not connected count as absent'))
    await goOn(desk, 'Start without a quorum')
    await desk.getByLabel('Yes', { exact: true }).waitFor()
    await see(desk, 'hands', desk.getByText(`in the background: ${hall.nameOf(phones[2])}`))
  })

  test('before the opening, the desk warns of phones that have fallen asleep', async (t) => {
    const hall = await openSleepyHall(t, browser, { phones: 2, motions: [{}], isPending: true })
    await hall.phones[1].does('lock')
    await hall.givenUp()
    await press(button(hall.desk, 'Skip the rest'))
    await goOn(hall.desk, 'Next: the opening')
    await see(hall.desk, 'arrival', hall.desk.getByText('count as absent'))
  })

  test('where latecomers have no vote the desk asks first, and ticking who is in the room keeps their votes', async (t) => {
    const hall = await openSleepyHall(t, browser, {
      phones: 3,
      rules: { latecomersVote: false },
      motions: [{}, {}],
    })
    const { desk, nameOf } = hall
    const [awake, inRoom, atHome] = hall.phones
    await all([inRoom, atHome], 'lock')
    await hall.givenUp()
    await hall.review(1)
    await goOn(desk, 'Start the vote')
    await see(desk, 'start', hasGone(desk, nameOf(inRoom)), button(desk, 'Start without them'))
    await confirm(desk, 'Back')
    await press(button(desk, 'Tick who is in the room'))
    // The list is longer than this window.
    const usual = desk.viewportSize()
    await desk.setViewportSize({ width: 360, height: 420 })
    await desk.getByRole('checkbox', { name: 'All of them' }).waitFor()
    await assertInSight(button(desk, 'Cancel'))
    await picture(desk, 'room-above-tabs')
    await desk.setViewportSize(usual)
    await press(desk.getByRole('checkbox', { name: 'All of them' }))
    await press(desk.getByRole('checkbox', { name: nameOf(atHome) }))
    await see(desk, 'room', button(desk, 'Check in 2'))
    await assertAccessible(desk, 'who is in the room')
    await press(button(desk, 'Check in 2'))
    await desk.getByText(`in the background: ${nameOf(atHome)}.`).waitFor()
    await goOn(desk, 'Start the vote')
    await press(hasGone(desk, nameOf(atHome)))
    await confirm(desk, 'Start without them')
    await castOn(awake, 'Yes')
    await inRoom.does('wake')
    await castOn(inRoom, 'No')
    assert.deepEqual(await hall.result(), { ending: 'voted', tally: [1, 1, 0] })
    await hall.review(2)
    await goOn(desk, 'Start the vote')
    await mainButton(desk, 'End and count').waitFor()
  })

  test('the chair hears that her own ballot is missing, in an open vote and in a secret one', async (t) => {
    const hall = await openSleepyHall(t, browser, {
      phones: 4,
      chairVotes: true,
      motions: [{}, { mode: 'secret' }],
    })
    const { desk, phones } = hall
    const warning = desk.getByRole('dialog').getByText('Your own vote is not cast yet.')
    for (const motion of [1, 2]) {
      await hall.review(motion)
      await goOn(desk, 'Start the vote')
      if (motion === 2) await boxOpens(desk)
      await goOn(desk, 'End and count')
      await see(desk, `own-vote-${motion}`, warning)
      await confirm(desk, 'Back')
      await castOn({ page: desk }, 'Yes')
      await goOn(desk, 'End and count')
      await desk
        .getByRole('dialog')
        .getByText(/votes are missing/)
        .waitFor()
      await warning.waitFor({ state: 'detached' })
      await confirm(desk, 'Back')
      for (const phone of phones) await castOn(phone, 'No')
      assert.deepEqual(await hall.result(), { ending: 'voted', tally: [1, 4, 0] })
    }
  })

  test('each of 40 missing persons has a row, and the last can be marked as gone', async (t) => {
    const hall = await openSleepyHall(t, browser, { phones: 1, sleepers: 40, motions: [{}, {}] })
    const { desk, meeting, phones } = hall
    await hall.givenUp()
    await hall.review(1)
    await goOn(desk, 'Start the vote')
    await castOn(phones[0], 'Yes')
    await press(desk.getByText('34 others'))
    assert.equal(await desk.locator('.desk-missing li').count(), 40)
    await goOn(desk, 'End and count')
    await see(desk, 'many', hasGone(desk, meeting.name(2)), button(desk.getByRole('dialog'), 'End and count'))
    await scrollAndPress(hasGone(desk, meeting.name(41)))
    await confirm(desk, 'End and count')
    await hall.result()
    await hall.review(2)
    await goOn(desk, 'Start the vote')
    await desk.getByText('0 of 40 have voted').waitFor()
  })

  test('a raised hand stays on the desk’s list while its phone is locked, and can be called', async (t) => {
    const hall = await openSleepyHall(t, browser, { phones: 2, nodes: 2, motions: [{}] })
    const { desk, phones } = hall
    const call = (phone: Phone) => button(desk, `Call ${hall.nameOf(phone)}`)
    await press(button(phones[0].page, 'Raise hand'))
    await call(phones[0]).waitFor()
    await phones[0].does('lock')
    await hall.givenUp()
    await press(button(phones[1].page, 'Raise hand'))
    await call(phones[1]).waitFor()
    await picture(desk, 'asleep-hand')
    await press(call(phones[0]))
    await assertInSight(desk.getByText(`${hall.nameOf(phones[0])} is speaking`))
  })

  test('once a short time is up no page offers the ballot, and the desk offers time from now', async (t) => {
    const hall = await openSleepyHall(t, browser, { phones: 1, proxies: 1, motions: [{ minutes: 1 }] })
    const { desk, meeting, house } = hall
    const [phone] = hall.phones
    const screen = await openPage(t, browser, house.nodes[0], `/meeting/${meeting.id}/${meeting.key(0)}/hall`)
    await press(button(desk, 'More'))
    await press(button(desk, 'Check-in at the door'))
    await press(button(desk.getByRole('group', { name: meeting.name(2) }), 'No phone'))
    await press(desk.locator('.desk-buttons button'))
    await hall.review(1)
    await goOn(desk, 'Start the vote')
    await assertInSight(phone.page.getByRole('timer'), phone.page.getByRole('radio', { name: 'Yes' }))
    await said(phone.page, 'The time to vote is over').waitFor({ timeout: 120_000 })
    assert.equal(await phone.page.getByRole('radio').count(), 0)
    await picture(phone.page, 'asleep-time-over')
    await assertInSight(screen.getByText('The time to vote is over'))
    await see(desk, 'time-up', button(desk, '1 minute from now'))
    await desk.setViewportSize(smallPhone)
    const label = desk.locator('.desk-buttons > .main > span')
    assert.ok(
      await label.evaluate((span) => span.scrollHeight <= span.clientHeight + 2),
      'the label is whole',
    )
    await press(button(desk, '1 minute from now'))
    await castOn(phone, 'Yes')
    await assertInSight(said(phone.page, 'Your vote is cast'))
  })
})
