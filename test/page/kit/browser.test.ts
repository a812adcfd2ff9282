import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { after, suite, test } from 'node:test'
import { freePort } from '../../../demo/port.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { createDatabase } from '../../support/database.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { startPlenum } from '../../support/server.ts'
import { meetingStatus } from '../../support/status.ts'
import { until } from '../../support/until.ts'

// Another site's page, in a member's browser, knows the meeting's address. Only the Origin check keeps it
// out.

/** The results of a page's attempts, by name. */
type Findings = Record<string, string>

/**
 * Tries the websockets and requests listed in the URL's query, and posts the results to the page's own site.
 * It is a string because the browser runs it.
 */
const page = `<!doctype html><iframe sandbox="allow-scripts"></iframe><script>
  const listen = (url) => new Promise((resolve) => {
    const ws = new WebSocket(url)
    ws.onmessage = ({ data }) => resolve('told ' + JSON.parse(data).type)
    ws.onclose = ({ code }) => resolve('closed ' + code)
  })
  const read = (url) => fetch(url).then(({ status }) => 'read ' + status, () => 'not read')
  const inSandbox = (url) => new Promise((resolve) => {
    onmessage = ({ data }) => resolve(data)
    document.querySelector('iframe').srcdoc = '<script>(' + listen + ')(' + JSON.stringify(url) +
      ').then((said) => parent.postMessage(said, "*"))</' + 'script>'
  })
  const attempt = async () => {
    const findings = {}
    for (const [way, url] of new URLSearchParams(location.search))
      findings[way] = await { listen, read, inSandbox }[way](url)
    await fetch('/found', { method: 'POST', body: JSON.stringify(findings) })
  }
  attempt()
</script>`

/** A one-page site. `found` resolves to the results posted by the most recently opened page. */
async function openSite(): Promise<{ port: number; found: () => Promise<Findings>; close: () => void }> {
  let resolve: (findings: Findings) => void = () => {}
  const port = await freePort()
  const site = createServer((request, response) => {
    if (request.url !== '/found') {
      response.setHeader('content-type', 'text/html')
      response.end(page)
      return
    }
    let body = ''
    request.on('data', (chunk: Buffer) => (body += chunk.toString()))
    request.on('end', () => {
      response.end()
      resolve(JSON.parse(body) as Findings)
    })
  })
  site.listen(port, '127.0.0.1')
  await once(site, 'listening')
  return {
    port,
    found: () => new Promise((found) => (resolve = found)),
    close() {
      site.close()
      site.closeAllConnections()
    },
  }
}

suite('pages in Chromium', { skip: noChromium }, async () => {
  const browser = await launchChromium({ switches: ['--host-resolver-rules=MAP *.example 127.0.0.1'] })
  const site = await openSite()
  const ours = `http://www.domain.example:${site.port}`
  const db = await createDatabase()
  const plenum = await startPlenum({ database: db.url, origin: ours })
  const meeting = await createMeetingFixture(db.sql, plenum, 1, { state: 1, allowrejoin: true })
  const path = `/ws/meeting/${meeting.id}/${meeting.key(0)}/0`

  after(async () => {
    await browser.close()
    site.close()
    await plenum.stop()
    await db.drop()
  })

  /** Opens the site's page under this host name. All names resolve to this machine. */
  async function visit(
    host: string,
    query: Record<string, string>,
    { found: finds, port } = site,
  ): Promise<Findings> {
    const found = finds()
    const page = await browser.newPage()
    try {
      await page.goto(`http://${host}:${port}/?${new URLSearchParams(query).toString()}`)
      let findings: Findings | undefined
      void found.then((told) => (findings = told))
      await until('the page says what it has found', () => findings !== undefined, 30_000)
      return findings ?? {}
    } finally {
      await page.close()
    }
  }

  const directly = `ws://127.0.0.1:${plenum.port}${path}`

  /**
   * Checks how many origins were refused, because the page cannot tell that from other connection failures.
   */
  async function assertRefused(count: number): Promise<void> {
    const refusals = () => plenum.logs.filter(({ event }) => event === 'originRefused').length
    await until('the refusals are logged', () => refusals() >= count)
    assert.equal(refusals(), count)
  }

  test('our own page can join with the key; a sandboxed page, which has no origin, cannot', async () => {
    const findings = await visit('www.domain.example', { listen: directly, inSandbox: directly })
    assert.deepEqual(findings, { listen: 'told users', inSandbox: 'closed 1006' })
    await assertRefused(1)
  })

  test("another site's page cannot join, or read anything else", async () => {
    const here = async () => (await meetingStatus(plenum, meeting.id))?.members
    await until('the page of before is gone', async () => (await here())?.length === 0)
    const status = plenum.url('/__meetingstatus')
    const findings = await visit('evil.example', { listen: directly, read: status })
    assert.deepEqual(findings, { listen: 'closed 1006', read: 'not read' })
    assert.deepEqual(await here(), [])
    await assertRefused(2)
  })

  test('our own page on another port cannot join, nor can a site whose name is rebound to the server', async () => {
    const rebound = `ws://evil.example:${plenum.port}${path}`
    const findings = await visit('evil.example', { listen: rebound })
    assert.deepEqual(findings, { listen: 'closed 1006' })
    const other = await openSite()
    const elsewhere = await visit('www.domain.example', { listen: directly }, other)
    assert.deepEqual(elsewhere, { listen: 'closed 1006' })
    other.close()
    await assertRefused(4)
  })
})
