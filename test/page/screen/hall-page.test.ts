import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { freePort } from '../../../demo/port.ts'
import {
  assertAccessible,
  launchChromium,
  noChromium,
  openPage,
  phone,
  picture,
  type Visit,
} from '../../support/browser.ts'
import { createDatabase } from '../../support/database.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import type { MeetingFixture } from '../../support/meeting-fixture.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { pollOf } from '../../support/desk-page.ts'
import { checkIn, put } from '../../support/meeting-rows.ts'
import { stageAssembly } from '../../support/member-page.ts'

// The big-screen view: what the audience in a hall sees of a meeting from a distance.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('the big screen', { skip }, async () => {
  const db = await createDatabase()
  const listen = `127.0.0.1:${await freePort()}`
  const plenum = await startPlenum({
    database: db.url,
    listen,
    poll: 0.2,
    grace: 0,
    origin: `http://${listen}`,
  })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })

  const hd = { width: 1280, height: 720 }
  const show = (t: TestContext, meeting: MeetingFixture, index: number, options: Visit = {}): Promise<Page> =>
    openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(index)}/hall`, {
      viewport: hd,
      ...options,
    })
  const tea = { type: 'newpoll', question: 'Tea or coffee?', answers: ['Tea', 'Coffee'], minutes: 5 }
  const voteFor = (vote: number) => ({ type: 'vote', question: tea.question, vote })

  test('a first round without a winner says who goes to the run-off, and nothing of a vacancy', async (t) => {
    const { meeting, chair, chairs } = await stageAssembly(t, { sql: db.sql, plenum, browser }, 9)
    const checkIns = meeting.members.map(({ id }) => checkIn(id))
    const answers = ['Karl-Heinz Krämer', 'Ulrike Schulze-Wehrmann', 'Waltraud Weiß']
    const terms = {
      kind: 'election',
      election: { method: 'single', seats: 1 },
      majority: 'ordinary',
      manner: 'hands',
    }
    await chairs(...checkIns, { type: 'open' }, put({ ...terms, question: 'Chair', answers }))
    const page = await show(t, meeting, 0)
    const { id: poll } = await pollOf(chair, /Chair/)
    await chairs(
      { type: 'papercount', poll, totals: { papers: 9, tally: [4, 3, 2] } },
      { type: 'confirmcount', poll, version: 1 },
    )
    assert.equal(
      await page.locator('.verdict').innerText(),
      `Run-off between ${answers[0]} and ${answers[1]}`,
    )
    await picture(page, 'screen-run-off')
    assert.match(await page.locator('.decided .ending').innerText(), /^9 of 9[^.]*\.$/)
  })

  test('the screen follows an evening from before the opening to the count, with words and numbers but no names', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 4, { name: 'Annual General Meeting' })
    const page = await show(t, meeting, 3)
    await page.getByText('The meeting has not been opened yet').waitFor()
    await page.getByText('0 present').waitFor()
    const [chair, bob, eve] = await meeting.joinAll(0, 1, 2)
    t.after(() => [chair, bob, eve].forEach(({ ws }) => ws.terminate()))
    await page.getByText('3 present').waitFor()
    chair.send({ type: 'open' })
    await page.getByText('The meeting is open').waitFor()
    await assertAccessible(page, 'nothing is asked')
    chair.send(tea)
    await page.getByRole('heading', { name: tea.question }).waitFor()
    assert.deepEqual(await page.getByRole('listitem').allInnerTexts(), ['Tea', 'Coffee'])
    assert.match(await page.getByRole('timer').innerText(), /^[45]:\d\d\s+left$/)
    await page.getByText('0 have voted').waitFor()
    bob.send(voteFor(1))
    await page.getByText('1 has voted').waitFor()
    assert.ok(!(await page.locator('main').innerText()).includes('1'), 'how many, and not yet for what')
    await assertAccessible(page, 'a poll')
    chair.send(voteFor(0))
    eve.send(voteFor(1))
    await page.getByText('Everyone present has voted.', { exact: true }).waitFor()
    assert.deepEqual(
      (await page.getByRole('listitem').allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim()),
      ['Tea 1 33.3%', 'Coffee 2 66.7%'],
    )
    assert.equal(await page.locator('.most .answer').innerText(), 'Coffee')
    await page.getByText('3 have voted').waitFor()
    await assertAccessible(page, 'a result')
    chair.send({ ...tea, question: 'Once more?' })
    await page.getByRole('heading', { name: 'Once more?' }).waitFor()
    chair.send({ type: 'abortpoll' })
    await page.getByText('The poll was cancelled: it has no result.', { exact: true }).waitFor()
    await page.getByText('3 have voted').waitFor({ state: 'detached' })
    chair.send({ type: 'finish' })
    await page.getByText('The meeting is finished').waitFor()
    const all = await page.locator('body').innerText()
    for (const index of [0, 1, 2, 3]) assert.ok(!all.includes(meeting.name(index)), all)
    assert.deepEqual(await page.locator('input, textarea, select, a').count(), 0)
  })

  test('the key is not visible in the URL, and survives a reload', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 1, { state: 1, allowrejoin: true })
    const page = await show(t, meeting, 0)
    await page.getByText('The meeting is open').waitFor()
    assert.equal(new URL(page.url()).pathname, `/meeting/${meeting.id}/hall`)
    await page.reload()
    await page.getByText('The meeting is open').waitFor()
    assert.ok(!page.url().includes(meeting.key(0)))
    const stranger = await openPage(t, browser, plenum, `/meeting/${meeting.id}/hall`)
    await stranger.getByText('This link does not show the meeting').waitFor()
  })

  test('the screen reports a lost connection, and recovers when it returns', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 1, { state: 1, allowrejoin: true })
    const page = await show(t, meeting, 0)
    await page.getByText('The meeting is open').waitFor()
    await page.context().setOffline(true)
    await page.getByText('Connection lost. What is shown may be out of date.').waitFor()
    await page.getByText('The meeting is open').waitFor()
    await page.context().setOffline(false)
    await page.getByText('Connection lost.').waitFor({ state: 'detached' })
  })

  const long = {
    ...tea,
    question:
      'Shall the general assembly accept the report of the board for the past year, with the corrections that were read out, and discharge the treasurer and all members of the board? '
        .repeat(3)
        .slice(0, 500)
        .trim(),
    answers: ['Yes', 'No', 'Abstain', 'Postpone', 'Refer'].map((first) =>
      `${first}: ${'the report goes back to the committee, which is to bring it before the next assembly '.repeat(3)}`
        .slice(0, 200)
        .trim(),
    ),
  }

  test('the longest question fits, and the smallest text is legible from a distance, at any resolution', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 1, {
      state: 1,
      allowrejoin: true,
      name: 'Annual General Meeting',
    })
    const chair = await meeting.join(0)
    t.after(() => chair.ws.terminate())
    const page = await show(t, meeting, 0)
    /**
     * Returns the smallest text size as a fraction of the screen height, and whether the whole page is
     * visible.
     */
    const look = () =>
      page.evaluate<{ smallest: number; isWhole: boolean }>(`(() => {
        const texts = [...document.querySelectorAll('main *, footer *')].filter((one) =>
          [...one.childNodes].some(({ nodeType, data }) => nodeType === 3 && data.trim() !== ''))
        const sizes = texts.map((one) => parseFloat(getComputedStyle(one).fontSize))
        const main = document.querySelector('main')
        const root = document.documentElement
        return {
          smallest: Math.min(...sizes) / innerHeight,
          isWhole: main.scrollHeight <= main.clientHeight && root.scrollHeight <= innerHeight && root.scrollWidth <= innerWidth,
        }
      })()`)
    for (const [poll, min] of [
      [tea, 0.035],
      [long, 0.02],
    ] as const) {
      chair.send(poll)
      await page.getByRole('heading', { name: poll.question }).waitFor()
      for (const [name, viewport] of Object.entries({
        hd,
        full: { width: 1920, height: 1080 },
        '4k': { width: 3840, height: 2160 },
        beamer: { width: 1024, height: 768 },
      })) {
        await page.setViewportSize(viewport)
        await until(`all of it is to be seen: ${name}`, async () => (await look()).isWhole)
        const { smallest } = await look()
        assert.ok(smallest >= min, `${name}: ${smallest}`)
        await picture(page, `hall-${poll === tea ? 'short' : 'long'}-${name}`)
      }
      chair.send({ type: 'abortpoll' })
      await page.locator('.ending').waitFor()
    }
    await page.setViewportSize(phone)
    await page.getByText('1 present').waitFor()
    assert.equal(await page.evaluate(`document.documentElement.scrollWidth <= innerWidth`), true)
    await picture(page, 'hall-phone')
  })

  test("the screen supports the browser's language, dark mode and forced colours", async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 2, {
      state: 1,
      allowrejoin: true,
      name: 'Årsmöte',
    })
    const [chair, other] = await meeting.joinAll(0, 1)
    t.after(() => [chair, other].forEach(({ ws }) => ws.terminate()))
    chair.send(tea)
    const pages = await Promise.all(
      ['sv', 'de', 'fr'].map(
        async (locale) =>
          await show(t, meeting, 0, {
            locale,
            colorScheme: locale === 'sv' ? 'dark' : 'light',
            forcedColors: locale === 'fr' ? 'active' : 'none',
          }),
      ),
    )
    const [swedish, german, french] = pages as [Page, Page, Page]
    await swedish.getByText('0 har röstat').waitFor()
    await german.getByText('2 anwesend').waitFor()
    await french.getByText('0 a voté').waitFor()
    for (const [n, page] of pages.entries()) await picture(page, `hall-language-${n}`)
    chair.send(voteFor(1))
    other.send(voteFor(0))
    await swedish.getByText('Resultat', { exact: true }).waitFor()
    for (const [n, page] of pages.entries()) await picture(page, `hall-result-${n}`)
  })
})
