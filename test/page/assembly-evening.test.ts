import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { announced } from '../support/announcements.ts'
import { enroll } from '../support/assembly.ts'
import {
  assertAccessible,
  clickAndConfirm,
  launchChromium,
  noChromium,
  phone,
  picture,
  visit,
  type Visit,
} from '../support/browser.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { checkerOf, draw, secretPollOf, stampOf } from '../support/secret-vote.ts'
import { currentRuntime } from '../support/server.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { openSitePage } from '../support/site-page.ts'

// An evening under formal rules, as its participants see it: one chairs, one takes notes, one votes on a
// phone for two others, one uses only a keyboard and a screen reader, one arrives late on the site's own
// page, and one is removed.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const strip = (page: Page) => page.getByRole('region', { name: 'Quorum' })

/** Tabs to a control and presses Enter. */
async function enter(control: Locator): Promise<void> {
  const page = control.page()
  await control.waitFor()
  for (let presses = 0; (await control.and(page.locator(':focus')).count()) === 0; presses++) {
    assert.ok(presses < 50, 'the Tab key does not lead there')
    await page.keyboard.press('Tab')
  }
  await page.keyboard.press('Enter')
}

/** Moves to the ballot with its shortcut key, and chooses the first answer. */
async function chooseYes(page: Page): Promise<void> {
  const yes = page.getByRole('radio', { name: /^Yes/ })
  await yes.waitFor()
  await page.keyboard.press('F8')
  await yes.and(page.locator(':focus')).waitFor()
  await page.keyboard.press('Space')
}

/** On such a page, ballots are cast without their random delay. */
const hurried = (script = ''): Visit => ({
  beforehand: async (page) => void (await page.addInitScript(`Math.random = () => 0; ${script}`)),
})
const noPointer = `addEventListener('pointerdown', () => console.error('this member has no mouse'), true)`

