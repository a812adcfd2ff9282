import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../support/association.ts'
import { assertAccessible, noChromium, openPage, picture, servePages } from '../../support/browser.ts'
import {
  assertInSight,
  button,
  isInSight,
  laptop,
  press,
  smallPhone,
  settled,
} from '../../support/in-sight.ts'
import { election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { stageAssembly } from '../../support/member-page.ts'
import { scrollAndPress } from '../../support/preparing.ts'
import { currentRuntime } from '../../support/server.ts'
import { assertAtTop } from '../../support/vote-page.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const names = 'Ann Bob Cai Dee Eli Fay Gus Hal Ida Jon Kim Lou Max Ned'.split(' ')

/** Ranks the first name and the last one, which is found by the footer's hint alone, and goes to the review. */
async function rankFirstAndLast(page: Page, where: string): Promise<void> {
  const more = page.getByText(/^\d+ more below/)
  const boxes = page.getByRole('checkbox')
  await assertAtTop(page, `long-ballot-${where}`, more)
  const seen = await Promise.all((await boxes.all()).map(isInSight))
  const said = Number.parseInt(await more.innerText())
  // A row that has only its edge under the footer can still be read.
  assert.ok([said, said + 1].includes(seen.filter((isSeen) => !isSeen).length), `${said}: ${seen.join()}`)
  await press(boxes.first())
  while (!(await isInSight(boxes.last()))) await press(page.getByText(/more below/i))
  await more.waitFor({ state: 'detached' })
  await press(boxes.last())
  await assertAccessible(page, 'a long ballot')
  await press(button(page, /^Review/))
  await assertAtTop(page, `long-ballot-${where}-review`, page.getByText(/^Not ranked: Bob, Cai, .* and Max$/))
}

suite('what does not fit on the screen', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC', organiser: 'Kim' })
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  const open = (t: TestContext, path: string, options = {}): Promise<Page> =>
    openPage(t, served.browser, club.plenum, path, { viewport: smallPhone, timezoneId: 'UTC', ...options })

  test('a ballot in a meeting says how many names are below, and its review lists those left out', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 3)
    await chairs({ type: 'open' })
    const page = await enter(1)
    await chairs({ type: 'newpoll', ...election('Board', names, 'scottish', 7).draft, minutes: 5 })
    await rankFirstAndLast(page, 'meeting')
  })

  test('so does that of a long vote, which shows its early end, and confirms a hidden answer after a lost reply', async (t) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      questions: [election('Board', names, 'scottish', 7)],
      terms: { names: 'totals', isFinal: true, endsWhenDecided: true },
      meeting: { until: `${inHours(100).slice(0, 10)}T00:00` },
    })
    const page = await open(t, `${await vote.pathOf(bo)}/vote`, { mayComplain: /ERR_FAILED/ })
    await assertInSight(page.getByText(/^Vote by .*23:59/), page.getByText('The vote ends early').first())
    await rankFirstAndLast(page, 'days')
    await press(page.getByText('All terms'))
    await page.getByText('a backup from before the count').waitFor()
    await page.route('**/vote.answers', (route) => route.fetch().then(() => route.abort()))
    await press(button(page, 'Send my vote'))
    await assertAtTop(
      page,
      'long-ballot-stored',
      page.getByText('Your vote is stored'),
      page.getByText('hidden for your privacy'),
    )
    assert.equal(await page.locator('.alarm').count(), 0)
  })

  test('the review moves a name by finger and by keys, also with text at 200 %', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, questions: [election('Board', names, 'meek', 2)] })
    const page = await open(t, `${await vote.pathOf(bo)}/vote`)
    for (const name of ['Ann', 'Bob', 'Cai', 'Dee'])
      await scrollAndPress(page.getByRole('checkbox', { name }))
    await press(button(page, /^Review/))
    await press(button(page, 'Move Ann down'))
    await assertAccessible(page, 'the review of a ranking')
    await picture(page, 'long-ballot-moved')
    await (
      await page.context().newCDPSession(page)
    ).send('Page.setFontSizes', { fontSizes: { standard: 32 } })
    const up = page.getByRole('button', { name: 'Move Dee up' })
    await up.focus()
    for (let presses = 0; presses < 4; presses++) {
      await page.keyboard.press('Enter')
      await page
        .getByRole('status')
        .getByText(`${Math.max(1, 3 - presses)}. Dee`)
        .waitFor()
      await assertInSight(up)
    }
    await picture(page, 'long-ballot-moved-large')
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), smallPhone.width)
    await scrollAndPress(button(page, 'Send my vote'))
    await page.getByText('Your vote is stored').waitFor()
    assert.deepEqual((await vote.as(bo, 'json')).json.answers[0].choice.slice(0, 5), [3, 2, 4, 1, 0])
  })

  test('a result names a missed quorum, and an office for which nobody stood', async (t) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      questions: [motion('Buy a boat?'), { ...election('Treasurer'), nominees: [] }],
      terms: { turnout: { persons: 2 } },
      plan: { nominationsUntil: `${inHours(12)}:00Z` },
    })
    await vote.begin()
    await vote.cast(bo, 0)
    await vote.end()
    const page = await open(t, `${await vote.pathOf(bo)}/vote`)
    const said = ['Not decided', 'Too few voted: 1, and the quorum was 2.', 'Nobody stood for election']
    await assertAtTop(page, 'long-ballot-result', ...said.map((text) => page.getByText(text)))
  })

  test('no button covers an organiser’s form, which offers the last zone of the Earth', async (t) => {
    const page = await open(t, '/healthz')
    const [name, value] = club.cookie.split('=')
    await page.context().addCookies([{ name, value, url: club.origin }])
    await page.goto(`${club.origin}/organise#settings`)
    const host = page.getByPlaceholder('smtp.example.org')
    await settled(host)
    for (const size of [smallPhone, laptop]) {
      await page.setViewportSize(size)
      await host.evaluate((field) => scrollBy(0, field.getBoundingClientRect().bottom - innerHeight + 4))
      await picture(page, `vote-long-ballot-smtp-${size.width}`)
      await assertInSight(host)
    }
    assert.equal(
      await page.getByRole('option', { name: 'Anywhere on Earth' }).getAttribute('value'),
      'Etc/GMT+12',
    )
  })
})
