import type { TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import type { Browser, CDPSession, Page } from 'playwright-core'
import { openPage } from './browser.ts'
import { smallPhone } from './in-sight.ts'
import { openTcpProxy } from './tcp-proxy.ts'

export const showing = (state: 'hidden' | 'visible'): string => `
  Object.defineProperty(document, 'visibilityState', { value: '${state}', configurable: true })
  document.dispatchEvent(new Event('visibilitychange'))`

/** A locked phone keeps its network until it has sent nothing for this long. That is less than the ballot box's batch. */
const lingerMs = 1200

export type Phone = {
  /** The tab in front. Waking a discarded one gives a new page. */
  page: Page
  state: 'awake' | 'locked' | 'discarded'
  /** Everything that the phone has sent over HTTP. */
  sent: () => string
  /**
   * - `lock` hides the page, stops its scripts at once, and then cuts its network
   * - `discard` locks it, and ends the page without a word to the server; its storage stays
   * - `wake` undoes either, and waits until the page is connected
   */
  does: (act: 'lock' | 'discard' | 'wake') => Promise<void>
}

/** Opens a page on a phone, whose own network leads to these servers in turn. They must accept any origin. */
export async function openPhone(
  t: TestContext,
  browser: Browser,
  ports: number[],
  path: string,
): Promise<Phone> {
  const network = await openTcpProxy(ports)
  t.after(() => network.close())
  const heard = network.listenIn()
  const listen = `127.0.0.1:${network.port}`
  const url = (path: string): string => `http://${listen}${path}`
  const page = await openPage(t, browser, { listen, url }, path, {
    viewport: smallPhone,
    mayComplain: /Failed to load resource/,
    // Ballots get nearly their longest delay.
    beforehand: async (page) => {
      await page.context().addInitScript('Math.random = () => 0.95')
    },
  })
  let debug: CDPSession
  const connected = (): Promise<void> => phone.page.getByText('Connected', { exact: true }).waitFor()

  async function lock(): Promise<void> {
    debug = await page.context().newCDPSession(phone.page)
    await debug.send('Debugger.enable')
    const paused = new Promise((resolve) => debug.once('Debugger.paused', resolve))
    void debug.send('Runtime.evaluate', { expression: `${showing('hidden')}; debugger` }).catch(() => {})
    await paused
    for (let before = -1; before !== phone.sent().length; await wait(lingerMs)) before = phone.sent().length
    network.isolate('both')
    network.cut()
    phone.state = 'locked'
  }

  async function wake(): Promise<void> {
    if (phone.state === 'discarded') {
      network.heal()
      phone.page = await page.context().newPage()
      await phone.page.goto(url(path))
    } else if (phone.state === 'locked') {
      await debug.send('Debugger.disable')
      await phone.page.getByText('Connected', { exact: true }).waitFor({ state: 'detached' })
      network.heal()
      await phone.page.evaluate(showing('visible'))
    }
    phone.state = 'awake'
    await connected()
  }

  const phone: Phone = {
    page,
    state: 'awake',
    sent: () => heard.join(''),
    async does(act) {
      if (act === 'wake') return await wake()
      if (phone.state === 'awake') await lock()
      if (act === 'lock' || phone.state === 'discarded') return
      await phone.page.close()
      phone.state = 'discarded'
    },
  }
  await connected()
  return phone
}
