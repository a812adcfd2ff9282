import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import type { AddressInfo } from 'node:net'
import { after, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { sign } from 'hono/jwt'
import type { Page } from 'playwright-core'
import { freePort } from '../../../demo/port.ts'
import { announced } from '../../support/announcements.ts'
import {
  assertAccessible,
  launchChromium,
  noChromium,
  openPage,
  picture,
  setClock,
} from '../../support/browser.ts'
import type { Visit } from '../../support/browser.ts'
import { hasNats, startNats } from '../../support/nats-server.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import type { Plenum } from '../../support/server.ts'
import { openTcpProxy } from '../../support/tcp-proxy.ts'
import { TopicClient } from '../../support/topic-client.ts'
import { TopicReader } from '../../support/topic-reader.ts'
import { until } from '../../support/until.ts'

// Tests the live messages page in Chromium, with a server that has a bus but no database.

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

suite('the topics page', { skip }, async () => {
  const listen = `127.0.0.1:${await freePort()}`
  const flags = ['-topic', 'local:', '-topic-publish', '#', '-rate', '0']
  const options = { database: 'none', listen, flags }
  let plenum = await startPlenum(options)
  const publisher = new TopicReader(plenum.socketUrl('/ws/topics'), ['none'])
  await publisher.joined()
  const browser = await launchChromium()
  after(async () => {
    publisher.close()
    await browser.close()
    await plenum.kill()
  })

  const publish = (topic: string, body: unknown): Promise<void> => publisher.publish(topic, body)

  const visit = (t: TestContext, fragment = '', options: Visit = {}): Promise<Page> =>
    openPage(t, browser, plenum, `/topics${fragment}`, options)

  const shown = (page: Page): Promise<string[]> => page.locator('.summary').allTextContents()

  async function shows(page: Page, ...summaries: string[]): Promise<void> {
    await until(
      `the page shows ${summaries.join(', ')}`,
      async () => (await shown(page)).join('\n') === summaries.join('\n'),
      15_000,
    ).catch(async (error: unknown) => {
      assert.deepEqual(await shown(page), summaries)
      throw error
    })
  }

  test('each message appears as an expandable row; the filter is in the URL, and a link shares it', async (t) => {
    const page = await visit(t)
    await page.getByText('Connected. The message bus answers').waitFor()
    await publish('org.example.wiki.edit', { page: 'Home' })
    await publish('org.example.ci.done', { build: 7 })
    await shows(page, 'page: Home', 'build: 7')
    await page.getByRole('button', { name: 'org.example.ci.done' }).click()
    await page.getByText('"build": 7').waitFor()
    await page.getByRole('button', { name: 'Only this topic' }).click()
    await shows(page, 'build: 7')
    assert.equal(new URL(page.url()).hash, '#topic=org.example.ci.done')

    await page.getByLabel('Topics').fill('org.*.wiki.# org.example.list')
    await page.keyboard.press('Enter')
    // Retained messages from after the page was opened appear at once.
    await shows(page, 'page: Home')
    const other = await visit(t, new URL(page.url()).hash)
    assert.equal(await other.getByLabel('Topics').inputValue(), 'org.*.wiki.# org.example.list')
    await other.getByText('Connected').waitFor()
    await publish('org.example.ci.done', { build: 8 })
    await publish('org.example.list', 'a text\nof two lines')
    await shows(other, 'a text of two lines')
    await shows(page, 'page: Home', 'a text of two lines')
  })

  test('a link can name a prefix, and numbers are shown and found as they were written', async (t) => {
    const page = await visit(t, '#prefix=exact/')
    await page.getByText('Connected. The message bus answers').waitFor()
    assert.equal(await page.getByLabel('Topics').inputValue(), 'prefix:exact/')
    const client = await TopicClient.v1(plenum)
    client.ws.send('{"type":"publish","topic":"exact/a","body":{"id":1161380288898609914,"e":[1e400,"7.0"]}}')
    await shows(page, 'id: 1161380288898609914, e: [1e400, 7.0]')
    await page.getByLabel('Search in what is shown').fill('609914')
    await page.getByRole('button', { name: 'exact/a' }).click()
    await page.getByText('"id": 1161380288898609914,').waitFor()
    await picture(page, 'topics-exact')
    await page.setViewportSize({ width: 360, height: 660 })
    await picture(page, 'topics-exact-phone')
    client.leave()
  })

  test('an invalid pattern is reported, and the others still apply', async (t) => {
    const page = await visit(t, '#topic=org..x+org.example.bad.%23')
    await page.getByText('org..x: a word is missing between two dots.').waitFor()
    await publish('org.example.bad.x', 1)
    await shows(page, '1')
  })

  test('the list can be paused, searched and scrolled back without anything moving', async (t) => {
    const page = await visit(t, '#topic=many.%23')
    await page.getByText('Connected').waitFor()
    for (let n = 1; n <= 40; n++) await publish(`many.${n % 2 ? 'odd' : 'even'}`, `number ${n}.`)
    await page.getByText('number 40.').waitFor()
    await page.getByRole('button', { name: 'Pause' }).click()
    await publish('many.odd', 'late')
    await page.getByText('Paused: 1 new message waits').waitFor()
    assert.equal((await shown(page)).length, 40)
    await page.getByLabel('Search in what is shown').fill('EVEN 3')
    await shows(page, ...[30, 32, 34, 36, 38].map((n) => `number ${n}.`))
    await page.getByLabel('Search in what is shown').fill('')
    await page.getByRole('button', { name: 'Go on' }).click()
    await page.getByText('late', { exact: true }).waitFor()
    await page.getByText('41 messages').waitFor()

    await page.locator('.log').evaluate((log) => log.scrollTo(0, 0))
    await page.getByRole('button', { name: 'To the newest message' }).waitFor()
    await publish('many.odd', 'later')
    await page.getByRole('button', { name: '1 new message' }).click()
    await page.getByText('later', { exact: true }).waitFor()
  })

  test('everything is reachable by keyboard, and new messages are announced unless muted', async (t) => {
    const page = await visit(t, '#topic=keys')
    await page.getByText('Connected').waitFor()
    for (const text of ['first', 'second', 'third']) await publish('keys', text)
    await shows(page, 'first', 'second', 'third')
    // The page batches messages for three seconds, and a batch may end between these.
    await announced(page, /^((keys: first\n)?keys: second\n)?keys: third$/)
    await page.getByRole('button', { name: 'Read out new messages' }).focus()
    await page.keyboard.press('Tab')
    assert.equal(await page.evaluate('document.activeElement.getAttribute("role")'), 'log')
    await page.keyboard.press('Tab')
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('Enter')
    await page.getByText('"second"').waitFor()
    await page.keyboard.press('Home')
    await page.keyboard.press('Enter')
    await page.getByText('"first"').waitFor()
    await page.getByText('Paused').waitFor()
  })

  test('the page falls back to server-sent events when websockets are blocked', async (t) => {
    const network = await openOldNetwork(plenum.port)
    t.after(() => network.close())
    const page = await openPage(t, browser, network, '/topics#topic=events.%23')
    await page.getByText('Connected, without a websocket. The message bus answers').waitFor()
    await publish('events.a', 'heard')
    await shows(page, 'heard')
  })

  test('a token is removed from the URL, and determines what may be read', async (t) => {
    const key = 'of thirty-two characters, or more'
    const closed = await startPlenum({
      database: 'none',
      flags: ['-topic', 'local:', '-topic-jwtkey', key, '-topic-public', 'news.#'],
    })
    t.after(() => closed.kill())
    const token = async (seconds: number): Promise<string> =>
      await sign({ exp: Math.floor(Date.now() / 1000) + seconds, topics: ['team.#'] }, key, 'HS256')
    const open = (fragment: string): Promise<Page> =>
      openPage(t, browser, closed, `/topics${fragment}`, { mayComplain: /40[13]/ })
    const page = await open(`#token=${await token(3600)}`)
    await page.getByText('You have access to: news.# and team.#').waitFor()
    assert.equal(new URL(page.url()).hash, '')
    await page.reload()
    await page.getByText('You have access to: news.# and team.#').waitFor()
    await page.goto(closed.url(`/topics#token=${await token(-10)}`))
    await page.getByText('Your access link has expired').waitFor()
    const stranger = await open('#token=x&topic=news')
    await stranger.getByText('This page is for those who have an access link').waitFor()
  })

  test('the page reconnects automatically after an outage', async (t) => {
    const page = await visit(t, '#topic=back')
    await page.getByText('Connected').waitFor()
    await publish('back', 'before')
    await shows(page, 'before')
    await plenum.kill()
    await page.getByText('Connection lost').waitFor()
    plenum = await startPlenum(options)
    await publisher.joined(2)
    await page.getByText('Connected').waitFor()
    await publish('back', 'after')
    await shows(page, 'before', 'after')
    await page.getByRole('cell', { name: 'Messages are missing here' }).waitFor()
  })

  test('after a night offline the page starts afresh, and reports that', async (t) => {
    const line = await openTcpProxy(plenum.port)
    t.after(() => line.close())
    const listen = `127.0.0.1:${line.port}`
    const target = { listen, url: (path = '/') => `http://${listen}${path}` }
    const page = await openPage(t, browser, target, '/topics#topic=night', {
      clockError: 0,
    })
    await page.getByText('Connected').waitFor()
    await publish('night', 'evening')
    await shows(page, 'evening')
    await line.close()
    await page.getByText('Connection lost').waitFor()
    await publish('night', 'midnight')
    await setClock(page, 8 * 3_600_000)
    // An earlier attempt may still be pending when the connection is restored.
    await page.getByRole('button', { name: 'Try now' }).click()
    const again = await openTcpProxy(plenum.port, line.port)
    t.after(() => again.close())
    await page.getByText('Connected').waitFor()
    await publish('night', 'morning')
    await shows(page, 'evening', 'morning')
    await page.getByRole('cell', { name: 'Messages are missing here' }).waitFor()
  })

  test('the page reports when the server loses its bus, when it is back, and that messages may be missing', async (t) => {
    if (!hasNats) return t.skip('there is no NATS here (package nats-server of Debian)')
    const broker = await startNats()
    const line = await openTcpProxy(broker.port)
    const bus = `nats://plenum:secret%20word@127.0.0.1:${line.port}`
    const reading = await startPlenum({
      database: 'none',
      env: { PLENUM_TOPIC: bus },
      flags: ['-topic-publish', '#', '-rate', '0'],
    })
    const teller = new TopicReader(reading.socketUrl('/ws/topics'), ['none'])
    t.after(async () => {
      teller.close()
      await reading.kill()
      await broker.stop()
    })
    await teller.joined()
    const page = await openPage(t, browser, reading, '/topics')
    await page.getByText('Connected. The message bus answers').waitFor()
    await teller.publish('a.b', 'before')
    await shows(page, 'before')
    await line.close()
    await page.getByText('The message bus is not responding').waitFor()
    const again = await openTcpProxy(broker.port, line.port)
    t.after(() => again.close())
    await page.getByText('The message bus answers').waitFor()
    await teller.publish('a.b', 'after')
    await shows(page, 'before', 'after')
    await page.getByRole('cell', { name: 'Messages are missing here' }).waitFor()
  })

  for (const [locale, words] of [
    ['de-DE', 'Verbunden. Der Nachrichtenbus antwortet'],
    ['fr-CA', 'Connecté. Le bus de messages répond'],
    ['sv-SE', 'Ansluten. Meddelandebussen svarar'],
    ['es-MX', 'Conectado. El bus de mensajes responde'],
  ] as const)
    test(`the page is translated into ${locale}`, async (t) => {
      const page = await visit(t, '', { locale })
      await page.getByText(words).waitFor()
      assert.equal(await page.getAttribute('html', 'lang'), locale.slice(0, 2))
    })

  for (const [width, height] of [
    [320, 640],
    [360, 740],
    [768, 1000],
    [1280, 800],
  ] as const)
    test(`axe-core finds no problems, and nothing overflows a screen ${width} pixels wide`, async (t) => {
      const page = await visit(t, '#topic=look.%23', { viewport: { width, height } })
      await page.getByText('Connected').waitFor()
      for (let n = 0; n < 30; n++)
        await publish(`look.at.a.rather.long.topic.of.${n}`, { name: `x${'y'.repeat(n * 9)}`, n })
      await page.locator('.summary', { hasText: 'n: 29' }).waitFor()
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme })
        await picture(page, `topics-${width}-${colorScheme}`)
      }
      await page.locator('.open').last().click()
      await page.getByRole('button', { name: 'Only this topic' }).waitFor()
      await assertAccessible(page, 'the page of topics')
      assert.ok(await page.evaluate<boolean>('document.documentElement.scrollWidth <= innerWidth'))
    })
})

/** Opens a proxy that drops every websocket request, as some corporate proxies do. */
async function openOldNetwork(port: number): Promise<Pick<Plenum, 'listen' | 'url'> & { close: () => void }> {
  const server = createServer((near) => {
    near.on('error', () => undefined)
    near.once('data', (first) => {
      if (/^upgrade: websocket/im.test(first.toString('latin1'))) {
        near.destroy()
        return
      }
      const far = connect(port, '127.0.0.1')
      far.on('error', () => near.destroy())
      far.on('close', () => near.destroy())
      near.on('close', () => far.destroy())
      far.write(first)
      near.pipe(far).pipe(near)
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const listen = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return { listen, url: (path) => `http://${listen}${path}`, close: () => server.close() }
}
