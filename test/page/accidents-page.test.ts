import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { ask, enroll } from '../support/assembly.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../support/browser.ts'
import { createDatabase } from '../support/database.ts'
import { assertInSight, press, putBallotAside } from '../support/in-sight.ts'
import { createMeetingFixture, type MeetingFixture } from '../support/meeting-fixture.ts'
import { checkerOf, draw, secretMotion, secretPollOf, secretRules, stampOf } from '../support/secret-vote.ts'
import { currentRuntime, startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const v1 = { protocols: ['plenum.v1'] }
const small = { width: 360, height: 660 }

async function castAll(page: Page, papers: number): Promise<void> {
  const answers = page.getByRole('radio', { name: 'Yes' })
  for (let n = 0; n < papers; n++) await answers.nth(n).check()
  await page.getByRole('button', { name: 'Review your vote …' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Into the urn', disabled: false }).click()
  await page
    .getByText('It is in the urn.')
    .nth(papers - 1)
    .waitFor()
}

suite('accidents of an assembly in the browser', { skip }, async () => {
  const db = await createDatabase()
  const plenum = await startPlenum({ database: db.url, origin: '*', grace: 0, flags: ['-rate', '0'] })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })

  const visit = (t: TestContext, meeting: MeetingFixture, index: number, viewport = small): Promise<Page> =>
    openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(index)}`, {
      viewport,
      // Skip the random delays.
      beforehand: async (page) => void (await page.addInitScript('Math.random = () => 0')),
    })

  test('the chair sees a latecomer at the door, and one click brings the waiting page in', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 3)
    await enroll(db.sql, meeting, [0, 1])
    const opener = await meeting.join(0, v1)
    for (const command of [
      { type: 'rules', rules: { ...secretRules, latecomersVote: false } },
      { type: 'open' },
    ])
      assert.equal(await ask(opener, command), 'done')
    const late = await visit(t, meeting, 1)
    await late.getByRole('heading', { name: 'The chair has to let you in' }).waitFor()
    await picture(late, 'lobby-waiting')
    await meeting.connect(2, v1)
    const chair = await visit(t, meeting, 0)
    await chair.getByText(`At the door: ${meeting.name(2)} (not on the roll: no vote)`).waitFor()
    await picture(chair, 'lobby-phone')
    await assertAccessible(chair, 'latecomers at the door')
    await chair.setViewportSize({ width: 1280, height: 720 })
    await picture(chair, 'lobby-desk')
    await chair.getByRole('button', { name: `Let in: ${meeting.name(1)}` }).click()
    await late.getByText('2 of 2 here or represented').waitFor()
    await chair.getByRole('button', { name: 'Later', exact: true }).click()
    await chair.getByRole('button', { name: 'One more is at the door' }).waitFor()
  })

  test('a chair with a ballot in front still sees the door, and the desk names who has gone without voting', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 4)
    await enroll(db.sql, meeting, [0, 1, 2, 3])
    const [opener, lost] = [await meeting.join(0, v1), await meeting.join(1, v1)]
    await meeting.join(2, v1)
    for (const command of [
      { type: 'rules', rules: { ...secretRules, latecomersVote: false } },
      { type: 'open' },
      { type: 'newpoll', question: 'Tea?', kind: 'motion', minutes: 5 },
    ])
      assert.equal(await ask(opener, command), 'done')
    const chair = await visit(t, meeting, 0)
    await chair.locator('.poll.front').waitFor()
    await meeting.connect(3, v1)
    const admit = chair.getByRole('button', { name: `Let in: ${meeting.name(3)}` })
    await assertInSight(admit, chair.getByRole('radio', { name: 'Abstain' }), chair.getByRole('timer'))
    await picture(chair, 'lobby-ballot')
    await assertAccessible(chair, 'the door above a ballot')
    await press(admit)
    await chair.locator('.lobby').waitFor({ state: 'detached' })
    await putBallotAside(chair)
    await lost.close()
    await press(chair.getByRole('tab').last())
    await chair
      .locator('details', { hasText: 'Gone without having voted: 1' })
      .getByText(meeting.name(1))
      .waitFor()
  })

  test('a holder casts the paper of a giver who has arrived, and pages that are reopened later check their ballots', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 6)
    await enroll(db.sql, meeting, [0, 1, 2, 3, 4, 5])
    const scripts = await Promise.all([0, 1, 2].map((index) => meeting.join(index, v1)))
    const [chair] = scripts
    assert.ok(chair)
    const [holder, robbed] = [await visit(t, meeting, 3), await visit(t, meeting, 4)]
    for (const n of [3, 4]) await chair.line(`Member ${meeting.name(n)} joined the meeting`)
    const letter = { type: 'mandate', principal: meeting.user(5), holder: meeting.user(3) }
    for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }, letter, secretMotion])
      assert.equal(await ask(chair, command), 'done')
    const checker = await checkerOf(meeting.id, await secretPollOf(chair))
    const { poll } = checker.vote
    await holder.getByText('Your ballot paper is ready.').nth(1).waitFor()
    await robbed.getByText('Your ballot paper is ready.').waitFor()
    await robbed.getByText(/^Stay with this device and window/).waitFor()
    await picture(robbed, 'paper-stay')
    const giver = await visit(t, meeting, 5)
    await giver.getByText(`${meeting.name(3)} has drawn your ballot paper as your proxy`).waitFor()
    await picture(giver, 'paper-with-proxy')
    await assertInSight(giver.getByRole('tab', { name: /^Present/ }))
    const papers = await Promise.all(scripts.map((one, n) => draw(one, checker, meeting.user(n))))
    assert.match(await ask(chair, { type: 'openurn' }), /^done$|^The urn is open$/)

    await castAll(robbed, 1)
    const [taken] = await db.sql<{ hash: Buffer }[]>`select hash from plenum.urn where poll_id = ${poll}`
    await castAll(holder, 2)
    const addresses = [holder.url(), robbed.url()] as const
    for (const page of [holder, robbed]) await page.goto('about:blank')
    for (const write of papers) await stampOf(plenum, poll, await write(0))
    await giver.getByText(/^This page has counted all 6 ballots/).waitFor()
    assert.equal(await giver.getByText(/in your name/).count(), 0)

    // One page returns during the next question, the other after the meeting, when its ballot has been removed.
    assert.equal(
      await ask(chair, { type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 }),
      'done',
    )
    await holder.goto(addresses[0])
    await putBallotAside(holder)
    await holder.getByText(/^Your ballots are among the 6 that are counted/).waitFor()
    await picture(holder, 'recount-late')
    const keeps = (page: Page): Promise<boolean> =>
      page.evaluate('Object.keys(localStorage).some((name) => /:(ballot|vote)\\./.test(name))')
    await until('the ballots are forgotten', async () => !(await keeps(holder)))
    await db.sql`delete from plenum.ballot where hash = ${taken?.hash ?? ''}`
    await robbed.goto(addresses[1])
    await robbed.locator('.poll.front').waitFor()
    await assertInSight(robbed.locator('.recount.wrong strong'), robbed.getByRole('radio', { name: 'No' }))
    await picture(robbed, 'recount-ballot')
    await robbed.goto('about:blank')
    assert.equal(await ask(chair, { type: 'finish' }), 'done')
    await robbed.goto(addresses[1])
    await robbed.getByText(/^This page has found a mistake in the count/).waitFor()
    await robbed.getByRole('link', { name: 'What proves it' }).waitFor()
    await picture(robbed, 'recount-after')
    assert.ok(await keeps(robbed))
  })
})
