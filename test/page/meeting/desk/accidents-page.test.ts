import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { ask, enroll } from '../../../support/assembly.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { createDatabase } from '../../../support/database.ts'
import { askAll, missingList } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { createMeetingFixture, type MeetingFixture } from '../../../support/meeting-fixture.ts'
import {
  checkerOf,
  draw,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../../support/secret-vote.ts'
import { currentRuntime, startPlenum } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const v1 = { protocols: ['plenum.v1'] }
const small = { width: 360, height: 660 }

async function castAll(page: Page): Promise<void> {
  await press(page.getByRole('radio', { name: 'Yes' }))
  await press(button(page, /^(Vote Yes|Cast 2 votes: Yes)$/))
  await page
    .getByRole('main')
    .getByText(/ in the box$/)
    .first()
    .waitFor()
}

suite('accidents of an assembly in the browser', { skip }, async () => {
  const db = await createDatabase()
  const settings = { database: db.url, origin: '*', grace: 0, flags: ['-rate', '0'] }
  let plenum = await startPlenum(settings)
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
      beforehand: async (page) => {
        await page.addInitScript('Math.random = () => 0')
      },
    })

  test('the chair sees who is at the door during a vote, and one press brings the waiting page in', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 5)
    await enroll(db.sql, meeting, [0, 1, 2, 3])
    const [opener, lost] = [await meeting.join(0, v1), await meeting.join(2, v1)]
    await meeting.join(3, v1)
    await askAll(
      opener,
      { type: 'rules', rules: { ...secretRules, latecomersVote: false } },
      { type: 'open' },
      { type: 'newpoll', question: 'Tea?', kind: 'motion', minutes: 5 },
    )
    const chair = await visit(t, meeting, 0)
    const late = await visit(t, meeting, 1)
    await late.getByRole('heading', { name: 'The chair has been told' }).waitFor()
    await meeting.connect(4, v1)
    await lost.reset()
    const admit = button(chair, `Admit ${meeting.name(1)}`)
    await button(chair, `2 at the door: ${meeting.name(1)}`).waitFor()
    const missing = missingList(chair, `${meeting.name(2)} · not connected`, 'you', meeting.name(3))
    for (const viewport of [small, laptop]) {
      await chair.setViewportSize(viewport)
      await chair.getByRole('tablist').waitFor({ state: viewport === small ? 'visible' : 'detached' })
      await assertInSight(
        admit,
        missing,
        chair.getByRole('radio', { name: 'Abstain' }),
        chair.getByRole('timer'),
      )
      await picture(chair, `door-${viewport.width}`)
      await assertAccessible(chair, 'the door during a vote')
    }
    await press(admit)
    await late.locator('.member').waitFor()
    await press(button(chair, `1 at the door: ${meeting.name(4)} (no vote)`))
    await press(button(chair.locator('.desk-stage'), /^Admit/))
    await chair.getByText('Nobody is waiting.').waitFor()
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
    await holder.getByText('Your 2 ballot papers are ready').first().waitFor()
    await robbed.getByText('Your ballot paper is ready').first().waitFor()
    await robbed.getByText(/^Stay with this device and window/).waitFor()
    await picture(robbed, 'paper-stay')
    const giver = await visit(t, meeting, 5)
    await giver.getByText(`${meeting.name(3)} has your ballot paper as your proxy`).waitFor()
    await picture(giver, 'paper-with-proxy')
    const papers = await Promise.all(scripts.map((one, n) => draw(one, checker, meeting.user(n))))
    assert.match(await ask(chair, { type: 'openurn' }), /^done$|^The urn is open$/)

    await castAll(robbed)
    const [taken] = await db.sql<{ hash: Buffer }[]>`select hash from plenum.urn where poll_id = ${poll}`
    await castAll(holder)
    const addresses = [holder.url(), robbed.url()] as const
    for (const page of [holder, robbed]) await page.goto('about:blank')
    for (const write of papers) await stampOf(plenum, poll, await write(0))
    await giver.getByText(/This page has counted all 6 ballots/).waitFor()
    assert.equal(await giver.getByText(/in your name/).count(), 0)

    // One page returns during the next question, the other after the meeting, when its ballot has been removed.
    assert.equal(
      await ask(chair, { type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 }),
      'done',
    )
    // A vote stays in front of everything until it is cast.
    const comeBackAndVote = async (page: Page, address: string): Promise<void> => {
      await page.goto(address)
      await press(page.getByRole('radio', { name: 'No' }))
      await press(button(page, 'Vote No'))
    }
    await comeBackAndVote(holder, addresses[0])
    await holder.getByText(/Your 2 ballots were counted/).waitFor()
    await picture(holder, 'recount-late')
    const keeps = (page: Page): Promise<boolean> =>
      page.evaluate('Object.keys(localStorage).some((name) => /:(ballot|vote)\\./.test(name))')
    await until('the ballots are forgotten', async () => !(await keeps(holder)))
    // Without a grace time, the question would end if the only one who has voted were the first to reconnect.
    await holder.goto('about:blank')
    await db.sql`delete from plenum.ballot where hash = ${taken?.hash ?? ''}`
    // The running server has its own copy of the list.
    await plenum.kill()
    plenum = await startPlenum({ ...settings, listen: plenum.listen })
    await comeBackAndVote(robbed, addresses[1])
    await assertInSight(robbed.getByText(/^This page has found a mistake/))
    await picture(robbed, 'recount-ballot')
    await robbed.goto('about:blank')
    assert.equal(await ask(await meeting.join(0, v1), { type: 'finish' }), 'done')
    await robbed.goto(addresses[1])
    await robbed.getByText(/^This page has found a mistake in the count/).waitFor()
    await robbed.getByText('Save the proof').waitFor()
    await picture(robbed, 'recount-after')
    assert.ok(await keeps(robbed))
  })
})
