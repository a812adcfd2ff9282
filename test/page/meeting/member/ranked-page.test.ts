import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { ask } from '../../../support/assembly.ts'
import { assertAccessible, noChromium, picture, servePages } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { KeyboardUser } from '../../../support/keyboard.ts'
import { assertFits, assertNarrow, said, stageAssembly, v1 } from '../../../support/member-page.ts'
import { checkerOf, draw, secretPollOf, stampOf } from '../../../support/secret-vote.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const [ada, ben, cy] = ['Ada Adler', 'Ben Berg', 'Cy Curie']
const question = 'The treasurer'
const electing = { type: 'newpoll', kind: 'election', question, answers: [ada, ben, cy], minutes: 5 }

/** Ranks the names on the member's own paper, and otherwise on that of their proxy, up to the review. */
async function rankBoth(page: Page, own: string[], held: string[]): Promise<void> {
  for (const name of own) await press(page.getByRole('checkbox', { name }))
  await assertFits(page, `ranked-${own.length}`, button(page, 'Review: 2 of 3 ranked'))
  await press(button(page, 'Vote differently'))
  await press(button(page, /^Next: for/))
  for (const name of held) await press(page.getByRole('checkbox', { name }))
  await press(button(page, /^Review/))
}

suite('ranked elections on a member’s page', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('names are ranked by tapping and by keys, and the count is shown stage by stage', async (t) => {
    const { meeting, chairs, drawLot, enter, proxy } = await stageAssembly(t, served, 5)
    await chairs(proxy(4, 1), { type: 'open' })
    const [page, keys, other] = [
      await enter(1),
      await enter(2, { viewport: laptop }),
      await meeting.join(3, v1),
    ]
    await chairs({ ...electing, election: { method: 'scottish', seats: 1 } })

    // Ada and Ben have two first choices each, and Cy's paper goes no further.
    await rankBoth(page, [ben, cy, ada, ben], [ben])
    await press(button(page, `Move ${cy} down`))
    const order = [`1. ${ada}`, `2. ${cy}`, `1. ${ben}`].map((line) => page.locator('b', { hasText: line }))
    await assertFits(page, 'ranked-review', ...order)
    await press(button(page, 'Cast 2 votes'))
    const user = new KeyboardUser(keys)
    await user.use('checkbox', cy)
    await user.isTold(`${cy}, rank 1`)
    await assertAccessible(keys, 'a ranked paper')
    await user.use('button', 'Review: 1 of 3 ranked')
    await user.use('button', 'Cast my vote')
    await chairs({ type: 'vote', question, vote: [1, 0, 0] })
    assert.equal(await ask(other, { type: 'vote', question, vote: [0, 1, 0] }), 'done')

    await assertInSight(said(page, `${ada} and ${ben} are tied: lots are drawn to decide who is excluded.`))
    await drawLot(1)
    await said(page, `Elected: ${ada}`).waitFor()
    await page.reload()
    await assertFits(page, 'stages', said(page, `Elected: ${ada}`), said(page, `By lot: ${ben} is excluded.`))
    const first = page.locator('.stage-list > li').first()
    await first.waitFor()
    assert.deepEqual(await first.locator('.tallies b').allTextContents(), ['2', '2', '1'])
    await first.getByText('Votes needed to be elected (the line): 3. Non-transferable: 0.').waitFor()
    await picture(page, 'member-stages-whole', true)
    await assertAccessible(page, 'the stages of a count')
    const address = await page.getByRole('link', { name: 'Save the ballots (BLT)' }).getAttribute('href')
    const saved = await page.request.get(new URL(address ?? '', page.url()).href)
    assert.match(await saved.text(), /^3 1\n1 1 0\n1 1 3 0\n2 2 0\n1 3 0\n0\n/)
  })

  test('a secret ranked election with a sealed ballot box is counted again by the page, and shows its pairs', async (t) => {
    const { meeting, chair, chairs, enter, proxy } = await stageAssembly(t, served, 6)
    await chairs(proxy(5, 1), { type: 'open' })
    const others = [2, 3, 4]
    const scripts = await Promise.all(others.map((index) => meeting.join(index, v1)))
    const page = await enter(1)
    await chairs(
      { type: 'appoint', user: meeting.user(1), role: 'teller' },
      {
        ...electing,
        mode: 'secret',
        seal: 'tellers',
        election: { method: 'schulze', seats: 1, unranked: 'last' },
      },
    )
    const poll = await secretPollOf(chair, question, ({ tellers }) => tellers?.length === 1)
    const checker = await checkerOf(meeting.id, poll)
    const keys = poll.tellers?.map(({ key }) => key)
    await said(page, 'Your 2 ballot papers are ready').waitFor()
    const papers = await Promise.all(
      [chair, ...scripts].map((one, n) => draw(one, checker, meeting.user([0, ...others][n] ?? 0))),
    )
    assert.match(await ask(chair, { type: 'openurn' }), /^done$|^The urn is open$/)
    await rankBoth(page, [cy, ben], [ben, ada])
    await press(button(page, 'Cast 2 votes'))
    await said(page, 'Your 2 ballots are in the box').waitFor()
    // Each name has two first choices, and Ben wins both pairs.
    for (const [n, write] of papers.entries())
      await stampOf(
        served.plenum,
        checker.vote.poll,
        await write(n === 0 ? [0, 2, 1] : n === 1 ? [0, 1, 2] : [1, 2, 0], keys),
      )
    await assertFits(page, 'pairs', said(page, `Elected: ${ben}`), said(page, 'Your 2 ballots were counted'))
    await page.locator('.duels').first().waitFor()
    assert.deepEqual(await page.locator('.duels').first().locator('b').allTextContents(), [
      '4 to 2',
      '4 to 2',
    ])
    await assertAccessible(page, 'the pairs of a count')
    await assertNarrow(page, 'pairs')
  })
})
