import assert from 'node:assert/strict'
import { after, suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { freePort } from '../../../demo/port.ts'
import { preparePresence } from '../../../demo/presence.ts'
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
import { PresenceClient, presenceFolder } from '../../support/presence-client.ts'
import { currentRuntime, startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

suite('the presence page with the demo application', { skip }, async () => {
  const database = await createDatabase()
  const listen = `127.0.0.1:${await freePort()}`
  const origin = `http://${listen}`
  const sample = await preparePresence(await presenceFolder(), origin, async () => {})
  const flags = [...sample.flags, '-presence-grace', '60']
  const plenum = await startPlenum({ database: database.url, listen, origin, flags })
  const [adaPath = '', benPath = ''] = (await sample.pages()).map(({ path }) => path)
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await plenum.kill()
    await database.drop()
  })
  const visit = (t: TestContext, path: string, options: Visit = {}): Promise<Page> =>
    openPage(t, browser, plenum, path, options)

  test('the page counts tabs, greets all of them, logs one device out, and shows a lost connection', async (t) => {
    const ada = await visit(t, adaPath, { viewport: phone })
    const [laptop, tablet] = [await visit(t, benPath), await visit(t, benPath)]
    const second = await laptop.context().newPage()
    await second.goto(plenum.url(benPath))
    await ada.getByText('online, 3 tabs').waitFor()
    await ada.getByRole('button', { name: 'Show' }).press('Tab')
    // On a busy machine the application may answer too late for an action.
    await until(
      'the greeting is sent',
      async () => {
        await ada.keyboard.press('Enter')
        return await ada
          .getByText('Greeting sent to Ben: 3 tabs')
          .first()
          .waitFor({ timeout: 5000 })
          .then(
            () => true,
            () => false,
          )
      },
      30_000,
    )
    for (const tab of [laptop, second, tablet])
      await tab.getByText('greeting {"from":"Ada"}').first().waitFor()
    await laptop.getByText('online, 1 tab').waitFor()
    await assertAccessible(laptop, 'the page with an application')
    await picture(laptop, 'presence-actions')

    await laptop.getByRole('button', { name: 'Go offline' }).press('Tab')
    await laptop.keyboard.press('Enter')
    for (const tab of [laptop, second]) await tab.getByText('You have been logged out.').waitFor()
    await laptop.reload()
    await laptop.getByText('This page is for those who have an access link').waitFor()
    await ada.getByText('online, 1 tab').waitFor()

    // The tab's pause lasts until the test ends it, however slow the machine is.
    await tablet.evaluate(`{
      const real = setTimeout
      window.setTimeout = (call, ms) => real(call, ms === 2500 ? 600_000 : ms)
    }`)
    await tablet.getByRole('button', { name: 'Lose the connection' }).click()
    await ada.locator('.people li:has(.dot.lost)').getByText('connection lost').waitFor()
    assert.equal(await ada.evaluate('document.documentElement.scrollWidth'), phone.width)
    await assertAccessible(ada, 'a lost connection on a phone')
    await picture(ada, 'presence-actions-phone')
    await tablet.getByRole('button', { name: 'Try now' }).click()
    await ada.locator('.people li:has(.dot.on)').getByText('online, 1 tab').waitFor()
    assert.equal(await ada.getByText('Ben has gone offline').count(), 0)
  })

  test('the application reveals nothing about strangers, and trusts only what Plenum has signed', async () => {
    const ada = new PresenceClient(plenum)
    ada.say({ type: 'hello', token: new URLSearchParams(adaPath).get('token') })
    const act = (name: string, body: object) =>
      ada.ask({ type: 'action', method: 'POST', url: `/presence-page/${name}`, body })
    assert.deepEqual((await act('tabs', { users: ['Eve'] }))['content'], [null])
    assert.equal((await act('send', { user: 'Eve' }))['status'], 403)
    const forged = await fetch(`${flags[flags.indexOf('-presence-actions') + 1]}presence-page/logout`, {
      method: 'POST',
      headers: { 'x-plenum-user': 'Ada', 'x-plenum-signature': `t=${Math.floor(Date.now() / 1000)},v1=00` },
    })
    assert.equal(forged.status, 401)
  })
})
