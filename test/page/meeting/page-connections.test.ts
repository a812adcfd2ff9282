import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { freePort } from '../../../demo/port.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { ChatClient, invite } from '../../support/chat-client.ts'
import { createDatabase } from '../../support/database.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { type TcpProxy, openTcpProxy } from '../../support/tcp-proxy.ts'
import { scaledTimeout } from '../../support/timeouts.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

// Half-open connections, as after a sleep or a network change: nothing arrives, and neither side is notified.
// The tests control the pages' clocks, so that they need not wait.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('a page whose connection is dead but looks alive', { skip, concurrency: 3 }, async () => {
  const db = await createDatabase()
  const { sql } = db
  const listen = `127.0.0.1:${await freePort()}`
  // The server accepts any origin, because each test has its own proxy port.
  const plenum = await startPlenum({ database: db.url, listen, origin: '*', flags: ['-chat', '-document'] })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })
  let lastRoom = 0

  /** Opens a page through a proxy that can drop all data, with a clock that the test advances. */
  async function visit(t: TestContext, path: string): Promise<{ page: Page; network: TcpProxy }> {
    const network = await openTcpProxy(plenum.port)
    t.after(() => network.close())
    const there = `127.0.0.1:${network.port}`
    const server = { listen: there, url: (path = '/') => `http://${there}${path}` }
    const page = await openPage(t, browser, server, path, { beforehand: (page) => page.clock.install() })
    return { page, network }
  }

  /**
   * Watches for the page to report a lost connection, however briefly. The returned function advances the page's clock
   * until then, by at most `max` seconds.
   */
  async function expectLoss(page: Page): Promise<(max: number) => Promise<void>> {
    await page.evaluate(`{
      window.wasLost = false
      const place = document.getElementById('page')
      const look = () => (window.wasLost ||= place.textContent.includes('Connection lost'))
      new MutationObserver(look).observe(place, { subtree: true, childList: true, characterData: true })
    }`)
    return async (max) => {
      for (let seconds = 0; !(await page.evaluate('window.wasLost')); seconds++) {
        assert.ok(seconds < max, `the loss is not shown within ${max} s`)
        await page.clock.runFor(1000)
      }
    }
  }

  const wake = (page: Page): Promise<unknown> => page.evaluate('window.dispatchEvent(new Event("focus"))')

  /**
   * Repeatedly advances the page's clock until it probes the silent connection, and waits for the replies.
   */
  async function staysIn(page: Page, sent: () => number): Promise<void> {
    for (let times = 1; times <= 3; times++) {
      const before = sent()
      await page.clock.fastForward(26_000)
      await until('the server is asked, and answers', () => sent() > before)
    }
    assert.equal(await page.getByText('Connection lost').count(), 0)
  }

  /**
   * Asserts that an idle connection is kept, and that a dead one is detected and replaced within 15 s, or
   * immediately after a sleep. `meanwhile` runs during the sleep.
   */
  async function staysInUntilDead({
    page,
    network,
    heard,
    connected,
    meanwhile = () => undefined,
  }: {
    page: Page
    network: TcpProxy
    heard: () => number
    connected: Locator
    meanwhile?: () => void
  }): Promise<void> {
    await staysIn(page, heard)
    let lost = await expectLoss(page)
    network.swallow()
    await lost(15)
    await connected.waitFor()
    lost = await expectLoss(page)
    network.swallow()
    meanwhile()
    await wake(page)
    await lost(8)
  }

  /** Reloads the page and counts the frames that it receives. */
  async function listenIn(page: Page): Promise<() => number> {
    let heard = 0
    page.on('websocket', (socket) => socket.on('framereceived', () => heard++))
    await page.reload()
    return () => heard
  }

  suite('the meeting', () => {
    async function join(t: TestContext): Promise<{ page: Page; network: TcpProxy; heard: () => number }> {
      const meeting = await createMeetingFixture(sql, plenum, 1)
      const { page, network } = await visit(t, `/meeting/${meeting.id}/${meeting.key(0)}`)
      const heard = await listenIn(page)
      await page.getByText('Connected', { exact: true }).waitFor()
      return { page, network, heard }
    }

    test('a line sent on a dead connection is posted once after reconnecting', async (t) => {
      const { page, network } = await join(t)
      const say = async (text: string): Promise<void> => {
        await page.getByLabel('Your message').fill(text)
        await page.getByRole('button', { name: 'Send', exact: true }).click()
      }
      const texts = () => page.locator('.chunk .line.is-said .text').allInnerTexts()
      let lost = await expectLoss(page)
      network.swallow()
      await say('into the void')
      await lost(15)
      await until('it is said', async () => (await texts()).length === 1, 15_000)
      lost = await expectLoss(page)
      network.holdAnswers()
      await say('heard by all but me')
      await lost(15)
      await until('it is said', async () => (await texts()).length === 2, 15_000)
      // This also cuts the connections that would fetch the page.
      network.cut()
      await page.reload()
      await page.getByText('Connected', { exact: true }).waitFor()
      assert.deepEqual(await texts(), ['into the void', 'heard by all but me'])
    })

    test('a dead connection is detected within 15 s, or immediately after a sleep; an idle one is kept', async (t) => {
      const { page, network, heard } = await join(t)
      const connected = page.getByText('Connected', { exact: true })
      await staysInUntilDead({ page, network, heard, connected })
      await connected.waitFor()
    })
  })

  test('the status page reports that the server is not responding, and resumes when it responds', async (t) => {
    const { page, network } = await visit(t, '/status')
    await page.getByText('Serving the meetings').waitFor()
    network.swallow()
    await page.getByText('The server does not answer').waitFor({ timeout: scaledTimeout(15_000) })
    await page.getByText('Serving the meetings').waitFor()
  })

  suite('the chat', () => {
    const say = async (page: Page, text: string): Promise<void> => {
      await page.getByLabel('Your message').fill(text)
      await page.keyboard.press('Enter')
    }
    const shown = (page: Page): Promise<string[]> => page.locator('.chunk .line .text').allTextContents()

    async function join(t: TestContext): Promise<{ page: Page; network: TcpProxy; bob: ChatClient }> {
      const room = ++lastRoom
      const bob = await new ChatClient(plenum, await invite(sql, 'Bob', room)).joined()
      const { page, network } = await visit(t, `/chat?session_key=${await invite(sql, 'Alice', room)}`)
      await page.getByText('Connected').waitFor()
      return { page, network, bob }
    }

    async function endsWith(page: Page, bob: ChatClient, ...messages: string[]): Promise<void> {
      await page.getByText('Connected').waitFor()
      await until('nothing waits', async () => (await page.locator('.waiting').count()) === 0, 15_000)
      await until('it shows all', async () => (await shown(page)).length >= messages.length)
      assert.deepEqual(await shown(page), messages)
      await bob.hears(messages.at(-1) ?? '')
      assert.deepEqual(bob.messages, messages)
    }

    test('a line sent on a dead connection is posted once after reconnecting', async (t) => {
      const { page, network, bob } = await join(t)
      await say(page, 'before')
      await bob.hears('before')
      const lost = await expectLoss(page)
      network.swallow()
      await say(page, 'into the void')
      await say(page, 'and again')
      await page.getByText('being sent').first().waitFor()
      await lost(15)
      await endsWith(page, bob, 'before', 'into the void', 'and again')
    })

    test('a line that had already reached the server is not posted twice', async (t) => {
      const { page, network, bob } = await join(t)
      const lost = await expectLoss(page)
      network.holdAnswers()
      await say(page, 'heard by all but me')
      await bob.hears('heard by all but me')
      await page.getByText('being sent').waitFor()
      await lost(15)
      await endsWith(page, bob, 'heard by all but me')
    })

    test('a dead connection is detected within 15 s, or immediately after a sleep; an idle one is kept', async (t) => {
      const { page, network, bob } = await join(t)
      const heard = await listenIn(page)
      const connected = page.getByText('Connected')
      await connected.waitFor()
      await staysInUntilDead({ page, network, heard, connected, meanwhile: () => bob.say('meanwhile') })
      await endsWith(page, bob, 'meanwhile')
    })
  })

  suite('the sketch', () => {
    async function draw(page: Page, y: number): Promise<void> {
      const box = await page.locator('.board').boundingBox()
      assert.ok(box)
      await page.mouse.move(box.x + box.width / 4, box.y + box.height * y)
      await page.mouse.down()
      await page.mouse.move(box.x + box.width / 2, box.y + box.height * y)
      await page.mouse.up()
    }
    const says = (page: Page, summary: string): Promise<void> =>
      page
        .locator('#summary', { hasText: new RegExp(`^${summary}$`) })
        .waitFor({ timeout: scaledTimeout(15_000) })

    async function join(t: TestContext): Promise<{ page: Page; network: TcpProxy; bob: Page }> {
      const path = `/document/demo#sketch-${++lastRoom}`
      const bob = await openPage(t, browser, plenum, path)
      const { page, network } = await visit(t, path)
      for (const one of [page, bob]) await one.getByText('Connected, 2 people').waitFor()
      return { page, network, bob }
    }

    test('a stroke drawn on a dead connection is stored once, whether or not it had reached the server', async (t) => {
      const { page, network, bob } = await join(t)
      let lost = await expectLoss(page)
      network.swallow()
      await draw(page, 0.2)
      await draw(page, 0.4)
      await says(page, '2 strokes by 1 person')
      await lost(15)
      await says(bob, '2 strokes by 1 person')
      await page.getByText('Connected').waitFor()
      lost = await expectLoss(page)
      network.holdAnswers()
      await draw(page, 0.6)
      await says(bob, '3 strokes by 1 person')
      await draw(bob, 0.8)
      await lost(15)
      for (const one of [page, bob]) await says(one, '4 strokes by 2 people')
      await bob.reload()
      await says(bob, '4 strokes by 2 people')
    })

    test('a dead connection is detected within 15 s, or immediately after a sleep; an idle one is kept', async (t) => {
      const { page, network, bob } = await join(t)
      const heard = await listenIn(page)
      const connected = page.getByText('Connected')
      await connected.waitFor()
      await staysInUntilDead({ page, network, heard, connected })
      await draw(bob, 0.2)
      await says(page, '1 stroke by 1 person')
    })
  })
})
