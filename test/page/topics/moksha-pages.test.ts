import assert from 'node:assert/strict'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { after, suite, test } from 'node:test'
import { freePort } from '../../../demo/port.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { TopicClient } from '../../support/topic-client.ts'
import { until } from '../../support/until.ts'

// Pages written for Moksha's hub, served from their own site. Each connects and reconnects in its own way.

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

const envelope = (name: string): object => ({
  username: 'root',
  i: 1,
  timestamp: 1393878837,
  msg_id: '2014-f1c49f0b-5caf-49e6-b79a-cc54bcfac602',
  topic: `org.example.prod.${name}`,
  msg: { log: 'Hello' },
})

/** Each page records the fields that it reads in `heard`. */
const pages = {
  // Moksha's widget socket: one message per topic, a fixed reconnect delay, and its own filter.
  widget: `
    const topics = ['org.example.prod.bodhi.*', 'org.example.prod.wiki.*']
    function connect() {
      const ws = new WebSocket(address)
      ws.onopen = () => topics.forEach((topic) => ws.send(JSON.stringify({ topic: '__topic_subscribe__', body: topic })))
      ws.onclose = () => setTimeout(connect, 100)
      ws.onmessage = (event) => {
        const { topic, body } = JSON.parse(event.data)
        if (topics.some((one) => new RegExp('^' + one.replace('.', '\\.').replace('*', '.*') + '$').test(topic))) heard.push(body.msg_id)
      }
    }
    connect()`,
  // One subscription, and three attempts after errors.
  bodhi: `
    let attempts = 0
    function connect() {
      const ws = new WebSocket(address)
      ws.onopen = () => ws.send(JSON.stringify({ topic: '__topic_subscribe__', body: 'org.example.prod.bodhi.*' }))
      ws.onerror = () => ++attempts <= 3 && setTimeout(connect, 100)
      ws.onmessage = (event) => heard.push(JSON.parse(event.data).body.msg_id)
    }
    connect()`,
  // Subscribes to everything, and always reconnects immediately.
  news: `
    function connect() {
      const ws = new WebSocket(address)
      ws.onopen = () => ws.send('{"topic": "__topic_subscribe__", "body": "*"}')
      ws.onclose = () => connect()
      ws.onmessage = (event) => heard.push(JSON.parse(event.data).topic.split('.')[3])
    }
    connect()`,
}

suite('pages written for Moksha’s hub', { skip }, async () => {
  const site = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html').end('<!doctype html><title>A site</title>')
  }).listen(0, '127.0.0.1')
  const browser = await launchChromium()
  const listen = `127.0.0.1:${await freePort()}`
  const start = () =>
    startPlenum({ database: 'none', listen, flags: ['-topic', 'local:', '-topic-publish', '#'] })
  let plenum = await start()
  after(async () => {
    await browser.close()
    site.close()
    await plenum.kill()
  })

  test('unmodified pages receive what they subscribe to, and reconnect when the server is back', async () => {
    const { port } = site.address() as AddressInfo
    const open = async (script: string) => {
      const page = await browser.newPage()
      await page.goto(`http://localhost:${port}/`)
      await page.evaluate(`window.heard = []; window.address = 'ws://${listen}'; (() => {${script}})()`)
      return async (): Promise<string> => (await page.evaluate<string[]>('heard')).join()
    }
    const [widget, bodhi, news] = await Promise.all([pages.widget, pages.bodhi, pages.news].map(open))
    /** Waits for the count expected once all pages have subscribed. */
    const thereAre = (what: 'patterns' | 'audiences', count: number): Promise<void> =>
      until(`there are ${count} ${what}`, async () =>
        (await plenum.get('/metrics')).body.includes(`\nplenum_topic_${what} ${count}\n`),
      )
    const say = async (...names: string[]): Promise<void> => {
      const publisher = await TopicClient.old(plenum)
      for (const name of names) publisher.say(`org.example.prod.${name}`, envelope(name))
      await publisher.isHeard()
      publisher.leave()
    }
    const id = '2014-f1c49f0b-5caf-49e6-b79a-cc54bcfac602'
    const hear = async (expected: readonly [string, string, string]): Promise<void> => {
      const found = async () => await Promise.all([widget?.(), bodhi?.(), news?.()])
      await until('they have heard it', async () => (await found()).join(';') === expected.join(';')).catch(
        async () => assert.deepEqual(await found(), expected),
      )
    }
    await thereAre('audiences', 3)
    await say('bodhi.update', 'wiki.edit', 'ci.build')
    await hear([`${id},${id}`, id, 'bodhi,wiki,ci'])
    await plenum.kill()
    plenum = await start()
    // Bodhi's page reconnects only after errors, and this was not one.
    await thereAre('patterns', 3)
    await say('wiki.edit')
    await hear([`${id},${id},${id}`, id, 'bodhi,wiki,ci,wiki'])
  })
})
