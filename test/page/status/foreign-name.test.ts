import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { createDatabase } from '../../support/database.ts'
import { FirefoxPage, noFirefox } from '../../support/firefox.ts'
import { startPlenum } from '../../support/server.ts'

// After DNS rebinding, a page has the server's origin under a name that the server does not know.

const db = await createDatabase()
const plenum = await startPlenum({ database: db.url })
after(async () => {
  await plenum.kill()
  await db.drop()
})

const name = 'rebound.test'
const url = `http://${name}:${plenum.port}/livez`

/** Asks for the metrics with headers as close to those of a program as a page can make them. */
const script = `Promise.all(['', '*'].flatMap((language) => {
  const headers = { 'accept-language': language, 'user-agent': 'node', 'sec-fetch-mode': 'cors' }
  const old = new XMLHttpRequest()
  old.open('GET', '/metrics', false)
  for (const pair of Object.entries(headers)) old.setRequestHeader(...pair)
  old.send()
  return [old, fetch('/metrics', { headers, referrerPolicy: 'no-referrer' })]
}).concat(fetch('/readyz'))).then((answers) => answers.map(({ status }) => status).join())`
const expected = '421,421,421,421,200'

test(
  'a page under a foreign name in Chromium reads health, and no metrics',
  { skip: noChromium },
  async (t) => {
    const browser = await launchChromium({ switches: [`--host-resolver-rules=MAP ${name} 127.0.0.1`] })
    t.after(() => browser.close())
    const page = await browser.newPage()
    await page.goto(url)
    assert.equal(await page.evaluate(script), expected)
  },
)

test(
  'a page under a foreign name in Firefox reads health, and no metrics',
  { skip: noFirefox },
  async (t) => {
    const page = await FirefoxPage.open(url, '', {
      'network.dns.localDomains': name,
      // A page can suppress the referrer of every request by a meta tag.
      'network.http.sendRefererHeader': 0,
    })
    t.after(() => page.close())
    assert.equal(await page.evaluate(script), expected)
  },
)
