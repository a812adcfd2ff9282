import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { ask, enroll } from '../support/assembly.ts'
import { assertAccessible, noChromium, openPage, picture, servePages } from '../support/browser.ts'
import { assertInSight, isInSight, laptop, press, smallPhone } from '../support/in-sight.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { checkerOf, draw, secretPollOf, secretRules, stampOf } from '../support/secret-vote.ts'
import { currentRuntime } from '../support/server.ts'
import { until } from '../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const v1 = { protocols: ['plenum.v1'] }
const [ada, ben, cy] = ['Ada Adler', 'Ben Berg', 'Cy Curie']
const names = [ada, ben, cy]

const button = (page: Page | Locator, name: string | RegExp): Locator =>
  page.getByRole('button', { name, disabled: false })

async function rank(paper: Page | Locator, ...order: string[]): Promise<void> {
  for (const name of order) await press(paper.getByRole('checkbox', { name }))
}

suite('ranked elections in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  /** An open meeting of six: the chair on a laptop, a member on a phone, and those of `others` without a page. */
  async function opened(t: TestContext, others: number[]) {
    const meeting = await createMeetingFixture(sql, plenum, 6, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5])
    const opener = await meeting.join(0, v1)
    const mandate = { type: 'mandate', principal: meeting.user(5), holder: meeting.user(1) }
    for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }, mandate])
      assert.equal(await ask(opener, command), 'done')
    const scripts = await Promise.all(others.map((index) => meeting.join(index, v1)))
    const visit = (index: number, viewport: typeof laptop, path = ''): Promise<Page> =>
      openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(index)}${path}`, {
        viewport,
        // Skip the random delays.
        beforehand: async (page) => void (await page.addInitScript('Math.random = () => 0')),
      })
    const phone = await visit(1, smallPhone)
    await opener.line(`Member ${meeting.name(1)} joined the meeting`)
    return { meeting, opener, scripts, phone, visit }
  }

  /** The phone has two papers, which do not fit on it. */
  async function rankBoth(phone: Page, own: string[], held: string[]): Promise<void> {
    const papers = phone.locator('.ballot fieldset')
    await rank(papers.first(), ...own)
    await picture(phone, `ranked-paper-phone-${own.length}`)
    const more = button(phone, 'The ballot goes on below')
    while (
      await phone
        .locator('.ballot')
        .evaluate((one) => one.scrollHeight - one.scrollTop - one.clientHeight > 60)
    )
      await press(more)
    await rank(papers.last(), ...held)
    await press(button(phone, 'Review your vote …'))
  }

  test('names are ranked by tapping, also for a giver, and a lot at the desk takes the count on', async (t) => {
    const { scripts, phone, visit } = await opened(t, [2, 3])
    const chair = await visit(0, laptop)
    await press(chair.getByRole('tab', { name: 'Chair’s desk' }))
    const form = chair.locator('.poll-form')
    await form.getByLabel('Question', { exact: true }).fill('The treasurer')
    await form.locator('#question-kind').selectOption('election')
    await form.getByLabel('Names, one a line').fill(names.join('\n'))
    await form.getByLabel('What it needs').selectOption('ordinary')
    await form.getByLabel('How a paper is marked').selectOption('schulze')
    await form.getByLabel('A name without a rank').selectOption('no-opinion')
    await form.getByLabel('A name without a rank').scrollIntoViewIfNeeded()
    await picture(chair, 'ranked-form')
    await form.getByLabel('How a paper is marked').selectOption('scottish')
    assert.equal(await form.getByLabel(/What it needs|A name without a rank/).count(), 0)
    await button(form, /^Start/).scrollIntoViewIfNeeded()
    await press(button(form, /^Start/))

    // Ada and Ben have two first choices each, and Cy's paper goes no further.
    await rankBoth(phone, [ben, ada, cy, ben], [ben])
    await assertInSight(phone.getByRole('dialog').locator('li', { hasText: `1. ${ada}, 2. ${cy}` }))
    await picture(phone, 'ranked-review')
    await press(button(phone.getByRole('dialog'), 'Vote'))
    await chair.getByRole('checkbox', { name: cy }).press('Space')
    await assertInSight(chair.getByRole('checkbox', { name: `${cy} rank 1` }))
    await picture(chair, 'ranked-paper-laptop')
    await assertAccessible(chair, 'a ranked paper')
    await press(button(chair, 'Review your vote …'))
    await press(button(chair.getByRole('dialog'), 'Vote'))
    for (const [index, script] of scripts.entries()) {
      const vote = index === 0 ? [1, 0, 0] : [0, 1, 0]
      assert.equal(await ask(script, { type: 'vote', question: 'The treasurer', vote }), 'done')
    }

    const desk = chair.getByRole('region', { name: 'Seats are left' })
    await desk.getByText(`${ada} and ${ben} are level: the lot decides who is excluded.`).waitFor()
    await until('the lot is in sight', () => isInSight(button(desk, ben)))
    await picture(chair, 'ranked-tie')
    await press(button(desk, ben))
    await press(
      chair
        .getByRole('dialog', { name: `By lot: ${ben} is excluded?` })
        .getByRole('button', { name: 'Decide', disabled: false }),
    )
    const verdict = `Elected: ${ada}. By lot: ${ben} is excluded.`
    await assertInSight(phone.locator('.verdict', { hasText: verdict }))
    await phone.reload()
    await press(phone.getByText('The stages of the count'))
    const first = phone.getByRole('table', { name: '1. First choices' })
    assert.deepEqual(await first.getByRole('cell').allTextContents(), ['2', '2', '1', '0', '3'])
    await picture(phone, 'ranked-stages-phone')
    await assertAccessible(phone, 'the stages of a count')
    const address = await phone.getByRole('link', { name: 'Save the papers (BLT)' }).getAttribute('href')
    const saved = await phone.request.get(new URL(address ?? '', phone.url()).href)
    assert.match(await saved.text(), /^3 1\n1 1 0\n1 1 3 0\n2 2 0\n1 3 0\n0\n/)
    const hall = await visit(0, laptop, '/hall')
    await assertInSight(hall.locator('.verdict', { hasText: verdict }))
    await picture(hall, 'ranked-hall')
  })

  test('a secret ranked election with a sealed urn is counted again by the page, and shows its pairs', async (t) => {
    const others = [2, 3, 4]
    const { meeting, opener, scripts, phone } = await opened(t, others)
    assert.equal(await ask(opener, { type: 'appoint', user: meeting.user(1), role: 'teller' }), 'done')
    const election = { method: 'schulze', seats: 1, unranked: 'last' }
    const terms = { kind: 'election', mode: 'secret', seal: 'tellers', answers: names, election, minutes: 5 }
    assert.equal(await ask(opener, { type: 'newpoll', question: 'The auditor', ...terms }), 'done')
    const poll = await secretPollOf(opener, 'The auditor', ({ tellers }) => tellers?.length === 1)
    const checker = await checkerOf(meeting.id, poll)
    const keys = poll.tellers?.map(({ key }) => key)
    await phone.getByText('Your ballot paper is ready.').nth(1).waitFor()
    const papers = await Promise.all(
      [opener, ...scripts].map((one, n) => draw(one, checker, meeting.user([0, ...others][n] ?? 0))),
    )
    assert.match(await ask(opener, { type: 'openurn' }), /^done$|^The urn is open$/)
    await rankBoth(phone, [cy, ben], [ben, ada])
    await press(button(phone.getByRole('dialog'), 'Into the urn'))
    await phone.getByText('It is in the urn.').nth(1).waitFor()
    // Each name has two first choices, and Ben wins both pairs.
    for (const [n, write] of papers.entries())
      await stampOf(
        plenum,
        checker.vote.poll,
        await write(n === 0 ? [0, 2, 1] : n === 1 ? [0, 1, 2] : [1, 2, 0], keys),
      )
    await assertInSight(phone.locator('.verdict', { hasText: `Elected: ${ben}.` }))
    await press(phone.getByText('The table of pairs'))
    const row = phone.getByRole('row', { name: `1. ${ben}` })
    assert.deepEqual(await row.getByRole('cell').allTextContents(), ['–', '4', '4'])
    await assertInSight(phone.getByRole('tab', { name: /^Present/ }))
    await picture(phone, 'ranked-pairs-phone')
    await phone.getByText(/^Your ballots are among the 6 that are counted/).waitFor()
    await assertAccessible(phone, 'the table of pairs')
  })
})
