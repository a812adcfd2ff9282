import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { freePort } from '../../../demo/port.ts'
import { isOfSecretVote } from '../../../src/page/client/ballot-box/types.ts'
import { nameFor } from '../../../src/page/client/kit/hash.ts'
import { houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { noChromium, openPage, servePages, visit } from '../../support/browser.ts'
import { tryCopiedAddresses, withHandle } from '../../support/copied-addresses.ts'
import { homeOf } from '../../support/decisions.ts'
import type { Window } from '../../support/engine.ts'
import { assertInSight, button, press, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { putSecretMotion, said, stageAssembly, tab } from '../../support/member-page.ts'
import { give } from '../../support/officers.ts'
import { lookAt, radio, scrollAndPress } from '../../support/preparing.ts'
import { openGithub } from '../../support/providers.ts'
import { until } from '../../support/until.ts'

const windowOf = (page: Page): Window => ({
  goto: async (url) => {
    await page.goto(url)
  },
  evaluate: (expression) => page.evaluate(expression),
  clickAt: (x, y) => page.mouse.click(x, y),
})

const mayComplain = /status of 40[34]/
const askForLink = (page: Page) => page.getByRole('heading', { name: 'Open your own link' })
const keptKeys = async (page: Page): Promise<string[]> => [
  ...new Set(
    (await page.context().cookies()).map(({ value }) => value).filter((value) => value.length === 54),
  ),
]

suite('an address that somebody copies', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const { browser } = served

  test('opens nothing of an evening or a written vote in a second browser', async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const open = () => openPage(t, browser, club.plenum, '/help', { mayComplain })
    const [own, other] = [await open(), await open()]
    await tryCopiedAddresses(club, windowOf(own), windowOf(other))
    await other.goto(`${club.origin}${withHandle(`/join/1/${[...(await club.keys(1)).values()][0]}`)}`)
    await assertInSight(other.getByRole('link', { name: 'I have a code on paper' }))
    await lookAt(other, 'copied-address')
  })

  test('a secret ballot carries no cookie, and its paper is filed under the key', async (t) => {
    const staged = await stageAssembly(t, served, 5)
    const { meeting, chairs, enter } = staged
    await chairs({ type: 'open' })
    const page = await enter(1)
    const openBox = await putSecretMotion(staged)
    await assertInSight(said(page, 'Your ballot paper is ready'))
    // Browsers hold such names from pages that had the key in their address.
    const prefix = `plenum:${nameFor(`/meeting/${meeting.id}/${meeting.key(1)}`)}:`
    const names: string[] = await page.evaluate('Object.keys(localStorage)')
    assert.ok(
      names.some((name) => name.startsWith(prefix) && isOfSecretVote(name.slice(prefix.length))),
      names.join(),
    )
    await page.reload()
    await openBox()
    await press(radio(page, 'Yes'))
    const [ballot] = await Promise.all([page.waitForRequest('**/ballot/*'), press(button(page, 'Vote Yes'))])
    await assertInSight(said(page, 'Your ballot is in the box'))
    assert.doesNotMatch(JSON.stringify(await ballot.allHeaders()), /cookie|referer/)
    assert.deepEqual(await page.context().cookies(ballot.url()), [])
  })

  test('two members share a phone, and one copies her link and is forgotten', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 3)
    await chairs({ type: 'open' })
    const page = await enter(1, { mayComplain, permissions: ['clipboard-read', 'clipboard-write'] })
    const linkOf = (index: number): string =>
      served.plenum.url(`/meeting/${meeting.id}/${meeting.key(index)}`)
    await page.goto(linkOf(2))
    for (const [index, name] of [
      [2, 'José Núñez'],
      [1, 'Zoë van den Berg'],
    ] as const) {
      await page.goto(withHandle(linkOf(index)))
      await until(`the page is that of ${name}`, async () => (await page.title()).startsWith(name))
    }
    await press(tab(page, 'People'))
    await scrollAndPress(button(page, 'Copy my own link'))
    await page.getByText('Copied.').waitFor()
    assert.equal(await page.evaluate('navigator.clipboard.readText()'), linkOf(1))
    await lookAt(page, 'own-device')
    await page.setViewportSize(smallPhone)
    await scrollAndPress(button(page, 'Leave the meeting'))
    await press(button(page, 'Forget me on this device'))
    await assertInSight(askForLink(page))
    assert.deepEqual(await keptKeys(page), [meeting.key(2)])

    await page.goto(withHandle(linkOf(2)))
    await page.locator('.member').waitFor()
    await chairs({ type: 'finish' })
    await page.getByRole('link', { name: 'Read the minutes' }).waitFor()
    await button(page, 'Copy my own link').waitFor()
    await lookAt(page, 'own-device-finished')
    await scrollAndPress(button(page, 'Forget me on this device'))
    await assertInSight(askForLink(page))
    assert.deepEqual(await keptKeys(page), [])
  })

  test('a vote’s page, the member’s page and the finished desk each forget both a key and the page that fetches it', async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const [ada] = await club.addMembers([{ name: 'Ada Müller', email: 'ada@example.org' }, { name: 'Bo Ek' }])
    await makeLongVote(club, { chair: ada })
    const coming = []
    while (coming.length < 7) coming.push(await club.schedule(ada))
    for (const id of coming) await club.ok('GET', `/meetings/${id}/invitations/links.csv`)
    const home = await homeOf(club, ada)
    const page = await openPage(t, browser, club.plenum, home, { mayComplain, viewport: smallPhone })
    const headerSizes = []
    page.on('response', (answer) =>
      headerSizes.push(answer.headersArray().then((all) => JSON.stringify(all).length)),
    )
    async function forget(name: string): Promise<void> {
      assert.equal((await keptKeys(page)).length, 2)
      await button(page, 'Forget me on this device').scrollIntoViewIfNeeded()
      await lookAt(page, name)
      await scrollAndPress(button(page, 'Forget me on this device'))
      await assertInSight(askForLink(page))
      assert.deepEqual(await keptKeys(page), [])
      await page.goto(club.origin + home)
    }
    await press(button(page, 'Read and vote'))
    await radio(page, 'Yes').waitFor()
    await page.goBack()
    await forget('forget-home')
    await page.goto(`${club.origin}/join/${coming.at(-1)}/${(await club.keys(coming.at(-1))).get(ada)}`)
    await page.goto(club.origin + home)
    await forget('forget-last')
    assert.ok(Math.max(...(await Promise.all(headerSizes))) < 4096, 'nginx would answer 502')

    await press(button(page, 'Read and vote'))
    await press(radio(page, 'Yes'))
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
    await button(page, 'Change my vote').waitFor()
    await forget('forget-vote')

    const id = await club.schedule(ada)
    const desk = await club.join(id, ada)
    await give(desk, { type: 'rules', rules: houseRules }, { type: 'open' }, { type: 'finish' })
    await page.goto(`${club.origin}/meeting/${id}/${(await club.keys(id)).get(ada)}`)
    await forget('forget-desk')
  })

  test('forgetting reaches all of the member’s meetings, the finished ones too, and nobody else’s', async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const [ada, bo] = await club.addMembers([
      { name: 'Ada Müller', email: 'ada@example.org' },
      { name: 'Bo Ek' },
    ])
    const [past, vote] = [await makeLongVote(club, { chair: ada }), await makeLongVote(club, { chair: ada })]
    await past.end()
    const coming = []
    while (coming.length < 7) coming.push(await club.schedule(ada))
    const invitationOf = async (id: number) => `/join/${id}/${(await club.keys(id)).get(ada)}`
    const others = [`${await past.pathOf(ada)}/minutes`, ...(await Promise.all(coming.map(invitationOf)))]
    const bosLink = `${await vote.pathOf(bo)}/vote`
    const page = await openPage(t, browser, club.plenum, bosLink, { mayComplain })
    const bosKeys = await keptKeys(page)
    await vote.cast(ada, 0)
    for (const path of [`${await vote.pathOf(ada)}/vote`, await homeOf(club, ada)]) {
      for (const one of [...others, path]) await page.goto(club.origin + one)
      assert.equal((await keptKeys(page)).length, 10)
      await scrollAndPress(button(page, 'Forget me on this device'))
      await assertInSight(askForLink(page))
      assert.deepEqual(await keptKeys(page), bosKeys)
    }
  })

  test('a typed code leaves no key in the history, and no cookie after the next code or Done', async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const [ada, bo, cy] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }, { name: 'Cy' }])
    const vote = await makeLongVote(club, { chair: ada })
    const keys = await club.keys(vote.id)
    const page = await openPage(t, browser, club.plenum, `${await vote.pathOf(cy)}/vote`, { mayComplain })
    const visited: string[] = []
    page.on('request', (sent) => sent.isNavigationRequest() && visited.push(sent.url()))
    async function typeCodeOf(member: number, beforeSending = async () => {}): Promise<string> {
      const { text } = await club.call('GET', `/meetings/${vote.id}/invitations/print?member=${member}`)
      await page.goto(`${club.origin}/join`)
      await page.locator('#code').fill(/(?<=class="code">)[\w-]+/.exec(text)[0])
      await beforeSending()
      await press(page.locator('form:has(#code) button'))
      await radio(page, 'Yes').waitFor()
      return page.url()
    }
    // Bo types slowly, so the form's probes have expired.
    const bosPage = await typeCodeOf(bo, () => page.context().clearCookies({ name: /probe/ }))
    const bos = (await page.context().cookies()).filter(({ value }) => value === keys.get(bo))
    assert.deepEqual(
      bos.map(({ expires }) => expires),
      [-1, -1],
    )
    await typeCodeOf(cy)
    await scrollAndPress(button(page, 'Leave without sending'))
    await page.waitForURL(`${club.origin}/join`)
    assert.deepEqual(
      (await page.context().cookies()).filter(({ name }) => name.endsWith('plenum-code')),
      [],
    )
    assert.deepEqual(await keptKeys(page), [keys.get(cy)], 'the cookie of his link stays')
    assert.deepEqual(
      visited.filter((address) => [...keys.values()].some((key) => address.includes(key))),
      [],
    )
    await page.goto(bosPage)
    await assertInSight(askForLink(page))
  })

  test('a ballot leads to the member page that the browser has, and offers its own link', async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const [ada, bo] = await club.addMembers(
      ['Ada', 'Bo'].map((name) => ({ name, email: `${name}@example.org` })),
    )
    const vote = await makeLongVote(club, { chair: ada })
    await vote.cast(ada, 0)
    const [home, ballot] = [await homeOf(club, ada), `${club.origin}${await vote.pathOf(ada)}/vote`]
    const page = await openPage(t, browser, club.plenum, home, {
      permissions: ['clipboard-read', 'clipboard-write'],
    })
    await page.goto(club.origin + (await homeOf(club, bo)))
    await page.goto(ballot)
    await scrollAndPress(button(page, 'Copy my own link'))
    await page.getByText('Copied.').waitFor()
    assert.equal(await page.evaluate('navigator.clipboard.readText()'), ballot)
    await lookAt(page, 'ballot-own-link')
    await scrollAndPress(page.getByRole('link', { name: 'Your member page' }))
    await page.waitForURL(club.origin + withHandle(home))
  })

  async function signInToVote(t, options = {}) {
    const github = await openGithub(t)
    const club = await openAssociation(t, github.flags)
    await club.ok('PUT', '/association', { name: 'Kite', language: 'en', zone: 'UTC', organiser: 'Olga' })
    const [chair] = await club.addMembers([{ name: 'Bo Ek' }, { name: 'Ada', account: 'ada' }])
    const vote = await makeLongVote(club, { chair })
    await club.ok('GET', `/meetings/${vote.id}/invitations/links.csv`)
    const otherHost = new URL(github.url).host
    const page = await openPage(t, browser, club.plenum, '/', { otherHost, ...options })
    await press(page.getByRole('link', { name: 'Sign in with GitHub' }))
    await page.getByLabel('User name').fill('ada')
    await press(button(page, 'Go on'))
    await press(button(page, 'Read and vote'))
    await radio(page, 'Yes').waitFor()
    return { club, page }
  }

  test('signing out on the member’s page forgets a vote whose link stays valid', async (t) => {
    const { page } = await signInToVote(t)
    await page.goBack()
    await scrollAndPress(button(page, 'Sign out'))
    await page.getByText('You have signed out').waitFor()
    assert.deepEqual(await keptKeys(page), [])
  })

  test('signing out on a ballot is repeated until the server has done it, also after a reload', async (t) => {
    const { club, page } = await signInToVote(t, { mayComplain: /Failed to load resource/ })
    await press(radio(page, 'Yes'))
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
    const address = page.url()
    await page.route(/to=out/, (route) => route.fulfill({ status: 404 }))
    await press(button(page, /^(Done|Sign out)/))
    await page.getByText('Signing you out').waitFor()
    await lookAt(page, 'signing-out')
    // The browser's page of an error leaves the entry of the history without its state.
    await page.evaluate(`history.replaceState(null, '')`)
    await page.reload()
    await assertInSight(page.getByText('Signing you out'))
    assert.equal(page.url(), address)
    await page.unroute(/to=out/)
    await page.getByRole('heading', { name: 'You have signed out' }).waitFor()
    assert.equal((await club.db.sql`select from plenum.home_pass`).count, 0)
    assert.deepEqual(await keptKeys(page), [])
  })

  test('a meeting without rules offers the same on leaving it', async (t) => {
    const meeting = await createMeetingFixture(served.sql, served.plenum, 1)
    const page = await visit(t, browser, served.plenum, meeting, 0, { mayComplain })
    await press(button(page, 'Leave the meeting'))
    await button(page, 'Copy my own link').waitFor()
    await lookAt(page, 'own-device-leaving')
    await press(button(page.getByRole('dialog'), /^Leave/))
    await assertInSight(button(page, 'Enter again'), button(page, 'Copy my own link'))
    await lookAt(page, 'own-device-left')
    await press(button(page, 'Forget me on this device'))
    await assertInSight(askForLink(page))
  })

  test('has a handle below a proxy’s prefix too, where forms work and Done deletes the cookies', async (t) => {
    const port = await freePort()
    const [listen, base] = [`127.0.0.1:${port}`, `http://127.0.0.1:${port}/club`]
    const club = await openAssociation(t, ['-publicurl', base])
    const proxy = createServer((asked, answer) => {
      if (!asked.url.startsWith('/club/')) return void answer.writeHead(502).end()
      const { method, headers } = asked
      const passed = request(club.origin + asked.url.slice('/club'.length), { method, headers }, (got) =>
        got.pipe(answer.writeHead(got.statusCode, got.headers)),
      )
      asked.pipe(passed.on('error', () => answer.destroy()))
    }).listen(port, '127.0.0.1')
    await once(proxy, 'listening')
    after(() => proxy.close().closeAllConnections())
    const [ada] = await club.addMembers([{ name: 'Ada Müller', email: 'ada@example.org' }])
    const vote = await makeLongVote(club, { chair: ada })
    const [home, path] = [await homeOf(club, ada), await vote.pathOf(ada)]
    const page = await openPage(t, browser, { listen, url: (below) => base + below }, home, { mayComplain })
    assert.equal(page.url(), base + withHandle(home))
    await press(button(page, 'Read and vote'))
    await radio(page, 'Yes').waitFor()
    assert.equal(page.url().split('#')[0], `${base}${withHandle(path)}/vote`)

    await page.goto(`${base}${path}/vote#code`)
    await press(radio(page, 'Yes'))
    const prefix = `plenum:${nameFor(`/club${path}/vote`)}:`
    const storedNames = (): Promise<string[]> => page.evaluate('Object.keys(localStorage)')
    await until('the draft is filed under the key', async () =>
      (await storedNames()).some((name) => name.startsWith(prefix)),
    )
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
    await press(button(page, /^Done/))
    await page.waitForURL(`${base}/join`)
    assert.deepEqual(await keptKeys(page), [])
  })
})
