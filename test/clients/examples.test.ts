import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { serveExamples } from '../../demo/examples.ts'
import { freePort } from '../../demo/port.ts'
import { launchChromium, noChromium, openPage, picture } from '../support/browser.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createDatabase } from '../support/database.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../support/in-sight.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { callApi, PresenceClient, presenceFlags, tokenOf } from '../support/presence-client.ts'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'

suite('the examples, which load the modules from another origin', { skip: noChromium }, async () => {
  const db = await createDatabase()
  const listen = `127.0.0.1:${await freePort()}`
  const closing = new AbortController()
  const serve = () => serveExamples({ host: '127.0.0.1', server: `http://${listen}`, signal: closing.signal })
  const [allowed, stranger] = [await serve(), await serve()]
  const doors = ['-chat', '-document', '-topic', 'local:', '-topic-publish', '#']
  const origins = ['-document-origin', allowed, '-topic-origin', allowed]
  const flags = [...doors, ...origins, ...(await presenceFlags(['-presence-watch', 'all']))]
  const plenum = await startPlenum({ database: db.url, listen, origin: allowed, flags })
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    closing.abort()
    await plenum.kill()
    await db.drop()
  })

  const visit = (t, site: string, path: string): Promise<Page> =>
    openPage(t, browser, { listen: new URL(site).host, url: (below) => site + below }, path, {
      viewport: smallPhone,
      otherHost: listen,
      ...(site === stranger && { mayComplain: /403|CORS|ERR_FAILED/ }),
    })
  async function open(t, path: string): Promise<Page> {
    const page = await visit(t, allowed, path)
    await assertInSight(page.locator('#phase').getByText('online'))
    return page
  }
  async function enter(page: Page, text: string): Promise<void> {
    await page.getByRole('textbox').fill(text)
    await press(page.locator('form button'))
  }
  async function shows(page: Page, name: string, text: string): Promise<void> {
    await page.locator('#log', { hasText: text }).waitFor()
    await picture(page, `example-${name}-phone`)
    await page.setViewportSize(laptop)
    await picture(page, `example-${name}-laptop`)
  }

  test('a meeting', async (t) => {
    const meeting = await createMeetingFixture(db.sql, plenum, 2, { state: 1, allowrejoin: true })
    const chair = await meeting.join(0)
    const page = await open(t, `/meeting.html#meeting=${meeting.id}&key=${meeting.key(1)}`)
    await enter(page, '<b>Good evening</b>')
    await chair.line('<b>Good evening</b>')
    chair.send({ type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 })
    await press(button(page, 'No'))
    await chair.line(`${meeting.name(1)} voted No`)
    await shows(page, 'meeting', '<b>Good evening</b>')
  })

  test('a chat', async (t) => {
    const ann = await new ChatClient(plenum, await invite(db.sql, 'Ann', 1)).joined()
    ann.say('Anybody here?')
    await ann.hears('Anybody here?')
    const page = await open(t, `/chat.html#key=${await invite(db.sql, 'Bob', 1)}`)
    await enter(page, 'Yes')
    assert.equal((await ann.hears('Yes')).user, 'Bob')
    await shows(page, 'chat', 'Bob: Yes\nAnn: Anybody here?')
  })

  test('a document', async (t) => {
    const [one, other] = [await open(t, '/document.html#id=list'), await open(t, '/document.html#id=list')]
    await enter(one, 'Äpfel')
    await other.getByText('Äpfel').waitFor()
    await enter(other, 'Pears')
    await shows(one, 'document', 'Äpfel\nPears')
  })

  test('topics', async (t) => {
    const page = await open(t, '/topics.html#topic=club.*')
    const publisher = await TopicClient.old(plenum)
    publisher.ws.send('{"topic":"club.news","body":{"id":12345678901234567890}}')
    await shows(page, 'topics', 'club.news {"id":12345678901234567890}')
  })

  test('where websockets are blocked, topics still come, and a publication says that it cannot go', async (t) => {
    const page = await open(t, '/topics.html')
    await page.routeWebSocket(/./, (socket) => socket.close())
    await page.reload()
    const outcome = await page.evaluate(`import('${plenum.url('/topics/client.js')}').then(({ connect }) =>
      connect({ topics: ['#'] }).publish('club.news', 1).catch(({ code }) => code))`)
    assert.equal(outcome, 'blocked')
    await assertInSight(page.locator('#phase').getByText('online'))
    const publisher = await TopicClient.old(plenum)
    publisher.say('club.news', 'by events')
    await shows(page, 'events', 'club.news "by events"')
  })

  test('presence', async (t) => {
    const page = await open(t, `/presence.html#token=${await tokenOf('ada')}&watch=ben`)
    await PresenceClient.join(plenum, 'ben')
    await page.getByText(/ben (has come|is online)/).waitFor()
    await callApi(plenum, 'send', { user: 'ada', event: ['hello', 1] })
    await shows(page, 'presence', 'hello [1]')
  })

  test('a module stops on a page whose origin is not allowed, and says so', async (t) => {
    const paths = [
      `/meeting.html#meeting=1&key=${'k'.repeat(54)}`,
      '/chat.html#key=k',
      '/document.html#id=list',
      '/topics.html',
    ]
    const pages = await Promise.all(paths.map((path) => visit(t, stranger, path)))
    for (const page of pages) await assertInSight(page.locator('#phase').getByText('origin'))
  })
})
