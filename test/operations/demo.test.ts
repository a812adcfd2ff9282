import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { suite, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-core'
import { lanAddress } from '../../demo/links.ts'
import { launchChromium, noChromium, phone, picture } from '../support/browser.ts'
import { scaledTimeout } from '../support/timeouts.ts'
import { currentRuntime } from '../support/server.ts'
import { until } from '../support/until.ts'

// Tests `npm start` without its build: the links that it prints can be opened, also from another device.

const start = fileURLToPath(new URL('../../demo/start.ts', import.meta.url))
const skip = currentRuntime() !== 'node' && 'it starts the server on Node'

/** The second user comes online; the first one sees them and can link with them. */
async function meetBen(ada: Page, ben: Page, home: string): Promise<void> {
  ben.setDefaultTimeout(scaledTimeout(30_000))
  await ben.goto(home)
  await ben.getByRole('link', { name: 'Who is online, as Ben' }).click()
  await ben.getByText('Online as Ben').waitFor()
  await ada.getByRole('button', { name: 'Link with Ben' }).click()
  await ben.getByLabel('Say something to Ada').waitFor()
  // After a logout the home page has a new link for that person.
  const readHome = async (): Promise<string> =>
    await (await fetch(home, { headers: { accept: 'text/html' } })).text()
  const before = await readHome()
  await ben.getByRole('button', { name: 'Log out' }).click()
  await ben.getByText('You have been logged out.').waitFor()
  await until('the links are new', async () => (await readHome()) !== before)
  await ben.goto(home)
  await ben.getByRole('link', { name: 'Who is online, as Ben' }).click()
  await ben.getByText('Online as Ben').waitFor()
}

suite('the demo', { skip }, () => {
  const noLan = lanAddress() === null && 'this machine is in no network'

  test(
    'with --lan the demo is reachable at a network address, and its home page lists all links',
    { skip: noChromium || noLan },
    async (t) => {
      const folder = await mkdtemp(join(tmpdir(), 'plenum-demo-'))
      // When running as root, PostgreSQL's account needs access to this folder.
      await chmod(folder, 0o755)
      const demo = spawn(process.execPath, ['--import', 'tsx', start, '--lan', '--folder', folder])
      const ended = once(demo, 'exit')
      t.after(async () => {
        demo.kill('SIGTERM')
        await ended
        await rm(folder, { recursive: true, force: true })
      })
      let said = ''
      for (const stream of [demo.stdout, demo.stderr])
        stream.on('data', (part: Buffer) => (said += part.toString()))
      await until('the demo has said all', () => said.includes('Ctrl-C') || demo.exitCode !== null, 60_000)
      const [, first = ''] = /^ {2}(http:\S+)$/m.exec(said) ?? []
      const [, count, home = ''] = /^All (\d+) links, .* are on (http:\S+)$/m.exec(said) ?? []
      assert.equal(new URL(first).hostname, lanAddress())
      assert.equal(first.match(/http/g)?.length, 1)

      const browser = await launchChromium()
      t.after(() => browser.close())
      const page = await browser.newPage({ locale: 'en-GB', viewport: phone })
      page.setDefaultTimeout(scaledTimeout(30_000))
      await page.goto(home)
      const links = page.getByRole('link')
      assert.equal(await links.count(), Number(count))
      await picture(page, 'demo-home')
      await links.first().click()
      assert.equal(page.url(), first)
      // A remote page without TLS is not a secure context, and has fewer APIs.
      assert.equal(await page.evaluate('isSecureContext'), false)
      await page.getByText('Connected', { exact: true }).waitFor()
      await page.goto(home)
      await page.getByRole('link', { name: 'The meeting on a big screen' }).click()
      await page.getByText('The meeting has not been opened yet').waitFor()
      await page.goto(home)
      await page.getByRole('link', { name: 'A sheet to draw on together' }).click()
      await page.getByText('Connected', { exact: false }).first().waitFor()
      await page.goto(home)
      await page.getByRole('link', { name: 'What happens in the association, live' }).click()
      await page.getByText('org.example.demo.').first().waitFor()
      await page.goto(home)
      await page.getByRole('link', { name: 'Who is online, as Ada' }).click()
      await page.getByText('Online as Ada').waitFor()
      await meetBen(page, await browser.newPage({ locale: 'en-GB' }), home)
    },
  )

  test('the demo reports an unknown argument, and starts nothing', async () => {
    const demo = spawn(process.execPath, ['--import', 'tsx', start, '--wlan'])
    let said = ''
    demo.stderr.on('data', (part: Buffer) => (said += part.toString()))
    const [code] = (await once(demo, 'close')) as [number]
    assert.equal(code, 2)
    assert.match(said, /--wlan[^]*usage: npm start -- \[--lan\]/)
  })
})
