import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { after } from 'node:test'
import type { TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'
import type { AxeResults } from 'axe-core'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import type { Sql } from 'postgres'
import { freePort } from '../../demo/port.ts'
import { recordAnnouncements } from './announcements.ts'
import { createDatabase } from './database.ts'
import { dejaVu, type Font } from './fonts.ts'
import { failOnGarbledText } from './garbled-text.ts'
import { settled } from './in-sight.ts'
import type { MeetingFixture } from './meeting-fixture.ts'
import { type Plenum, startPlenum } from './server.ts'
import { scaledTimeout } from './timeouts.ts'

/** The path of Chromium. Browser tests are skipped without it. */
export const chromiumPath = findProgram('chromium', 'chromium-browser', 'google-chrome')

/** The headless shell avoids windows, each of which costs more than the page in it. */
const headlessPath = findProgram('chromium-headless-shell') ?? chromiumPath

export const noChromium =
  chromiumPath === undefined && 'there is no Chromium here (package chromium of Debian)'

export const screens = fileURLToPath(new URL('../screens', import.meta.url))
const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

export const phone = { width: 360, height: 740 }
export const desktop = { width: 1280, height: 800 }

/** `isMeasured` leaves out the check of the pages' text, whose work a benchmark would count. */
type Launch = { switches?: string[]; font?: Font; isMeasured?: boolean }

/** Starts a browser, with optional extra switches. */
export async function launchChromium({
  switches = [],
  font = dejaVu,
  isMeasured,
}: Launch = {}): Promise<Browser> {
  const defaultArgs = [
    '--no-sandbox',
    '--disable-gpu',
    '--disable-dev-shm-usage',
    '--enable-precise-memory-info',
  ]
  // Many tests import this file and start no browser, and Playwright is slow to load.
  const { chromium } = await import('playwright-core')
  const browser = await chromium.launch({
    executablePath: headlessPath ?? '',
    args: [...defaultArgs, ...switches],
    env: { ...process.env, ...font.env },
  })
  browser.on('context', (context) => context.setDefaultTimeout(scaledTimeout(30_000)))
  if (!isMeasured) browser.on('context', failOnGarbledText)
  return browser
}

function findProgram(...names: string[]): string | undefined {
  const paths = names.map((name) => {
    const { stdout } = spawnSync('/bin/sh', ['-c', `command -v ${name}`], { encoding: 'utf8' })
    return stdout.trim()
  })
  return paths.find((path) => path !== '')
}

/**
 * Starts a browser, and a server that has its own database and accepts its own pages, for the duration of a
 * suite.
 */
export async function servePages(
  flags: (origin: string) => string[],
  font = dejaVu,
): Promise<{ sql: Sql; plenum: Plenum; browser: Browser }> {
  const db = await createDatabase()
  const listen = `127.0.0.1:${await freePort()}`
  const origin = `http://${listen}`
  const plenum = await startPlenum({ database: db.url, listen, poll: 0.5, origin, flags: flags(origin) })
  const browser = await launchChromium({ font })
  after(async () => {
    await browser.close()
    await plenum.kill()
    await db.drop()
  })
  return { sql: db.sql, plenum, browser }
}

export type Visit = BrowserContextOptions & {
  /** A further host that the page may go to, such as that of a provider. */
  otherHost?: string
  /** The console messages that are allowed. */
  mayComplain?: RegExp
  /** The error of this device's clock in milliseconds. `setClock` changes it. */
  clockError?: number
  /** Prepares the page before it loads. */
  beforehand?: (page: Page) => Promise<void>
}

/** The browser logs these errors itself when a test has just killed the server or cut the network. */
const lostConnection = /WebSocket|net::ERR_(INTERNET_DISCONNECTED|CONNECTION_(REFUSED|RESET)|EMPTY_RESPONSE)/

/**
 * Opens a page in a fresh browser profile. The test fails on console errors, such as policy violations, and on requests
 * to other hosts.
 */
export async function openPage(
  t: TestContext,
  browser: Browser,
  plenum: Pick<Plenum, 'listen' | 'url'>,
  path: string,
  { mayComplain, clockError, beforehand, otherHost, ...options }: Visit = {},
): Promise<Page> {
  const context = await browser.newContext({
    locale: 'en-GB',
    viewport: desktop,
    // Without a graphics card, a spinner costs CPU for as long as a page waits.
    reducedMotion: 'reduce',
    ...options,
  })
  const page = await context.newPage()
  await page.addInitScript(recordAnnouncements)
  if (clockError !== undefined) await page.addInitScript(wrongClock(clockError))
  await beforehand?.(page)
  const complaints: string[] = []
  page.on('pageerror', (error) => complaints.push(`error: ${error.stack ?? error.message}`))
  page.on('console', (message) => {
    const text = message.text()
    if (message.type() !== 'error' || lostConnection.test(text)) return
    if (!mayComplain?.test(text)) complaints.push(text)
  })
  page.on('request', (request) => {
    const { protocol, host } = new URL(request.url())
    if (protocol !== 'data:' && host !== plenum.listen && host !== otherHost) complaints.push(`asked ${host}`)
  })
  t.after(async () => {
    await context.close()
    assert.deepEqual(complaints, [])
  })
  await page.goto(plenum.url(path))
  return page
}

/** Timers and performance.now() are unaffected, as when somebody sets a device's clock. */
const wrongClock = (error: number): string => `{
  const Real = Date
  window.clockError = ${error}
  const now = () => Real.now() + window.clockError
  window.Date = new Proxy(Real, {
    construct: (target, given, to) => Reflect.construct(target, given.length === 0 ? [now()] : given, to),
    apply: () => new Real(now()).toString(),
    get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)),
  })
}`

/** Sets the clock of a device whose page was opened with a `clockError`. */
export async function setClock(page: Page, error: number): Promise<void> {
  await page.evaluate(`window.clockError = ${error}`)
}

/** Opens the meeting page for a member. */
export function visit(
  t: TestContext,
  browser: Browser,
  plenum: Plenum,
  meeting: MeetingFixture,
  index: number,
  options: Visit = {},
): Promise<Page> {
  return openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(index)}`, options)
}

/** Saves a screenshot of the viewport or the whole page, if --pictures is given. */
export async function picture(page: Page, name: string, fullPage = false): Promise<void> {
  if (!process.env['PLENUM_PICTURES']) return
  await mkdir(screens, { recursive: true })
  await page.screenshot({ path: `${screens}/${name}.png`, animations: 'disabled', fullPage })
}

const standards = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

/**
 * Fails if axe-core finds a problem on the page. In dark mode it checks only the colors, as all else is the
 * same.
 */
export async function assertAccessible(page: Page, what: string): Promise<void> {
  // Axe would pass over a section that is not drawn yet.
  await settled(page.locator('html'))
  // The page's policy forbids adding it as a script.
  if (!(await page.evaluate(`'axe' in window`))) await page.evaluate(axeSource)
  for (const [colorScheme, runOnly] of [
    ['light', standards],
    ['dark', ['color-contrast']],
  ] as const) {
    await page.emulateMedia({ colorScheme })
    const { violations } = await page.evaluate<AxeResults>(
      `axe.run(document, { runOnly: ${JSON.stringify(runOnly)}, resultTypes: ['violations'] })`,
    )
    const found = violations.map(
      ({ id, help, nodes }) =>
        `${id}: ${help}\n    ${nodes.map(({ html, failureSummary }) => `${html}\n      ${failureSummary}`).join('\n    ')}`,
    )
    assert.deepEqual(found, [], `${what}, ${colorScheme}`)
  }
  await page.emulateMedia({ colorScheme: null })
}
