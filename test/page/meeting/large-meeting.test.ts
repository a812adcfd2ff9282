import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page, WebSocketRoute } from 'playwright-core'
import { assertAccessible, noChromium, phone, picture, servePages, visit } from '../../support/browser.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { currentRuntime } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const line = (page: Page, text: string) => page.locator('.chunk .line .text').getByText(text, { exact: true })

suite('the page of a large meeting', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  test('a button loads earlier lines and keeps the scroll position; search and print cover all lines', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 3)
    await sql`
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select now(), 'Line ' || n, ${meeting.id}, ${meeting.user(0)} from generate_series(1, 1250) n order by n`
    const countFirstDrawn = `new MutationObserver(() => { window.firstDrawn ||= document.querySelectorAll('.line').length })
      .observe(document, { subtree: true, childList: true })`
    const page = await visit(t, browser, plenum, meeting, 1, {
      viewport: phone,
      beforehand: async (page) => {
        await page.addInitScript(countFirstDrawn)
      },
    })
    const earlier = page.getByRole('button', { name: 'Show earlier lines' })
    const oldest = () => page.locator('.line .text').first().textContent()
    await line(page, 'Line 1250').waitFor()
    // While history is loading, only a screenful of it is rendered.
    assert.equal(await page.evaluate('firstDrawn'), 40)
    await earlier.waitFor()
    assert.equal(await oldest(), 'Line 851')
    assert.equal(await page.locator('.chunk:first-of-type > .day:first-child').count(), 1)
    await earlier.focus()
    await page.getByRole('button', { name: 'To the end' }).waitFor()
    await picture(page, 'earlier-phone')
    await assertAccessible(page, 'a log with earlier lines')

    // No lines are removed while the user reads further up.
    const speaker = await meeting.join(0)
    for (let n = 0; n < 100; n++) speaker.say(`live ${n}`)
    await line(page, 'live 99').waitFor({ state: 'attached' })
    assert.equal(await oldest(), 'Line 851')

    await page.keyboard.press('Enter')
    await line(page, 'Line 850').waitFor()
    // Five more chunks; those at the end of a page are not full.
    const number = Number((await oldest())?.slice('Line '.length))
    assert.ok(number >= 351 && number <= 750, `from line ${number} on`)
    assert.equal(await page.locator(':focus .text').first().textContent(), 'Line 851')
    await picture(page, 'earlier-shown-phone')
    const { y = -1 } = (await line(page, 'Line 851').boundingBox()) ?? {}
    assert.ok(y > 0 && y < phone.height, `the line is at ${y}`)

    for (const askForAll of [() => page.keyboard.press('Control+f'), () => page.pdf()]) {
      const hasAll = page
        .waitForEvent('websocket')
        .then((socket) =>
          socket.waitForEvent('framereceived', ({ payload }) => payload.includes('"more":false')),
        )
      await page.reload()
      await hasAll
      await line(page, 'live 99').waitFor()
      await earlier.waitFor()
      await page.evaluate(
        `addEventListener('afterprint', () => { window.printed = document.querySelector('.line .text').textContent })`,
      )
      await askForAll()
      await earlier.waitFor({ state: 'detached' })
      assert.equal(await oldest(), 'Line 1')
    }
    assert.equal(await page.evaluate('window.printed'), 'Line 1')
  })

  test('the page is live before earlier lines load, indicates that, and resumes after a lost connection or a refusal', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2)
    await sql`
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select now(), 'Line ' || n, ${meeting.id}, ${meeting.user(0)} from generate_series(1, 1250) n order by n`
    const routes: WebSocketRoute[] = []
    const withholdAtFirst = (route: WebSocketRoute): void => {
      const server = route.connectToServer()
      const isFirst = routes.push(route) === 1
      let isRefused = false
      route.onMessage((text) => {
        const { type, id } = JSON.parse(String(text)) as { type: string; id: string }
        if (type !== 'earlier' || isRefused) return server.send(text)
        if (isFirst) return
        isRefused = true
        route.send(JSON.stringify({ type: 'error', msg: 'busy', id, again: true }))
      })
    }
    const page = await visit(t, browser, plenum, meeting, 1, {
      beforehand: (page) => page.routeWebSocket(/\/ws\//, withholdAtFirst),
    })
    await line(page, 'Line 1250').waitFor()
    const speaker = await meeting.join(0, { first: 2 ** 31 - 1 })
    speaker.say('live')
    await line(page, 'live').waitFor()
    await page.keyboard.press('Control+f')
    await line(page, 'Line 751').waitFor({ state: 'attached' })
    assert.equal(await line(page, 'Line 750').count(), 0)
    const missing = page.getByText('Earlier lines have not been loaded yet.')
    await missing.scrollIntoViewIfNeeded()
    await picture(page, 'earlier-missing')
    await page.evaluate(`document.querySelector('.log').style.overflowAnchor = 'none'`)
    await routes[0]?.close({ code: 4000 })
    await missing.waitFor({ state: 'detached' })
    const { y = -1 } = (await line(page, 'Line 752').boundingBox()) ?? {}
    // The height of the content above is only estimated until it is shown. In total it is 20,000 pixels.
    assert.ok(Math.abs(y) < 2000, `the reader's line is at ${y}`)
    assert.deepEqual(
      (await page.locator('.line.is-said .text').allTextContents()).slice(0, -1),
      Array.from({ length: 1250 }, (_, index) => `Line ${index + 1}`),
    )
  })

  test('with 5,000 lines and 500 attendees the page draws few lines, and keeps the scroll position', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 502, { name: 'A large meeting' })
    await sql`
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select now() - interval '3 days' + n * interval '50 seconds',
        'Line ' || n || repeat(' of what was said', (n % 13)::int), ${meeting.id},
        case when n % 7 = 0 then null else ${meeting.user(0)}::int + (n / 3 % 400)::int end
      from generate_series(1, 5000) n order by n`
    // These clients request no history.
    const late = { first: 2 ** 31 - 1 }
    const crowd = await Promise.all(Array.from({ length: 500 }, (_, index) => meeting.join(index + 2, late)))
    t.after(() => crowd.forEach(({ ws }) => ws.terminate()))
    const page = await visit(t, browser, plenum, meeting, 1)
    await line(page, `${meeting.name(1)} joined the meeting`)
      .last()
      .waitFor()
    await page.getByRole('button', { name: 'Show earlier lines' }).waitFor()
    const figures = await page.evaluate<{ lines: number; people: number }>(`({
      lines: document.querySelectorAll('.line').length,
      people: document.querySelectorAll('.person').length,
    })`)
    assert.ok(figures.lines > 400 && figures.lines <= 500, String(figures.lines))
    assert.equal(figures.people, 501)
    const fromEnd = () =>
      page.evaluate(
        `{ const log = document.querySelector('.log'); log.scrollHeight - log.scrollTop - log.clientHeight }`,
      )
    assert.ok(Number(await fromEnd()) < 48)

    // At 50 lines a second, a reader at the end stays there.
    const talk = async (seconds: number): Promise<void> => {
      for (let n = 0; n < seconds * 50; n++) {
        crowd[n % crowd.length]?.say(`live ${n}`)
        await new Promise((resolve) => setTimeout(resolve, 20))
      }
    }
    await talk(4)
    await line(page, 'live 199').waitFor()
    assert.ok(Number(await fromEnd()) < 48)

    // A reader who scrolled up stays in place, and sees the number of new lines.
    await page.locator('.log').hover()
    for (let n = 0; n < 4; n++) await page.mouse.wheel(0, -1500)
    let distance = 0
    await until('the scrolling has ended', async () => {
      const before = distance
      await page.evaluate(
        'new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))',
      )
      distance = Number(await fromEnd())
      return distance > 5000 && distance === before
    })
    // The text at the top of the log identifies the scroll position.
    const top = () =>
      page.evaluate(`{ const box = document.querySelector('.log').getBoundingClientRect()
        const at = document.elementFromPoint(box.left + 200, box.top + 40); at.closest('.chunk') && at.innerText.slice(0, 200) }`)
    const before = await top()
    assert.ok(before)
    await talk(1)
    await page.getByRole('button', { name: '50 new lines' }).waitFor()
    assert.equal(await top(), before)
    await picture(page, 'large-desktop')
    await page.getByRole('button', { name: '50 new lines' }).click()
    assert.ok(Number(await fromEnd()) < 48)
    await page.getByText('New since you looked').waitFor()

    await page.getByLabel('Search by name').fill(meeting.name(77))
    await page.getByText(/^1 of 501$/).waitFor()
  })
})
