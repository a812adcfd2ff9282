import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { ask } from '../../support/assembly.ts'
import { noChromium, picture, servePages, visit } from '../../support/browser.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { currentRuntime } from '../../support/server.ts'
import { scaledTimeout } from '../../support/timeouts.ts'
import { until } from '../../support/until.ts'

// These tests check how much room polls, results, arrivals and departures leave for the conversation.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('polls and conversation on one screen', { skip }, async () => {
  const { sql, plenum, browser } = await servePages((origin) => [
    '-rate',
    '0',
    '-chat',
    '-document',
    '-document-origin',
    origin,
  ])

  const field = (page: Page) => page.getByLabel('Your message')
  /** How much of the log is visible, in lines of text. */
  const linesSeen = (page: Page): Promise<number> =>
    page.evaluate<number>(`(() => {
      const log = document.querySelector('.log')
      return log.clientHeight / parseFloat(getComputedStyle(log).lineHeight)
    })()`)
  const isOnScreen = async (page: Page): Promise<boolean> => {
    const box = await field(page).boundingBox()
    return box !== null && box.y >= 0 && box.y + box.height <= (page.viewportSize()?.height ?? 0)
  }
  const say = async (page: Page, text: string): Promise<void> => {
    await field(page).fill(text)
    await field(page).press('Control+Enter')
  }
  const isAtEnd = (page: Page) =>
    page.locator('.log').evaluate((log) => log.scrollHeight - log.scrollTop - log.clientHeight < 5)

  const long = 'An answer that is so long that five of them do not fit beside each other at all'
  const newpoll = (question: string, answers: string[]) => ({
    type: 'newpoll',
    question,
    answers,
    minutes: 5,
  })

  test('the input field and four lines of conversation stay visible during any poll, even on a phone with its keyboard open', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { state: 1, allowrejoin: true })
    const chair = await meeting.join(0)
    for (let n = 0; n < 20; n++) chair.say(`line ${n}`)
    const page = await visit(t, browser, plenum, meeting, 1, { viewport: { width: 360, height: 740 } })
    await page.getByText('line 19').waitFor()
    chair.send(
      newpoll(
        'Who writes the minutes of this evening, and of the next one? '.repeat(2),
        Array.from({ length: 5 }, (_, n) => `${long} ${n}`),
      ),
    )
    await page.getByRole('radio').first().waitFor()
    for (const [width, height] of [
      [360, 740],
      [360, 640],
      [360, 370],
      [768, 600],
      [1280, 800],
      [740, 360],
    ] as const) {
      await page.setViewportSize({ width, height })
      await until(`the field is there at ${width} x ${height}`, () => isOnScreen(page))
      const lines = await linesSeen(page)
      assert.ok(lines >= 4, `${lines} lines at ${width} x ${height}`)
      assert.equal(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), true)
      await picture(page, `poll-long-${width}-${height}`)
    }
    // Long answers are stacked.
    const lefts = await page
      .locator('.pick')
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().left))
    assert.equal(new Set(lefts).size, 1)
  })

  test('after voting, a member sees the tally and the ballot collapses; before voting, only the chair sees the tally', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 3, { state: 1, allowrejoin: true })
    const other = await meeting.join(2)
    const chair = await visit(t, browser, plenum, meeting, 0)
    const page = await visit(t, browser, plenum, meeting, 1)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByLabel('Question').fill('Shall we?')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    await chair.getByText(/^New vote: /).waitFor()
    // The next question has answers of its own.
    assert.equal(await chair.getByLabel('Question').inputValue(), '')
    const poll = await other.next('poll', ({ data }) => data !== null)
    other.send({ type: 'vote', question: poll.data?.question ?? '', vote: 0 })
    await chair.locator('.pick small').getByText('1 vote').waitFor()
    await page.getByText('voted Yes').waitFor()
    assert.equal(await page.locator('.pick small').count(), 0)
    await page.getByText('Your name and answer go on the record.').waitFor()
    assert.equal(await page.getByRole('group', { name: 'Your vote' }).count(), 1)
    await page.getByRole('radio', { name: /^No/ }).check()
    await page.getByRole('button', { name: 'Vote “No”' }).click()
    await page.getByText('You have voted “No”.').waitFor()
    await page.getByRole('radio').first().waitFor({ state: 'detached' })
    await page.getByRole('button', { name: 'Show the whole poll' }).click()
    assert.deepEqual(await page.locator('.pick small').allInnerTexts(), ['1 vote', '1 vote', '0 votes'])
    await chair.getByRole('radio', { name: /^Yes/ }).check()
    await chair.getByRole('button', { name: 'Vote “Yes”' }).click()
    await page.getByText('“Yes” has the most votes: 2 of 3. 3 of 3 present voted.').waitFor()
    // The chair's vote has ended the poll, and the focused element is gone.
    await until('the focus is at the result', () =>
      chair.evaluate<boolean>(`document.activeElement.id === 'result-question'`),
    )
    await picture(page, 'result-whole')
    // It collapses after 20 seconds, or when somebody speaks.
    await page
      .getByRole('button', { name: 'Show the whole result' })
      .click({ timeout: scaledTimeout(40_000) })
    await say(chair, 'Thank you all')
    await page.getByRole('button', { name: 'Show the whole result' }).waitFor()
    assert.equal(await page.locator('.verdict').innerText(), '“Yes” has the most votes: 2 of 3.')
    // The record has a line for each answer; the page combines them into one expandable line.
    await page.locator('.run summary').getByText('3 votes: 2 Yes, 1 No, and 0 Abstain.').waitFor()
    await picture(page, 'result-folded')
  })

  test('the poll form has three answer fields and can add more, shows errors at their field, and can reuse answers', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 1, { state: 1, allowrejoin: true })
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByLabel('Question').fill('Who?')
    await chair.getByLabel('Answer 1').fill('Ann')
    await chair.getByLabel('Answer 2').fill('Ann')
    await chair.getByLabel('Answer 3').fill('')
    await chair.getByRole('button', { name: 'Keep for later' }).click()
    const second = chair.getByLabel('Answer 2')
    await until('the fault has the focus', () =>
      chair.evaluate<boolean>(`document.activeElement.id === 'poll-form-1'`),
    )
    assert.equal(await second.getAttribute('aria-invalid'), 'true')
    const fault = await second.getAttribute('aria-describedby')
    assert.equal(await chair.locator(`#${fault}`).innerText(), 'The answers must be different.')
    await second.fill('Bea')
    await chair.getByRole('button', { name: 'Add an answer' }).click()
    await chair.getByLabel('Answer 4').fill('Cid')
    await chair.getByRole('button', { name: 'Keep for later' }).click()
    await chair.getByText('Ann, Bea, and Cid').first().waitFor()
    assert.equal(await chair.getByLabel('Answer 1').inputValue(), 'Yes')
    assert.equal(await chair.getByLabel('Answer 4').count(), 0)
    await chair.getByRole('button', { name: 'Same answers again: Ann, Bea, and Cid' }).click()
    assert.equal(await chair.getByLabel('Answer 2').inputValue(), 'Bea')
    // An aborted poll does not count as held.
    const start = chair.getByRole('button', { name: 'Start the poll “Who?”' })
    await start.click()
    await chair.getByRole('button', { name: 'Abort the poll …' }).click()
    const dialog = chair.getByRole('dialog')
    await dialog.getByRole('button', { name: 'Abort the poll', disabled: false }).click()
    await chair.getByText('The poll was cancelled: it has no result.').first().waitFor()
    assert.equal(await chair.getByText('was held').count(), 0)
    await chair.getByLabel('Question').fill('Where?')
    await chair.getByRole('button', { name: 'Keep for later' }).click()
    await chair.getByRole('button', { name: 'Start the poll “Where?”' }).click()
    await chair.getByRole('radio', { name: 'Ann' }).check()
    await chair.getByRole('button', { name: 'Vote “Ann”' }).click()
    await chair.getByText('was held').waitFor()
  })

  test('deleting a prepared poll leaves another one held that ended meanwhile', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { state: 1, allowrejoin: true })
    const member = await meeting.join(1, { protocols: ['plenum.v1'] })
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    for (const question of ['Who?', 'Where?']) {
      await chair.getByLabel('Question').fill(question)
      await chair.getByRole('button', { name: 'Keep for later' }).click()
    }
    await chair.getByRole('button', { name: 'Start the poll “Who?”' }).click()
    await chair.getByRole('radio', { name: 'Yes' }).check()
    await chair.getByRole('button', { name: 'Vote “Yes”' }).click()
    await chair.getByRole('button', { name: 'Delete “Where?” …' }).click()
    assert.equal(await ask(member, { type: 'vote', question: 'Who?', vote: 0 }), 'done')
    await chair.getByText('was held').waitFor()
    await chair.getByRole('dialog').getByRole('button', { name: 'Delete', disabled: false }).click()
    await chair.getByRole('button', { name: 'Delete “Where?” …' }).waitFor({ state: 'detached' })
    assert.deepEqual(await chair.locator('.prepared-question').allTextContents(), ['Who? was held'])
  })

  test('sending a line scrolls to it from any position; resizing the log keeps it at the end', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { state: 1, allowrejoin: true })
    const other = await meeting.join(1)
    for (let n = 0; n < 80; n++) other.say(`line ${n}`)
    const page = await visit(t, browser, plenum, meeting, 0)
    await page.getByText('line 79').waitFor()
    await field(page).fill('a text\n'.repeat(30))
    await until('it is still at the end', () => isAtEnd(page))
    await field(page).fill('')
    await page.setViewportSize({ width: 1280, height: 420 })
    await until('it is still at the end', () => isAtEnd(page))
    assert.equal(await page.getByRole('button', { name: /^To the end/ }).count(), 0)
    await page.locator('.log').hover()
    await page.mouse.wheel(0, -3000)
    await page.getByRole('button', { name: /^To the end/ }).waitFor()
    await say(page, 'from up here')
    await until('it is at the end', () => isAtEnd(page))
    await page.locator('.chunk').getByText('from up here').waitFor()
    await page.getByRole('button', { name: /^To the end/ }).waitFor({ state: 'detached' })
  })

  test('arrivals are collapsed, and a proxy is shown by name', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 5, { state: 1, allowrejoin: true })
    await sql`
      update membership_membermeetingkey set proxyname = 'Ivan Petrov', proxyaccesskey = 'x'
      where meeting_id = ${meeting.id} and member_id = ${meeting.user(1)}`
    const page = await visit(t, browser, plenum, meeting, 0)
    await page.getByText('Connected', { exact: true }).waitFor()
    await page.getByRole('tab', { name: 'Present' }).click()
    const others = await meeting.joinAll(1, 2, 3, 4)
    const came = page.locator('.run summary')
    await came.getByText(`${meeting.name(0)}, ${meeting.name(1)}, and 3 more came in`).waitFor()
    await page.getByText(`Ivan Petrov, for ${meeting.name(1)}`).waitFor()
    // The day's heading is not collapsed with them.
    await page.getByRole('heading', { name: /^Today/ }).waitFor()
    const lines = page.locator('.run .line')
    assert.equal(await lines.first().isVisible(), false)
    await came.click()
    // Search the log only, not the temporary screen-reader announcement.
    await lines.getByText(`${meeting.name(4)} joined the meeting`).waitFor()
    assert.equal(await lines.count(), 5)
    await picture(page, 'run-unfolded')
    // A chair who is waiting for this vote has to ask the proxy.
    await page.getByRole('tab', { name: 'Chair’s desk' }).click()
    await page.getByLabel('Question').fill('Shall we?')
    await page.getByRole('button', { name: 'Start', exact: true }).click()
    await page
      .locator('.missing')
      .getByText(`Ivan Petrov, for ${meeting.name(1)}`)
      .waitFor()
    for (const other of others) await other.close()
  })

  test('the button that opens a meeting is not red; a page from a disallowed origin explains the refusal', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 1, { state: 0 })
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByRole('button', { name: 'Open the meeting …' }).click()
    await chair.getByRole('dialog').getByText('One member is here.').waitFor()
    assert.equal(await chair.getByRole('dialog').locator('button.danger').count(), 0)
    await chair.keyboard.press('Escape')
    // The same server under another name.
    const elsewhere = `http://${plenum.listen.replace('127.0.0.1', 'localhost')}`
    const page = await browser.newPage({ locale: 'en-GB' })
    t.after(() => page.close())
    const own = `/meeting/${meeting.id}/${meeting.key(0)}`
    for (const path of ['/chat?session_key=any', '/document/demo#any', `${own}/hall`, own]) {
      await page.goto(`${elsewhere}${path}`)
      await page.getByText(`This server takes no connections from pages at ${elsewhere}.`).waitFor()
    }
    await picture(page, 'origin-refused')
  })
})
