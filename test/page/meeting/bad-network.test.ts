import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { after, suite, test, type TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { withHandle } from '../../support/copied-addresses.ts'
import { atDesk } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { createMeetingFixture, type MeetingFixture } from '../../support/meeting-fixture.ts'
import { assertFits, putSecretMotion, said, stageAssembly } from '../../support/member-page.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { openTcpProxy } from '../../support/tcp-proxy.ts'
import { createDatabase } from '../../support/database.ts'
import { until } from '../../support/until.ts'

// The tests move the pages' clocks, so seconds are those of the page and nobody waits for them.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const motion = (question: string) => ({ type: 'newpoll', kind: 'motion', question, minutes: 5 })

/** Moves the page's clock until something is shown, by at most this many seconds. */
async function passUntil(shown: Locator, seconds: number): Promise<void> {
  for (let passed = 0; !(await shown.isVisible()); passed++) {
    assert.ok(passed < seconds, `${String(shown)} is not shown within ${seconds} s`)
    await shown.page().clock.runFor(1000)
  }
}

/** Where the controls of the step are. */
const placesOf = (page: Page): Promise<unknown> =>
  page.evaluate(`Array.from(document.querySelectorAll('main :is(button, input, textarea)'), (one) => {
    const { x, y } = one.getBoundingClientRect()
    return [x, y]
  })`)

suite('a member’s page on a bad network', { skip }, async () => {
  const db = await createDatabase()
  // Each proxy has its own port.
  const plenum = await startPlenum({ database: db.url, origin: '*' })
  const browser = await launchChromium()
  const served = { sql: db.sql, plenum, browser }
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })

  function visitAt(t: TestContext, port: number, meeting: MeetingFixture): Promise<Page> {
    const listen = `127.0.0.1:${port}`
    const server = { listen, url: (path = '') => `http://${listen}${path}` }
    return openPage(t, browser, server, `/meeting/${meeting.id}/${meeting.key(1)}`, {
      viewport: smallPhone,
      async beforehand(page) {
        await page.addInitScript('Math.random = () => 0')
        await page.clock.install()
      },
    })
  }

  async function stage(t: TestContext) {
    const staged = await stageAssembly(t, served, 5)
    await staged.chairs({ type: 'open' })
    const network = await openTcpProxy(plenum.port)
    t.after(() => network.close())
    const page = await visitAt(t, network.port, staged.meeting)
    await page.locator('.member').waitFor()
    return { ...staged, network, page }
  }

  test('it says within 15 s that it is cut off, is back within 5 s, and names the vote that was lost', async (t) => {
    const { chairs, network, page } = await stage(t)
    await chairs(motion('Raise the fee?'))
    await press(page.getByRole('radio', { name: 'Yes' }))
    await button(page, 'Vote Yes').waitFor()
    const places = await placesOf(page)
    network.isolate('both')
    await passUntil(page.locator('.trouble'), 15)
    assert.deepEqual(await placesOf(page), places)
    await assertFits(page, 'cut-off', page.locator('.trouble'), button(page, 'Vote Yes'))
    await press(button(page, 'Vote Yes'))
    await chairs({ type: 'endpoll' }, motion('Sell the boathouse?'))

    // The network returns just after an attempt at a websocket and a request have gone into the void.
    let [asked, isBack] = [0, false]
    await page.route('**/ws/**', async (route) => {
      if (isBack) await route.continue()
      else asked++
    })
    await page.clock.pauseAt((await page.evaluate<number>('Date.now()')) + 120_000)
    const links = network.listenIn()
    const attempts = (): number => links.filter((link) => /upgrade: websocket/i.test(link)).length
    const stepUntil = (what: string, isDone: () => boolean): Promise<void> =>
      until(what, async () => isDone() || page.clock.runFor(250).then(() => false))
    network.cut()
    await stepUntil('it tries a websocket', () => attempts() > 0)
    const known = asked
    await stepUntil('it asks for the server', () => asked > known)
    const before = attempts()
    isBack = true
    network.move()
    await page.clock.runFor(3000)
    await until('it connects anew', () => attempts() > before)
    await page.clock.resume()

    const notice = page.locator('.notice', { hasText: 'Your vote on “Raise the fee?” was not accepted.' })
    await assertFits(page, 'lost-vote', notice, page.getByRole('radio', { name: 'Abstain' }))
  })

  test('a vote that was sent into the void and is refused later is not blamed on the next question', async (t) => {
    const { chairs, network, page } = await stage(t)
    await chairs(motion('Raise the fee?'))
    await press(page.getByRole('radio', { name: 'Yes' }))
    network.swallow()
    await press(button(page, 'Vote Yes'))
    await said(page, 'Your vote is being sent').waitFor()
    await chairs({ type: 'endpoll' }, motion('Sell the boathouse?'))
    network.cut()
    await assertInSight(
      said(
        page,
        'Your vote on “Raise the fee?” was not accepted. The vote was over before yours could be sent.',
      ),
      page.getByRole('radio', { name: 'Abstain' }),
    )
  })

  test('a secret ballot that gets no answer is sent again', async (t) => {
    const { page, ...staged } = await stage(t)
    const openBox = await putSecretMotion(staged)
    await openBox()
    await page.route('**/ballot/*', () => undefined, { times: 1 })
    await press(page.getByRole('radio', { name: 'Yes' }))
    await Promise.all([page.waitForRequest('**/ballot/*'), press(button(page, 'Vote Yes'))])
    await page.clock.fastForward(8000)
    await assertInSight(said(page, 'Your ballot is in the box'))
  })

  test('a part of the page that does not arrive is asked for again', async (t) => {
    const { page, ...staged } = await stage(t)
    await page.route('**/ballot-*.js', () => undefined)
    await Promise.all([page.waitForRequest('**/ballot-*.js'), putSecretMotion(staged)])
    await page.clock.fastForward(8000)
    await assertInSight(said(page, 'Your ballot paper is ready'))
  })

  test('a member connects, and loads the assembly’s page, while the texts are on their way', async (t) => {
    const { meeting } = await stageAssembly(t, served, 2)
    const asked: string[] = []
    const texts = new EventTarget()
    const released = once(texts, 'release')
    const page = await openPage(t, browser, plenum, '/')
    page.on('websocket', (socket) => asked.push(socket.url()))
    page.on('request', (request) => asked.push(request.url()))
    await page.route('**/texts-*.js', (route) => released.then(() => route.continue()))
    const address = plenum.url(`/meeting/${meeting.id}/${meeting.key(1)}`)
    await page.goto(address, { waitUntil: 'commit' })
    await until('it has asked for both', () =>
      [/^ws:/, /assembly-/].every((one) => asked.some((url) => one.test(url))),
    )
    texts.dispatchEvent(new Event('release'))
    await page.locator('.member').waitFor()
    assert.equal(page.url(), withHandle(address))
  })

  test('where websockets are blocked it says so, and what to try', async (t) => {
    const { meeting } = await stageAssembly(t, served, 2)
    const filter = createServer(({ url: path, headers }, answer) => {
      request({ host: '127.0.0.1', port: plenum.port, path, headers }, (given) =>
        given.pipe(answer.writeHead(given.statusCode ?? 502, given.headers)),
      ).end()
    })
    filter.on('upgrade', (_, socket) => socket.destroy())
    await once(filter.listen(0, '127.0.0.1'), 'listening')
    t.after(() => filter.close().closeAllConnections())
    const page = await visitAt(t, (filter.address() as AddressInfo).port, meeting)
    let answers = 0
    page.on('response', (answer) => {
      if (answer.status() === 204) answers++
    })
    const advice = page.getByText(/blocks live connections .* Try mobile data/)
    await page.getByText('cannot be reached').waitFor()
    await page.clock.runFor(2000)
    for (let asked = 1; asked < 4; asked++) {
      await until('the server answers', () => answers >= asked)
      await page.clock.runFor(2000)
    }
    await assertInSight(advice)
    await picture(page, 'member-blocked')
  })

  test('a server that takes no more websockets tells the page that its network is not to blame', async (t) => {
    const db = await createDatabase()
    const full = await startPlenum({ database: db.url, origin: '*', flags: ['-maxconnections', '1'] })
    t.after(async () => {
      await full.kill()
      await db.drop()
    })
    const { meeting } = await stageAssembly(t, { ...served, sql: db.sql, plenum: full }, 2)
    const address = full.url(`/ws/meeting/${meeting.id}/${meeting.key(1)}/0`)
    const { status, headers } = await fetch(address, { headers: { 'x-page-origin': 'http://localhost' } })
    assert.deepEqual([status, headers.has('retry-after')], [204, true])
  })

  test('the notice moves nothing on the desk, nor in a meeting without rules', async (t) => {
    const { chair } = await atDesk(t, served, [{ type: 'rules', rules: secretRules }, { type: 'open' }])
    const plain = await createMeetingFixture(served.sql, plenum, 2)
    const page = await visitAt(t, plenum.port, plain)
    await page.getByLabel('Your message').waitFor()
    for (const [name, one] of Object.entries({ desk: chair, plain: page })) {
      const places = async (): Promise<unknown[]> => {
        const all = []
        for (const viewport of [laptop, smallPhone]) {
          await one.setViewportSize(viewport)
          await one
            .getByRole('tab')
            .first()
            .waitFor({ state: viewport === laptop ? 'hidden' : 'visible' })
          await picture(one, `cut-off-${name}-${viewport.width}`)
          all.push(await one.locator('header').first().boundingBox())
        }
        return all
      }
      const before = await places()
      await one.context().setOffline(true)
      await one.locator('.trouble').waitFor()
      assert.deepEqual(await places(), before, name)
    }
  })
})
