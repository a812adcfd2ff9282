import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { after, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import type { Page } from 'playwright-core'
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
import { callApi, PresenceClient, presenceFlags, tokenOf } from '../../support/presence-client.ts'
import { freePort } from '../../../demo/port.ts'
import { hasNginx, startNginx } from '../../support/nginx.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

// Tests the presence page in Chromium, and with it the module that applications load. Links are the browser's
// own connections.

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

suite('the presence page', { skip }, async () => {
  const database = await createDatabase()
  const listen = `127.0.0.1:${await freePort()}`
  const more = ['-presence-watch', 'all', '-presence-links', 'any', '-presence-grace', '3', '-rate', '0']
  const flags = await presenceFlags(more)
  /** The application serves its own pages here. */
  const elsewhere = `127.0.0.1:${await freePort()}`
  const origin = `http://${listen},http://${elsewhere}`
  const plenum = await startPlenum({ database: database.url, listen, origin, flags })
  /** The application's files, by path. */
  const application = new Map<string, string>()
  const server = createServer(({ url }, response) => {
    response.setHeader('content-type', url?.endsWith('.js') ? 'text/javascript' : 'text/html')
    response.end(application.get(url ?? ''))
  }).listen(Number(elsewhere.split(':')[1]), '127.0.0.1')
  const browser = await launchChromium()
  after(async () => {
    server.close()
    await browser.close()
    await plenum.kill()
    await database.drop()
  })

  /** Opens a new device of a user, watching these people. */
  const visit = async (t: TestContext, user: string, watched: string, options: Visit = {}): Promise<Page> => {
    const fragment = new URLSearchParams({ watch: watched, token: await tokenOf(user) })
    const page = await openPage(t, browser, plenum, `/presence#${fragment.toString()}`, options)
    await page.getByText(`Online as ${user}`).waitFor()
    return page
  }
  /** Opens another tab on the same device. */
  const another = async (page: Page): Promise<Page> => {
    const user = ((await page.locator('.pill').textContent()) ?? '').replace('Online as ', '')
    const tab = await page.context().newPage()
    const fragment = new URLSearchParams({ token: await tokenOf(user) })
    await tab.goto(plenum.url(`/presence#${fragment.toString()}`))
    await tab.getByText(`Online as ${user}`).waitFor()
    return tab
  }
  const say = async (page: Page, to: string, text: string): Promise<void> => {
    await page.getByLabel(`Say something to ${to}`).fill(text)
    await page.keyboard.press('Enter')
  }
  const news = (page: Page): Promise<string[]> =>
    page.locator('.news p').evaluateAll((lines) => lines.map((line) => line.lastChild?.textContent ?? ''))

  test("a link connects to each of a user's tabs, for as long as they have one", async (t) => {
    const ada = await visit(t, 'ada', 'ben')
    const ben = await visit(t, 'ben', 'ada')
    const second = await another(ben)
    await ada.getByRole('button', { name: 'Link with ben' }).click()
    await ada.getByText('2 tabs', { exact: true }).waitFor()
    await say(ada, 'ben', 'to both')
    for (const tab of [ben, second]) await tab.getByText('to both').waitFor()

    // One tab closes and another opens. The remaining one keeps its connection.
    const channels = ada.locator('.channels code')
    const before = await channels.evaluateAll((names) => names.map((name) => name.getAttribute('title')))
    await second.close()
    await ada.getByText('1 tab', { exact: true }).waitFor()
    const [stays] = await channels.evaluateAll((names) => names.map((name) => name.getAttribute('title')))
    assert.ok(before.includes(stays ?? ''))
    const third = await another(ben)
    await ada.getByText('2 tabs', { exact: true }).waitFor()
    await say(third, 'ada', 'from the new one')
    await ada.getByText('from the new one').waitFor()

    // The user has no tab for a moment, which is not reported to anybody.
    await ben.reload()
    await third.close()
    await ben.getByText('Online as ben').waitFor()
    await ada.getByText('1 tab', { exact: true }).waitFor()
    // The one tab shown may still be the closing one.
    await until('what is said arrives at the new page', async () => {
      await say(ada, 'ben', 'again')
      return await ben.getByText('ada: again').first().isVisible()
    })
    assert.deepEqual(await news(ada), ['ben has come online', 'Linked with ben'])
    await ben.close()
    await ada.getByText('The link with ben has ended').waitFor()
    await ada.getByText('ben has gone offline').waitFor()
    assert.equal((await news(ada)).length, 4)
  })

  test('a user logged out on one device stays online on the other', async (t) => {
    const [laptop, phone] = [await visit(t, 'eva', ''), await visit(t, 'eva', '')]
    const client = await laptop.locator('dd').nth(1).textContent()
    assert.notEqual(await phone.locator('dd').nth(1).textContent(), client)
    await callApi(plenum, 'logout', { user: 'eva', client })
    await laptop.getByText('You have been logged out.').waitFor()
    assert.equal(await phone.getByText('Online as eva').count(), 1)
  })

  test('a visitor without a valid token is told where to get one, and a user who leaves is told that they are offline', async (t) => {
    const stranger = await openPage(t, browser, plenum, '/presence#watch=ada&token=x')
    await stranger.getByText('This page is for those who have an access link').waitFor()
    assert.equal(await stranger.getByRole('alert').textContent(), '')
    await picture(stranger, 'presence-refused')
    const hal = await visit(t, 'hal', 'ivy')
    await hal.getByRole('button', { name: 'Go offline' }).click()
    await hal.getByText('You are offline.').waitFor()
    await hal.getByRole('button', { name: 'Go online again' }).click()
    await hal.getByText('Online as hal').waitFor()
  })

  test('a duplicated tab counts as a separate tab, and its URL has no token', async (t) => {
    const page = await visit(t, 'fay', 'gus')
    const [copy] = await Promise.all([
      page.waitForEvent('popup'),
      page.evaluate('void window.open(location.href)'),
    ])
    await copy.getByText('Online as fay').waitFor()
    assert.equal(new URL(copy.url()).hash, '#watch=gus')
    const sidOf = (tab: Page): Promise<string | null> => tab.locator('dd').first().textContent()
    assert.notEqual(await sidOf(copy), await sidOf(page))
  })

  test('a lost connection is restored automatically, without affecting the links', async (t) => {
    const ida = await visit(t, 'ida', 'jon')
    const jon = await visit(t, 'jon', 'ida')
    await ida.getByRole('button', { name: 'Link with jon' }).click()
    await ida.getByText('1 tab', { exact: true }).waitFor()
    const channel = ida.locator('.channels code')
    const before = await channel.getAttribute('title')
    await jon.getByRole('button', { name: 'Lose the connection' }).click()
    await jon.getByText('Resumed', { exact: true }).locator('..').getByText('yes').waitFor()
    await say(ida, 'jon', 'still there?')
    await jon.getByText('still there?').waitFor()
    assert.equal(await channel.getAttribute('title'), before)
    await ida.getByRole('button', { name: 'End the link with jon' }).click()
    for (const [page, name] of [
      [ida, 'jon'],
      [jon, 'ida'],
    ] as const)
      await page.getByText(`The link with ${name} has ended`).waitFor()
  })

  test('a page that reconnects during a database failure marks nobody as offline, and resumes watching later', async (t) => {
    const pia = await visit(t, 'pia', 'quin, rae')
    await visit(t, 'quin', '')
    await pia.getByText('quin has come online').waitFor()
    await database.sql`alter table plenum.presence_event rename to away`
    const restore = () => database.sql`alter table if exists plenum.away rename to presence_event`
    t.after(restore)
    await pia.getByRole('button', { name: 'Lose the connection' }).click()
    await until(
      'the watch is refused',
      async () => /database.does.not.answer/i.test((await plenum.get('/metrics')).body),
      15_000,
    )
    await restore()
    await visit(t, 'rae', '')
    await until('the page hears of somebody', async () => (await news(pia)).length > 1, 20_000)
    assert.deepEqual(await news(pia), ['quin has come online', 'rae has come online'])
  })

  test('everything is reachable by keyboard, on a phone, and with a screen reader', async (t) => {
    const page = await visit(t, 'kim', 'lea, max', { viewport: phone, locale: 'en-GB' })
    const lea = await visit(t, 'lea', 'kim')
    await page.getByText('lea has come online').waitFor()
    await page.getByLabel('Whom to watch').focus()
    for (const name of ['Show', 'Link with lea']) {
      await page.keyboard.press('Tab')
      assert.equal(await page.evaluate(focused), name)
    }
    await page.keyboard.press('Enter')
    await page.getByText('1 tab', { exact: true }).waitFor()
    assert.equal(await page.evaluate(focused), 'Say something to lea')
    await say(lea, 'kim', 'A text without a blank '.replaceAll(' ', '-').repeat(5))
    await page.getByText('lea: A-text').waitFor()
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), phone.width)
    await assertAccessible(page, 'the page of presence on a phone')
    await picture(page, 'presence-phone')
    await assertAccessible(lea, 'the page of presence')
    await picture(lea, 'presence')
  })

  test(
    'behind nginx the page continues on another node, also when its own dies, and its channels stay open',
    { skip: !hasNginx && 'there is no nginx here' },
    async (t) => {
      const db = await createDatabase()
      const addresses = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`]
      const nginx = await startNginx(addresses)
      const listen = `localhost:${nginx.port}`
      const target = { listen, url: (path = '/') => `https://${listen}${path}` }
      const more = [
        '-behindproxy',
        '-bus',
        'postgres',
        '-presence-watch',
        'all',
        '-presence-links',
        'any',
        '-rate',
        '0',
      ]
      const options = { database: db.url, origin: target.url(''), flags: await presenceFlags(more) }
      const nodes = await Promise.all(addresses.map((listen) => startPlenum({ ...options, listen })))
      t.after(async () => {
        await nginx.stop()
        for (const node of nodes) await node.kill()
        await db.drop()
      })
      const open = async (user: string, watch: string): Promise<Page> => {
        const fragment = new URLSearchParams({ watch, token: await tokenOf(user) })
        const page = await openPage(t, browser, target, `/presence#${fragment.toString()}`, {
          ignoreHTTPSErrors: true,
          beforehand: async (page) => {
            await page.addInitScript(countsConnections)
          },
        })
        await page.getByText(`Online as ${user}`).waitFor()
        return page
      }
      const [ada, ben] = [await open('ada', 'ben'), await open('ben', 'ada')]
      await ada.getByRole('button', { name: 'Link with ben' }).click()
      await ada.getByText('1 tab', { exact: true }).waitFor()
      const channel = ada.locator('.channels code')
      const sidOf = async (page: Page): Promise<string> =>
        (await page.locator('dd').first().textContent()) ?? ''
      const nodeOf = async (page: Page): Promise<number> =>
        Number(await page.locator('dd').nth(2).textContent())
      const isKnown = async (): Promise<boolean> =>
        (await channel.getAttribute('title')) === (await sidOf(ben))
      assert.ok(await isKnown())
      await until('they are at different nodes', async () => {
        await ben.getByRole('button', { name: 'Lose the connection' }).click()
        await ben.getByText('Online as ben').waitFor()
        return (await nodeOf(ben)) !== (await nodeOf(ada))
      })
      await until('ada knows ben by their new name', isKnown)
      await say(ada, 'ben', 'where are you?')
      await ben.getByText('ada: where are you?').waitFor()

      const [node] = await db.sql<
        { name: string }[]
      >`select name from plenum.node where number = ${await nodeOf(ben)}`
      const its = nodes.find(({ port }) => node?.name.endsWith(`:${port}`))
      const before = await sidOf(ben)
      await its?.kill()
      await say(ada, 'ben', 'still there?')
      await ben.getByText('ada: still there?').waitFor()
      await until('they are at the one that lives', async () => (await sidOf(ben)) !== before, 20_000)
      await until('ada knows ben by that name, too', isKnown)
      await say(ben, 'ada', 'all the time')
      await ada.getByText('ben: all the time').waitFor()
      assert.deepEqual([await ada.evaluate('made'), await ben.evaluate('made')], [1, 1])
      assert.deepEqual(await news(ada), ['ben has come online', 'Linked with ben'])
    },
  )

  test('the types of the module are served', async () => {
    const types = await plenum.get('/presence/client.d.ts')
    assert.match(types.body, /export declare function connect\(/)
  })

  test('the module keeps watching the users that the next token still allows', async (t) => {
    application.set('/watching', `<pre id="log"></pre><script type="module">${watching(listen)}</script>`)
    application.set('/token', await tokenOf('sam'))
    const joined = await Promise.all(['tia', 'uli'].map((user) => PresenceClient.join(plenum, user)))
    t.after(() => joined.forEach((client) => client.lose()))
    const sam = await browser.newPage()
    t.after(() => sam.close())
    await sam.goto(`http://${elsewhere}/watching`)
    await sam.getByText('tia,uli').waitFor()
    application.set('/token', await tokenOf('sam', { watch: ['tia', 'val'] }))
    await sam.evaluate('presence.reconnect()')
    await sam.getByText('uli false').waitFor()
    joined.push(await PresenceClient.join(plenum, 'val'))
    await sam.getByText('val true').waitFor()
    assert.equal(await sam.locator('#log').textContent(), 'tia,uli; uli false; val true')
  })

  test('pages with an old Socket.IO client are linked too, and identified by their cookies', async (t) => {
    const client = createRequire(import.meta.url).resolve('socket.io-client-1/dist/socket.io.js')
    application.set('/socket.io.js', readFileSync(client, 'utf8'))
    application.set(
      '/old',
      `<pre id="log"></pre><script src="/socket.io.js"></script><script>${oldPage}</script>`,
    )
    const open = async (user: string): Promise<Page> => {
      const { body } = await callApi(plenum, 'sessions', { user })
      const context = await browser.newContext()
      t.after(() => context.close())
      const cookies = { session: String(body['session']), domestic: String(body['domestic']) }
      // Cookies are not specific to a port.
      const url = `http://${elsewhere}`
      await context.addCookies(Object.entries(cookies).map(([name, value]) => ({ name, value, url })))
      const page = await context.newPage()
      await page.goto(`${url}/old#http://${listen}`)
      await page.getByText('connected').waitFor()
      return page
    }
    const [ned, ola] = [await open('ned'), await open('ola')]
    await ned.evaluate(`socket.emit('link', 'ola')`)
    await ned.getByText('ola says hello').waitFor()
    await ola.getByText('{"user":"ned"} says hello').waitFor()
  })
})

