import assert from 'node:assert/strict'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, suite, test } from 'node:test'
import { chromium } from 'playwright-core'
import type { BrowserContext, Page, Route } from 'playwright-core'
import { freePort } from '../../../demo/port.ts'
import { chromiumPath, launchChromium, noChromium, picture } from '../../support/browser.ts'
import { invite } from '../../support/chat-client.ts'
import { createDatabase } from '../../support/database.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { scaledTimeout } from '../../support/timeouts.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

// Browsers that store nothing, block features, or cannot run a page at all: no page stays blank.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('in an unusual browser', { skip }, async () => {
  const db = await createDatabase()
  const { sql } = db
  const port = await freePort()
  const plenum = await startPlenum({
    database: db.url,
    listen: `127.0.0.1:${port}`,
    origin: '*',
    flags: ['-chat', '-document'],
  })
  const meeting = await createMeetingFixture(sql, plenum, 1)
  const key = await invite(sql, 'Alice', 1)
  // A browser treats a page as secure over TLS or from localhost, but not from this address, which also leads
  // here.
  const far = `http://192.0.2.7:${port}`
  const profile = await mkdtemp(join(tmpdir(), 'plenum-profile-'))
  await mkdir(join(profile, 'Default'))
  const preferences = { profile: { default_content_setting_values: { cookies: 2 } } }
  await writeFile(join(profile, 'Default', 'Preferences'), JSON.stringify(preferences))
  const forgetful = await chromium.launchPersistentContext(profile, {
    executablePath: chromiumPath ?? '',
    args: ['--no-sandbox', '--disable-gpu'],
    locale: 'en-GB',
  })
  forgetful.setDefaultTimeout(scaledTimeout(30_000))
  const browser = await launchChromium({ switches: ['--host-resolver-rules=MAP 192.0.2.7 127.0.0.1'] })
  after(async () => {
    await forgetful.close()
    await browser.close()
    await plenum.kill()
    await db.drop()
    await rm(profile, { recursive: true, force: true })
  })

  /** Each page, and what it shows once it has started. */
  const pages = {
    meeting: [`/meeting/${meeting.id}/${meeting.key(0)}`, 'Connected'],
    chat: [`/chat?session_key=${key}`, 'You are writing as Alice'],
    sketch: ['/document/demo#odd%', 'Connected, nobody else is here'],
    status: ['/status', 'Serving the meetings'],
  } as const

  /** Opens a page after running this script. `errors` collects uncaught errors. */
  async function open(
    context: BrowserContext,
    address: string,
    script = '',
  ): Promise<{ page: Page; errors: string[] }> {
    const page = await context.newPage()
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    if (script !== '') await page.addInitScript(script)
    await page.goto(address)
    return { page, errors }
  }

  for (const [name, [path, words]] of Object.entries(pages)) {
    test(`with cookies and all storage blocked, the ${name} works, also after a reload`, async () => {
      const { page, errors } = await open(forgetful, plenum.url(path))
      await assert.rejects(page.evaluate('localStorage.length'), /SecurityError|Access is denied/)
      for (let times = 0; times < 2; times++) {
        await page.getByText(words).first().waitFor()
        await page.reload()
      }
      assert.deepEqual(errors, [])
      assert.ok(!page.url().includes(key))
      if (name === 'meeting') assert.ok(page.url().includes(meeting.key(0)))
      await page.close()
    })

    test(`with storage full, the ${name} works, also after a reload`, async () => {
      const context = await browser.newContext({ locale: 'en-GB' })
      const full = `Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError') }`
      const { page, errors } = await open(context, plenum.url(path), full)
      for (let times = 0; times < 2; times++) {
        await page.getByText(words).first().waitFor()
        await page.reload()
      }
      assert.deepEqual(errors, [])
      await context.close()
    })

    test(`in an insecure context, the ${name} works`, async () => {
      const context = await browser.newContext({ locale: 'en-GB' })
      const { page, errors } = await open(context, far + path)
      await page.getByText(words).first().waitFor()
      assert.equal(await page.evaluate('isSecureContext || "randomUUID" in crypto'), false)
      assert.deepEqual(errors, [])
      await context.close()
    })

    test(`with invalid locales, the ${name} works`, async () => {
      const context = await browser.newContext()
      const languages = `['en-US@posix', 'en_US.UTF-8', 'C', 'de-DE@euro']`
      const { page, errors } = await open(
        context,
        plenum.url(path),
        `Object.defineProperty(navigator, 'languages', { value: ${languages} })`,
      )
      await page.getByText(words).first().waitFor()
      assert.deepEqual(errors, [])
      await context.close()
    })

    test(`if scripts are off or fail before showing anything, the ${name} reports that`, async () => {
      const mute = await browser.newContext({ javaScriptEnabled: false })
      const { page } = await open(mute, plenum.url(path))
      const context = await browser.newContext()
      const failing = await open(
        context,
        plenum.url(path),
        `document.getElementById = () => { throw new Error('an odd browser') }`,
      )
      for (const one of [page, failing.page])
        for (const [language, said] of [
          ['en', 'This page could not start'],
          ['de', 'Diese Seite konnte nicht starten'],
          ['fr', 'Cette page n’a pas pu démarrer'],
          ['sv', 'Sidan kunde inte starta'],
          ['es', 'Esta página no ha podido iniciarse'],
        ] as const)
          await one.locator(`p[lang=${language}]`, { hasText: said }).waitFor()
      assert.deepEqual(failing.errors, ['an odd browser'])
      await picture(failing.page, `unready-${name}`)
      await Promise.all([mute.close(), context.close()])
    })
  }

  test('a page waits for slow texts without a word, says so if they fail, and starts once they come', async () => {
    const context = await browser.newContext({ locale: 'es-ES', viewport: { width: 360, height: 660 } })
    const asked: Route[] = []
    await context.route(/texts-[\w-]+-page-es\.js/, (route) => void asked.push(route))
    const page = await context.newPage()
    await page.goto(plenum.url(pages.meeting[0]), { waitUntil: 'commit' })
    await until('the page asks for its texts', () => asked.length === 1)
    assert.equal(await page.evaluate(`getComputedStyle(document.getElementById('unready')).display`), 'none')
    await asked[0]?.abort()
    await page.getByText('Esta página no ha podido iniciarse').waitFor()
    await until('the page asks again', () => asked.length === 2)
    await asked[1]?.continue()
    await page.getByText('Conectado', { exact: true }).waitFor()
    assert.ok(await page.locator('#unready').isHidden())
    await picture(page, 'meeting-spanish')
    await context.close()
  })

  test('a failure during the first render does not leave a page blank either', async () => {
    const context = await browser.newContext()
    const { page } = await open(
      context,
      plenum.url(pages.chat[0]),
      `window.matchMedia = () => { throw new Error('an odd browser') }`,
    )
    await page.getByText('This page could not start').waitFor()
    await context.close()
  })

  test('a line with characters that cannot be stored appears once, and does not stay pending', async () => {
    const context = await browser.newContext({ locale: 'en-GB' })
    const { page } = await open(context, plenum.url(pages.chat[0]))
    await page.getByText('Connected').waitFor()
    await page.getByLabel('Your message').fill('one\u000btwo\u0007')
    await page.keyboard.press('Enter')
    await page.locator('.chunk .line', { hasText: 'one two' }).waitFor()
    await until('nothing waits', async () => (await page.locator('.waiting').count()) === 0)
    await page.getByLabel('Your message').fill('\u0007')
    await page.keyboard.press('Enter')
    await page.getByText('This was not sent').waitFor()
    await page.getByText('The message is empty').waitFor()
    await picture(page, 'chat-refused')
    await page.getByRole('button', { name: 'Close' }).click()
    assert.equal(await page.locator('.waiting').count(), 0)
    await context.close()
  })
})