test(
  'a quorum is missing, then reached; motions are carried, rejected and tied, and a secret vote survives a restart',
  { skip },
  async (t) => {
    const fixture = await openServerFixture(t, { origin: '*', grace: 60 })
    const { sql } = fixture.db
    const plenum = await fixture.start()
    const browser = await launchChromium()
    t.after(() => browser.close())
    const meeting = await createMeetingFixture(sql, plenum, 11, {
      name: 'Annual General Meeting 2026',
      allowrejoin: true,
    })
    // The secretary is an employee, and has no vote.
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9])
    const name = (index: number): string => meeting.name(index)
    // A member on the roll may never have opened the meeting.
    await sql`
      delete from membership_membermeetingkey where meeting_id = ${meeting.id} and member_id = ${meeting.user(6)}`
    const chair = await visit(t, browser, plenum, meeting, 0, hurried())
    const holder = await visit(t, browser, plenum, meeting, 1, {
      ...hurried(),
      viewport: phone,
      hasTouch: true,
    })
    const keys = await visit(t, browser, plenum, meeting, 2, { ...hurried(noPointer), colorScheme: 'dark' })
    const secretary = await visit(t, browser, plenum, meeting, 10)

    // The association's own rules: half of the members must be present. They are explained before they are
    // applied.
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByRole('button', { name: /^Decide by rules/ }).click()
    await chair.getByRole('radio', { name: 'Our own' }).check()
    await chair.getByLabel(/^Quorum, in percent/).fill('50')
    await chair.getByText('At least 50% of the members must be here or represented at the opening.').waitFor()
    await chair.getByLabel('Allow secret votes').check()
    await picture(chair, 'assembly-rules')
    await assertAccessible(chair, 'rules of one’s own')
    await clickAndConfirm(chair, 'Use these rules …', 'Use them')
    for (const page of [chair, holder, keys])
      await strip(page).getByText('3 of 10 here or represented, 5 needed no quorum yet').waitFor()

    await chair.getByRole('region', { name: 'Offices' }).getByLabel('Member').selectOption(name(10))
    await chair.getByRole('button', { name: 'Appoint' }).click()
    await chair.getByText('Add an item', { exact: true }).click()
    await chair.getByLabel('Title', { exact: true }).last().fill('The year 2025')
    await chair.getByRole('button', { name: 'Add to the agenda' }).click()
    await clickAndConfirm(chair, 'Open the meeting …', 'Open the meeting')
    await keys.getByText('Open – on the record').waitFor()
    await chair.getByRole('button', { name: 'Begin “The year 2025”' }).click()
    await secretary.getByLabel('Notes for the minutes').first().fill('The treasurer reported.')
    await secretary.getByText('Saved', { exact: true }).waitFor()
    const ask = async (question: string): Promise<void> => {
      await chair.getByLabel('Question', { exact: true }).fill(question)
      await chair.getByRole('button', { name: 'Start', exact: true }).click()
    }
    await ask('Shall the accounts of 2025 be approved?')
    const warning = chair.getByRole('dialog', { name: 'Start without a quorum?' })
    await warning.getByText(/^3 are here or represented, 5 are needed\./).waitFor()
    await picture(chair, 'assembly-no-quorum')
    await assertAccessible(chair, 'the question whether to go on without a quorum')
    await chair.keyboard.press('Escape')

    // Two paper proxies make it five, which is announced to screen readers.
    await chair.getByText('Record a proxy on paper').click()
    for (const index of [5, 6]) {
      await chair.getByLabel('Who is represented').selectOption(name(index))
      await chair.getByLabel('Who votes for them').selectOption(name(1))
      await chair.getByLabel(/^What you have seen/).fill('letter of 3 March')
      await chair.getByRole('button', { name: 'Record the proxy' }).click()
      await chair.getByText(`${name(1)} votes for ${name(index)}`).waitFor()
    }
    await announced(keys, 'There is a quorum now: 5 of 10 are here or represented.')
    await chair.getByText('Change the roll').click()
    await assertAccessible(chair, 'the desk of an assembly')

    // The holder chooses for everybody at once, and then changes one vote.
    await ask('Shall the accounts of 2025 be approved?')
    await holder.getByText('“Yes” needs more than half of all votes, abstentions included.').waitFor()
    const late = await openSitePage(t, browser, plenum, meeting, 3)
    await chair.getByText('0 of 6 have voted.').waitFor()
    await holder.getByRole('group', { name: 'The same for all' }).getByRole('button', { name: 'Yes' }).click()
    const forOther = holder.getByRole('group', { name: `For ${name(6)}` })
    await forOther.getByRole('radio', { name: 'No' }).check()
    for (const [width, height] of [
      [1280, 800],
      [768, 1024],
      [360, 740],
    ] as const) {
      await holder.setViewportSize({ width, height })
      await picture(holder, `assembly-three-votes-${width}`)
    }
    await assertAccessible(holder, 'a question with three votes')
    // On a phone, in either orientation, the user passes all rows to reach the button.
    for (const size of [{ width: phone.height, height: phone.width }, phone]) {
      await holder.setViewportSize(size)
      await holder.locator('.poll .question').scrollIntoViewIfNeeded()
      const row = await holder.locator('.one-of').last().boundingBox()
      const button = await holder.getByRole('button', { name: 'Cast 3 votes' }).boundingBox()
      assert.ok(row && button && row.y + row.height <= button.y, 'a row is behind the button')
    }
    await holder.getByRole('button', { name: 'Cast 3 votes' }).click()
    await holder.getByText(/^Stored: “Yes”, “Yes”,? and “No”\./).waitFor()

    await chooseYes(keys)
    await keys.keyboard.press('Enter')
    await keys.getByText('Stored: “Yes”.').waitFor()
    await late.getByRole('button', { name: 'Yes' }).click()
    await chair.getByRole('radio', { name: /^Yes/ }).check()
    await chair.getByRole('button', { name: 'Vote “Yes”' }).click()
    const carried = 'Carried: 5 of 6 votes, abstentions included (83.3%); 4 were needed.'
    for (const page of [chair, holder, keys]) await page.locator('.verdict').getByText(carried).waitFor()
    await picture(keys, 'assembly-carried-dark')
    await picture(holder, 'assembly-carried-phone')
    await assertAccessible(holder, 'a result')
    await enter(keys.getByText('Have somebody vote for you'))
    await assertAccessible(keys, 'where one gives a proxy')

    // A hidden vote: nobody sees any votes before the end. One member is removed in the middle of it.
    const removed = await meeting.join(4)
    const modes = chair.getByLabel('Who sees the votes')
    await modes.selectOption('hidden')
    await ask('Shall the fee be doubled?')
    await holder.getByText(/^Nobody sees votes before the end/).waitFor()
    await assertAccessible(holder, 'a hidden question')
    await holder.getByRole('group', { name: 'The same for all' }).getByRole('button', { name: 'No' }).click()
    await holder.getByRole('button', { name: 'Cast 3 votes' }).click()
    await chair.getByText('3 of 7 have voted.').waitFor()
    await chair.getByText('Please end the question first: then the meeting can be finished.').waitFor()
    const finish = chair.getByRole('button', { name: 'Finish the meeting …' })
    assert.equal(await finish.getAttribute('aria-disabled'), 'true')
    assert.ok(!(await keys.locator('.log').textContent())?.includes(`${name(1)} voted No`))
    await chair.getByRole('tab', { name: /^Present/ }).click()
    await clickAndConfirm(chair, `Remove ${name(4)} …`, `Remove ${name(4)}`)
    await removed.next('disconnect')
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await clickAndConfirm(chair, 'End and count …', 'End and count')
    await keys
      .locator('.verdict')
      .getByText(/^Not carried: 0 of 3 votes/)
      .waitFor()
    await late.getByText('Votes for No: ').waitFor()

    // A tie: the rules let the chair decide.
    await ask('Shall we meet in Paris?')
    await holder.getByRole('group', { name: 'For yourself' }).getByRole('radio', { name: 'Yes' }).check()
    await holder.getByRole('button', { name: 'Cast the vote' }).click()
    await late.getByRole('heading', { name: 'Shall we meet in Paris?' }).waitFor()
    await late.getByRole('button', { name: 'No' }).click()
    await chair.getByText('2 of 6 have voted.').waitFor()
    await clickAndConfirm(chair, 'End and count …', 'End and count')
    await keys.locator('.verdict').getByText('Tied: 1 yes and 1 no. The chair decides.').waitFor()
    const tie = chair.getByRole('region', { name: 'Tied' })
    await assertAccessible(chair, 'a tie')
    await tie.getByRole('button', { name: 'Yes' }).click()
    await chair.getByRole('dialog').getByRole('button', { name: 'Decide', disabled: false }).click()
    await keys
      .locator('.verdict')
      .getByText(`Carried. ${name(0)} decided the tie: Yes.`)
      .waitFor()

    // The last vote is secret, and the server is killed with five ballots in the urn.
    // Two more members come, because it takes five people with papers.
    const more = await Promise.all([7, 8].map((index) => meeting.join(index, { protocols: ['plenum.v1'] })))
    await modes.selectOption('secret')
    await ask('Shall the board be discharged?')
    await late.getByRole('button', { name: 'Where do I vote?' }).click()
    await late.getByText('This is a secret ballot: open this meeting on the page of Plenum').waitFor()
    const papers = await Promise.all(
      more.map(async (member, n) => {
        const checker = await checkerOf(meeting.id, await secretPollOf(member))
        return { poll: checker.vote.poll, write: await draw(member, checker, meeting.user(7 + n)) }
      }),
    )
    await chair.getByText('7 of 8 have a ballot paper.').waitFor()
    await enter(keys.getByText('What “secret” means here'))
    await keys.getByText(/could also add ballots, or count before the end/).waitFor()
    await picture(keys, 'assembly-secret-limits')
    await clickAndConfirm(chair, 'Open the urn …', 'Open the urn')
    await late.getByText(`Question 4: no paper: ${name(3)}`).waitFor()
    for (const { poll, write } of papers) await stampOf(plenum, poll, await write(0))
    for (const [n, answer] of ['Yes', 'Yes', 'No'].entries())
      await holder.getByRole('radio', { name: answer }).nth(n).check()
    await picture(holder, 'assembly-secret-phone')
    await clickAndConfirm(holder, 'Review your vote …', 'Into the urn')
    await holder.getByText('It is in the urn.').nth(2).waitFor()
    await plenum.kill()
    await fixture.restart(plenum)
    await chooseYes(keys)
    await enter(keys.getByRole('button', { name: 'Review your vote …' }))
    await enter(keys.getByRole('button', { name: 'Into the urn', disabled: false }))
    await keys.getByRole('status').getByText('It is in the urn.').waitFor()
    assert.equal(await keys.locator('.poll :focus').count(), 1, 'the focus stays with the question')
    await chair.getByText('6 of 8 have voted.').waitFor()
    await picture(secretary, 'assembly-secretary')
    await chair.getByRole('radio', { name: 'Yes' }).check()
    await clickAndConfirm(chair, 'Review your vote …', 'Into the urn')
    await keys.getByRole('status').getByText('Your ballot is one of the 7 that are counted').waitFor()
    await holder.getByText('Your ballots are among the 7 that are counted').waitFor()
    await late.getByText('Carried: 6 of 7 ').waitFor()
    await picture(holder, 'assembly-secret-counted')

    // The record contains it too, as text and as data.
    const record = plenum.url(`/meeting/${meeting.id}/${meeting.key(0)}/record`)
    const html = await (await fetch(record)).text()
    assert.match(html, /<div class="decision">.*?<p[^>]*>Carried: 5 of 6 \(83\.3 %\), 4 needed of all votes/s)
    const { polls } = (await (await fetch(`${record}.json`)).json()) as {
      polls: { decision?: { mode: string; outcome: { carried: boolean } } }[]
    }
    assert.deepEqual(
      polls.map(({ decision }) => [decision?.mode, decision?.outcome.carried]),
      [
        ['named', true],
        ['hidden', false],
        ['named', true],
        ['secret', true],
      ],
    )
  },
)