/** The accessible name of the focused element. */
const focused = `document.activeElement.getAttribute('aria-label') ?? document.activeElement.textContent`

/** How many connections to other browsers a page has made. */
const countsConnections = `
  window.made = 0
  RTCPeerConnection = new Proxy(RTCPeerConnection, {
    construct: (target, given) => (window.made++, new target(...given)),
  })`

/** This page records what the module reports about three people. */
const watching = (listen: string): string => `
  import { connect } from 'http://${listen}/presence/client.js'
  window.presence = connect({ token: async () => (await fetch('/token')).text() })
  presence.onpresence = (user, isOnline) => log.append('; ', user, ' ', isOnline)
  log.append((await presence.watch(['tia', 'uli', 'val'])).sort())`

/** This page finds its peers as submergence's pages do, without their library. */
const oldPage = `
  const say = (text) => log.append(text + '\\n')
  const domestic = /domestic=([^;]*)/.exec(document.cookie)[1]
  const socket = io(location.hash.slice(1), { query: '_domestic=' + domestic })
  const peers = {}
  // The greeting is repeated, so that it does not matter which end of a channel opens first.
  const greet = (channel) => setInterval(() => channel.readyState === 'open' && channel.send('hello'), 200)
  socket.on('connect', () => say('connected'))
  socket.on('error', (error) => say('error ' + error))
  socket.on('peer', async ({ token, from, query, init, sdp, ICE }) => {
    const peer = (peers[from] ??= new RTCPeerConnection())
    const tell = (news) => socket.emit('peer', { token, to: from, ...news })
    peer.onicecandidate = ({ candidate }) => candidate && tell({ ICE: JSON.stringify(candidate) })
    peer.ondatachannel = ({ channel }) => {
      greet(channel)
      channel.onmessage = ({ data }) => say(JSON.stringify(query) + ' says ' + data)
    }
    if (init) {
      const channel = peer.createDataChannel('transmit')
      greet(channel)
      channel.onmessage = ({ data }) => say(query + ' says ' + data)
      await peer.setLocalDescription()
      tell({ sdp: peer.localDescription })
    }
    if (sdp) await peer.setRemoteDescription(sdp)
    if (sdp?.type === 'offer') {
      await peer.setLocalDescription()
      tell({ sdp: peer.localDescription })
    }
    if (ICE) await peer.addIceCandidate(JSON.parse(ICE))
  })`
