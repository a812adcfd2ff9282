import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { freePort } from '../../../demo/port.ts'
import { newKey } from '../../../src/meeting/cli/rehearsal/association.ts'
import type { StatusReport } from '../../../src/page/client/status/report.ts'
import { assertAccessible, desktop, launchChromium, noChromium, phone } from '../../support/browser.ts'
import { disconnectText, createMeetingFixture, settle } from '../../support/meeting-fixture.ts'
import { openNodes } from '../../support/nodes.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { join } from '../../support/meeting-client.ts'
import { currentRuntime, fetchFrom, runPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

async function report(listen: string): Promise<StatusReport> {
  const { status, headers, body } = await fetchFrom(listen, '/status.json')
  assert.deepEqual([status, headers['cache-control']], [200, 'no-store'])
  return JSON.parse(body) as StatusReport
}

suite('the data for the status page', { concurrency: 3 }, () => {
  test('the report has meetings, figures, recent rates and warnings', async (t) => {
    const fixture = await openServerFixture(t, { grace: 60, origin: 'https://www.example.org' })
    const plenum = await fixture.start()
    const first = await report(plenum.listen)
    assert.deepEqual([first.waitsFor, first.meetings, first.recent], [null, [], []])
    assert.deepEqual([first.figures.here, first.figures.connections], [0, 0])
    assert.equal(first.pid, plenum.pid)
    assert.ok(first.version && first.runtime.startsWith(currentRuntime()) && first.upSince <= first.now)

    const meeting = await createMeetingFixture(fixture.db.sql, plenum, 4, { name: 'Assembly <i>' })
    const [chair, ann, bob, eve] = await meeting.joinAll(0, 1, 2, 3)
    chair.send({ type: 'kick', user: meeting.user(3), canrejoin: false })
    await disconnectText(eve)
    chair.send({ type: 'open' })
    await bob.reset()
    chair.send({ type: 'newpoll', question: 'Well?', answers: ['Yes', 'No'], minutes: 5 })
    await ann.next('poll', ({ data }) => data !== null)
    ann.send({ type: 'vote', question: 'Well?', vote: 0 })
    await settle(chair, ann)
    for (let n = 0; n < 2; n++)
      await assert.rejects(
        join(plenum, meeting.id, meeting.key(1), { headers: { origin: 'https://evil.example' } }),
      )
    await until('they are away', async () => (await report(plenum.listen)).figures.away === 1)
    const { meetings, figures, recent, maxDatabaseConnections } = await report(plenum.listen)
    assert.deepEqual(meetings, [
      {
        id: meeting.id,
        name: 'Assembly <i>',
        state: 'open',
        here: 2,
        away: 1,
        pollUnderWay: true,
        queuedCommands: 0,
        banned: [meeting.user(3)],
      },
    ])
    assert.deepEqual([figures.here, figures.away, figures.connections], [2, 1, 2])
    assert.ok(figures.databaseConnections >= 2 && figures.databaseConnections <= maxDatabaseConnections)
    assert.ok(figures.residentBytes > figures.heapBytes && figures.heapBytes > 1e6)
    assert.deepEqual(
      recent.map(({ count, entry: { level, event } }) => [count, level, event]),
      [[2, 'warn', 'originRefused']],
    )

    const seen = (await report(plenum.listen)).history.series.linesPerSecond?.length ?? 0
    chair.say('another')
    await until(
      'the next sample is taken',
      async () => ((await report(plenum.listen)).history.series.linesPerSecond?.length ?? 0) > seen + 1,
      12_000,
    )
    const { history } = await report(plenum.listen)
    assert.equal(history.everySeconds, 5)
    const lengths = new Set(Object.values(history.series).map(({ length }) => length))
    assert.equal(lengths.size, 1)
    const max = (name: keyof typeof history.series): number =>
      Math.max(...(history.series[name] ?? []).map((value) => value ?? 0))
    for (const name of [
      'linesPerSecond',
      'votesPerSecond',
      'deliveriesPerSecond',
      'commitP50',
      'commitP99',
      'fanOutP50',
      'fanOutP99',
      'loopP50',
      'loopP99',
      'connections',
      'people',
      'databaseConnections',
      'residentBytes',
      'heapBytes',
      'cpuPercent',
    ] as const)
      assert.ok(max(name) > 0, name)
    assert.ok(max('deliveriesPerSecond') >= max('linesPerSecond'))
    assert.ok(max('commitP50') <= max('commitP99') && max('commitP99') < 5000)
  })

  test('with -adminlisten the status page is served only there, and records are not', async (t) => {
    const fixture = await openServerFixture(t)
    const admin = `127.0.0.1:${await freePort()}`
    const plenum = await fixture.start({ flags: ['-adminlisten', admin], readyAt: admin })
    for (const path of ['/status', '/status.json']) {
      assert.equal((await plenum.get(path)).status, 404)
      assert.equal((await fetchFrom(admin, path)).status, 200)
    }
    const { headers } = await fetchFrom(admin, '/status')
    assert.match(String(headers['content-security-policy']), /^default-src 'none'; script-src 'sha256-/)
    assert.equal((await fetchFrom(admin, `/meeting/11/${newKey()}/record`)).body, 'not found\n')
  })

  test('a standby reports what it is waiting for', async (t) => {
    const fixture = await openServerFixture(t)
    await fixture.start()
    const standby = await fixture.start({ ready: false })
    await standby.logged(({ event }) => event === 'waiting', 15_000)
    const { waitsFor, meetings, recent } = await report(standby.listen)
    assert.match(waitsFor ?? '', /^another Plenum process serves the meetings/)
    assert.deepEqual(meetings, [])
    assert.ok(recent.some(({ entry: { event } }) => event === 'waiting'))
  })
})

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

suite('the status page in Chromium', { skip }, () => {
  test('the page lists the nodes, and marks those that are silent', async (t) => {
    const { nodes } = await openNodes(t, ['node', 'node'])
    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await (await browser.newContext({ viewport: desktop })).newPage()
    await page.goto(nodes[0]?.url('/status') ?? '')
    const other = page.getByRole('region', { name: 'Nodes' }).getByRole('row', { name: `:${nodes[1]?.port}` })
    await other.getByText('serving').waitFor()
    await assertAccessible(page, 'the status page')
    nodes[1]?.signal('SIGSTOP')
    await other.getByText('not heard').waitFor()
  })

  test('the page shows the current state, updates it, pauses while hidden, and reports when the server does not respond', async (t) => {
    const fixture = await openServerFixture(t, { origin: 'https://www.example.org' })
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(fixture.db.sql, plenum, 2, { name: 'Assembly <i>' })
    await meeting.join(0)
    const browser = await launchChromium()
    t.after(() => browser.close())
    for (const viewport of [desktop, phone]) {
      const context = await browser.newContext({ viewport })
      const page = await context.newPage()
      await page.goto(plenum.url('/status'))
      await page.getByRole('button', { name: /^People/ }).click()
      await page.getByText(meeting.name(0)).waitFor()
      await assertAccessible(page, 'the status page')
      assert.equal(
        await page.evaluate('document.documentElement.scrollWidth <= document.documentElement.clientWidth'),
        true,
      )
      await context.close()
    }

    const context = await browser.newContext()
    const page = await context.newPage()
    await page.clock.install()
    const said: string[] = []
    let asked = 0
    page.on('console', (message) => said.push(message.text()))
    page.on('request', (request) => {
      if (request.url().endsWith('/status.json')) asked++
    })
    await page.goto(plenum.url('/status'))
    await page.getByText('Serving the meetings').waitFor()
    const row = page.getByRole('row', { name: /Assembly <i>/ })
    assert.match(await row.innerText(), new RegExp(`${meeting.id}\\s+pending\\s+1\\s+0`))
    await meeting.join(1)
    await page.getByRole('row', { name: /pending 2 0/ }).waitFor()
    assert.deepEqual(said, [])

    const hide = (hidden: boolean): Promise<unknown> =>
      page.evaluate(`Object.defineProperty(document, 'hidden', { value: ${hidden}, configurable: true })
        document.dispatchEvent(new Event('visibilitychange'))`)
    await hide(true)
    await page.clock.runFor(2500)
    const before = asked
    await page.clock.runFor(10_000)
    assert.equal(asked, before)
    await hide(false)
    await until('it asks again', () => asked > before)

    await plenum.kill()
    await page.getByText('The server does not answer').waitFor()
    assert.match(await page.innerText('header'), /What is shown is \d+ s old/)
    assert.equal(await page.title(), 'No answer – Plenum')
    const again = await fixture.restart(plenum)
    await page.getByText('Serving the meetings').waitFor()
    await again.stop()
  })

  test('the page shows what an operator expects: throughput, delays, the process, and the ids that commands take', async (t) => {
    const fixture = await openServerFixture(t)
    const plenum = await fixture.start()
    const { sql } = fixture.db
    const meeting = await createMeetingFixture(sql, plenum, 4)
    const [chair, ann, bob] = await meeting.joinAll(0, 1, 2)
    // Ban one member who has joined, and one who never did.
    chair.send({ type: 'kick', user: meeting.user(2), canrejoin: false })
    await disconnectText(bob)
    await sql`insert into plenum.ban (meeting_id, member_id, banned_by) values (${meeting.id}, ${meeting.user(3)}, 0)`
    chair.send({ type: 'open' })
    await ann.line('This meeting is now open')
    for (let n = 0; n < 60; n++) chair.say(`line ${n}`)
    await settle(chair, ann)
    await until(
      'they are in the figures',
      async () =>
        (await report(plenum.listen)).history.series.linesPerSecond?.some((value) => (value ?? 0) > 5) ??
        false,
      12_000,
    )
    chair.send({ type: 'finish' })
    await ann.line('This meeting is now finished')

    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await browser.newPage({ viewport: desktop })
    await page.goto(plenum.url('/status'))
    for (const name of ['Throughput', 'Delay p50 / p99', 'Process', 'Meetings', 'Warnings and errors'])
      await page.getByRole('heading', { name, exact: true }).waitFor()
    const card = (name: string) =>
      page.locator('.plot', { has: page.getByRole('heading', { name, exact: true }) })
    assert.match(await card('Database commit').innerText(), /\n[\d.,]+ \/ [\d.,]+ (ms|µs|s)\n/)
    assert.ok((await page.getByText(`pid ${plenum.pid}`).count()) === 1)

    // The scale ends at round numbers, and the bar heights match it.
    const lines = card('Lines stored')
    const [top = NaN, half, zero] = (await lines.locator('.ends span').allInnerTexts()).map(Number)
    assert.ok([10, 20, 50].includes(top), `${top}`)
    assert.deepEqual([half, zero], [top / 2, 0])
    const { series } = (await report(plenum.listen)).history
    const max = Math.max(...(series.linesPerSecond ?? []).map((value) => value ?? 0))
    const height = Number(await page.evaluate("document.querySelector('path.bars').getBBox().height"))
    assert.ok(Math.abs(height - (64 * max) / top) < 0.2, `${height} for ${max} of ${top}`)
    // Each measured delay has a bar wide enough to see.
    const delays = card('Database commit').locator('path.bars.pale')
    const drawn = ((await delays.getAttribute('d')) ?? '').split('Z').filter((bar) => bar !== '')
    const measured = (series.commitP99 ?? []).filter((value) => value !== null)
    assert.ok(drawn.length >= 1 && drawn.length <= measured.length, `${drawn.length} of ${measured.length}`)
    assert.ok(
      drawn.every((bar) => bar.includes('h2.2V64')),
      drawn[0],
    )
    assert.deepEqual(await lines.locator('.times span').allInnerTexts(), ['−10 min', '−5 min', 'now'])

    // A meeting that is over is no cause for concern.
    const state = page.getByText('finished', { exact: true })
    await state.waitFor()
    const colors = await page.evaluate<
      [string, string][]
    >(`['.meeting-state.finished', '.pill.on'].map((selector) => {
      const { color, backgroundColor } = getComputedStyle(document.querySelector(selector))
      return [color, backgroundColor]
    })`)
    const [red = 0, green = 0, blue = 0] = (/\d+, \d+, \d+/.exec(colors[0]?.[0] ?? '')?.[0] ?? '')
      .split(', ')
      .map(Number)
    assert.ok(Math.max(red, green, blue) - Math.min(red, green, blue) < 16, `${colors[0]?.[0]} is a colour`)
    assert.notDeepEqual(colors[0], colors[1])

    await page.getByRole('button', { name: /^People/ }).click()
    const people = page.locator('tr.people')
    await people.getByText(`ID ${meeting.user(1)}`).waitFor()
    for (const index of [2, 3])
      await people.getByText(`plenum unban ${meeting.id} ${meeting.user(index)}`, { exact: true }).waitFor()
    const unbanned = await runPlenum([
      'unban',
      '-dburl',
      fixture.db.url,
      String(meeting.id),
      String(meeting.user(3)),
    ])
    assert.equal(unbanned.code, 0)
    await people.getByText(`plenum unban ${meeting.id} ${meeting.user(3)}`).waitFor({ state: 'detached' })
    await assertAccessible(page, 'the status page')
    // At a tablet's width the layout is still a table.
    await page.setViewportSize({ width: 768, height: 1024 })
    assert.equal(
      await page.evaluate('document.documentElement.scrollWidth <= document.documentElement.clientWidth'),
      true,
    )
  })
})
