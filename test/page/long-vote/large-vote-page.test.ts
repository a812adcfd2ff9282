import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { checkMinutes } from '../../../src/meeting/minutes/verify.ts'
import { assertAccessible, launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { createDatabase } from '../../support/database.ts'
import { assertInSight, button, press, smallPhone } from '../../support/in-sight.ts'
import { assertFits, said, stageAssembly, v1 } from '../../support/member-page.ts'
import { checkerOf, draw, secretMotion, secretPollOf, stampOf } from '../../support/secret-vote.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { openTcpProxy } from '../../support/tcp-proxy.ts'
import { until } from '../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** The smallest vote in which pages check only their own ballots. */
const ballots = 201
const ownPart = /This page has checked only its own part of the 201 ballots/
const all = 'This page has counted all 201 ballots itself'

/** Fixes the lot by which a page learns whether it counts everything, and skips its random delays. */
const withLot = (lot: number) => async (page: Page) => {
  await page.addInitScript(`Math.random = () => 0
    const fill = crypto.getRandomValues.bind(crypto)
    crypto.getRandomValues = (to) => (to instanceof Uint32Array && to.length === 1 ? to.fill(${lot}) : fill(to))`)
}
const spared = withLot(2 ** 32 - 1)

suite('a large secret vote on members’ pages', { skip }, async () => {
  const db = await createDatabase()
  // One page connects through a proxy, which has its own port.
  const plenum = await startPlenum({ database: db.url, origin: '*', grace: 600, flags: ['-rate', '0'] })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })

  test('a page checks its own ballot against the root; tellers, a page by lot and whoever asks count all', async (t) => {
    const { meeting, chair, chairs, enter } = await stageAssembly(
      t,
      { sql: db.sql, plenum, browser },
      ballots + 1,
    )
    await chairs({ type: 'open' })
    const scripted = Array.from({ length: ballots - 7 }, (_, n) => n + 8)
    const scripts = await Promise.all(scripted.map((index) => meeting.join(index, v1)))
    const network = await openTcpProxy(plenum.port)
    const heard = network.listenIn()
    t.after(() => network.close())
    const listen = `127.0.0.1:${network.port}`
    const path = `/meeting/${meeting.id}/${meeting.key(1)}`
    const member = await openPage(t, browser, { listen, url: (path) => `http://${listen}${path}` }, path, {
      viewport: smallPhone,
      beforehand: spared,
    })
    await member.locator('.member').waitFor()
    const teller = await enter(2, { beforehand: spared })
    const drawn = await enter(3, { beforehand: withLot(0) })
    const cheated = await enter(4, { beforehand: spared })
    await cheated.route('**/proof', (route) => route.fulfill({ json: { entries: [], path: [] } }))
    const late = await enter(5, { beforehand: spared })
    const away = await enter(6, { beforehand: spared })
    const thief = await meeting.join(7, v1)
    await chairs(
      { type: 'appoint', user: meeting.user(2), role: 'teller' },
      { ...secretMotion, seal: 'tellers', minutes: 30 },
    )

    // The chair draws no paper.
    const told = await secretPollOf(chair, secretMotion.question, ({ tellers }) => tellers?.length === 1)
    const checker = await checkerOf(meeting.id, told)
    const papers = await Promise.all(
      [thief, ...scripts].map((script, n) => draw(script, checker, meeting.user(n + 7))),
    )
    const robbed = await enter(7, { beforehand: spared })
    const voters = [member, teller, drawn, cheated, late, away]
    for (const page of voters) await said(page, 'Your ballot paper is ready').waitFor()
    await chairs({ type: 'openurn' })
    for (const page of voters) {
      await press(page.getByRole('radio', { name: 'Yes' }))
      await press(button(page, 'Vote Yes'))
    }
    for (const page of voters) await said(page, 'Your ballot is in the box').waitFor()
    const [address, awayAddress] = [late.url(), away.url()]
    for (const page of [late, away]) await page.goto('about:blank')
    const fetchesList = new Set<Page>()
    // A page that comes after the end asks documents.json whether there are minutes. That file has no ballots.
    for (const page of [...voters, robbed])
      page.on(
        'request',
        (request) => /(?<!\/documents|\/address)\.json$/.test(request.url()) && fetchesList.add(page),
      )
    const keys = told.tellers?.map(({ key }) => key)
    await Promise.all(
      papers.map(async (write, n) => stampOf(plenum, told.id, await write(n % 3 ? 0 : 1, keys))),
    )

    const counted = said(member, 'Your ballot was counted')
    const countAll = button(member, 'Count all ballots here')
    await assertFits(member, 'secret-own-part', counted, said(member, /checked only its own part/), countAll)
    await assertAccessible(member, 'a large secret vote that is counted')
    assert.match(
      await member.locator('.recounted .hint').innerText(),
      /was counted\s+This page has checked only/,
    )
    for (const page of [teller, drawn, cheated]) await said(page, all).waitFor()
    await said(robbed, ownPart).waitFor()
    await said(robbed, /^A ballot paper was given out in your name/).waitFor()
    assert.deepEqual(
      [...voters, robbed].map((page) => fetchesList.has(page)),
      [false, true, true, true, false, false, false],
    )
    const asking = heard.filter((words) => words.includes(`POST /ballot/${told.id}/proof`))
    assert.equal(asking.length, 1)
    assert.doesNotMatch(asking.join(), new RegExp(`${meeting.key(1)}|^(cookie|referer):`, 'im'))

    // The browser has deleted its ballot by now, which must not look like a paper that somebody else drew.
    await until(
      'the ballot is forgotten',
      () => member.evaluate<boolean>('!Object.keys(localStorage).some((name) => name.includes(":ballot."))'),
      30_000,
    )
    await press(countAll)
    await assertFits(member, 'secret-all-counted', said(member, all), counted)
    assert.deepEqual([await countAll.count(), await member.locator('.alarm').count()], [0, 0])

    // One member is no longer in the meeting when it ends. The other is within the grace time, and gets in again.
    await chairs({ type: 'kick', user: meeting.user(5), canrejoin: true }, { type: 'finish' })
    await away.goto(awayAddress)
    await away.getByText('Your ballot was counted').waitFor()
    await picture(away, 'member-secret-own-part-away')
    await assertInSight(away.getByText('Your ballot was counted'))
    await late.goto(address)
    await late.getByText('Your ballot was counted').waitFor()
    await picture(late, 'member-secret-own-part-late')
    await assertInSight(button(late, 'Count all ballots here'))
    assert.equal(fetchesList.has(late), false)
    await press(button(late, 'Count all ballots here'))
    await late.getByText(all).waitFor()
    const checks = await checkMinutes(JSON.parse((await plenum.get(`${path}/minutes.json`)).body), null)
    assert.equal(checks?.find(({ check }) => check === 'ballots')?.ok, true)
  })
})
