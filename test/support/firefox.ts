import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { WebSocket } from 'ws'
import { freePort } from '../../demo/port.ts'
import { tether } from '../../src/edge/process/tether.ts'
import { clicking, type Engine } from './engine.ts'
import { dejaVu } from './fonts.ts'
import { scaledTimeout } from './timeouts.ts'
import { until } from './until.ts'

export const noFirefox =
  spawnSync('firefox-esr', ['--version']).status !== 0 &&
  'there is no Firefox here (package firefox-esr of Debian)'

/** Firefox asks nobody but the server under test. */
const quiet = {
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'dom.push.connection.enabled': false,
  'browser.region.network.url': '',
  'media.gmp-manager.updateEnabled': false,
}

/**
 * A page in Debian's Firefox, driven by WebDriver BiDi, because playwright supports only its own Firefox. It
 * trusts any certificate. `beforehand` is a script that runs before the page's own.
 */
export class FirefoxPage implements Engine {
  readonly #socket: WebSocket
  readonly #end: () => Promise<void>
  #context = ''
  #count = 0

  private constructor(socket: WebSocket, end: () => Promise<void>) {
    this.#socket = socket
    this.#end = end
  }

  static async open(
    url: string,
    beforehand: string,
    preferences: object = {},
    font = dejaVu,
  ): Promise<FirefoxPage> {
    const profile = await mkdtemp(join(tmpdir(), 'plenum-firefox-'))
    const settings = Object.entries({ ...quiet, ...preferences }).map(
      (pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});\n`,
    )
    await writeFile(join(profile, 'user.js'), settings.join(''))
    const port = await freePort()
    const child = spawn(
      'firefox-esr',
      ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port', String(port)],
      { stdio: 'ignore', env: { ...process.env, ...font.env, HOME: profile } },
    )
    tether(child, 'KILL')
    const end = async (): Promise<void> => {
      child.kill('SIGKILL')
      if (child.exitCode === null && child.signalCode === null) await once(child, 'exit')
      await rm(profile, { recursive: true, force: true, maxRetries: 5 })
    }
    let socket: WebSocket | undefined
    await until(
      'Firefox listens',
      async () => {
        const trial = new WebSocket(`ws://127.0.0.1:${port}/session`)
        const isOpen = await Promise.race([
          once(trial, 'open').then(() => true),
          once(trial, 'close').then(() => false),
        ]).catch(() => false)
        if (isOpen) socket = trial
        return isOpen
      },
      60_000,
    )
    if (!socket) throw new Error('Firefox has no session')
    const page = new FirefoxPage(socket, end)
    await page.#send('session.new', { capabilities: { alwaysMatch: { acceptInsecureCerts: true } } })
    await page.#send('script.addPreloadScript', { functionDeclaration: `() => { ${beforehand} }` })
    const { context } = await page.#send('browsingContext.create', { type: 'tab' })
    page.#context = String(context)
    await page.goto(url)
    return page
  }

  async goto(url: string): Promise<void> {
    await this.#send('browsingContext.navigate', { context: this.#context, url, wait: 'complete' })
  }

  async clickAt(x: number, y: number): Promise<void> {
    await this.#send('input.performActions', { context: this.#context, actions: clicking(x, y) })
  }

  async resize(viewport: { width: number; height: number }): Promise<void> {
    await this.#send('browsingContext.setViewport', { context: this.#context, viewport })
  }

  async screenshot(): Promise<string> {
    return String((await this.#send('browsingContext.captureScreenshot', { context: this.#context }))['data'])
  }

  /** Prints the page as a PDF. The paper's size is in centimetres. */
  async print(page: { width: number; height: number }): Promise<Buffer> {
    const margin = { top: 0, bottom: 0, left: 0, right: 0 }
    const { data } = await this.#send('browsingContext.print', { context: this.#context, page, margin })
    return Buffer.from(String(data), 'base64')
  }

  async inNewTab(look: () => Promise<void>): Promise<void> {
    const first = this.#context
    await until(
      'Firefox opens a tab',
      async () => {
        const { contexts } = await this.#send('browsingContext.getTree', { maxDepth: 0 })
        const opened = (contexts as { context: string; url: string }[]).find(
          ({ context, url }) => context !== first && url.startsWith('http'),
        )
        this.#context = opened?.context ?? first
        return opened !== undefined
      },
      20_000,
    )
    await look()
    await this.#send('browsingContext.close', { context: this.#context })
    this.#context = first
    // A click in a covered tab never returns.
    await this.#send('browsingContext.activate', { context: first })
  }

  /** Evaluates an expression in the page. The value must be a string, a number or a boolean. */
  async evaluate(expression: string): Promise<unknown> {
    const target = { context: this.#context }
    const { result } = await this.#send('script.evaluate', { expression, target, awaitPromise: true })
    return (result as { value?: unknown } | undefined)?.value
  }

  /** Waits for an element that has this text or label, and clicks it. */
  async click(selector: string, text: string): Promise<void> {
    const named = `[...document.querySelectorAll(${JSON.stringify(selector)})].find((one) =>
      one.textContent.includes(${JSON.stringify(text)}) && one.getAttribute('aria-disabled') !== 'true' && !one.disabled)`
    await until(
      text,
      async () => (await this.evaluate(`{ const it = ${named}; it?.click(); !!it }`)) === true,
      30_000,
    )
  }

  async shows(text: string): Promise<void> {
    const looks = `document.body.innerText.includes(${JSON.stringify(text)})`
    await until(`Firefox shows: ${text}`, async () => (await this.evaluate(looks)) === true, 60_000)
  }

  async close(): Promise<void> {
    this.#socket.terminate()
    await this.#end()
  }

  #send(method: string, params: object): Promise<Record<string, unknown>> {
    const id = ++this.#count
    return new Promise((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new Error(`Firefox does not answer ${method}`)),
        scaledTimeout(60_000),
      ).unref()
      const hear = (data: unknown): void => {
        const answer = JSON.parse(String(data)) as {
          id?: number
          type: string
          message?: string
          result: object
        }
        if (answer.id !== id) return
        clearTimeout(timer)
        this.#socket.off('message', hear)
        if (answer.type === 'success') resolve(answer.result as Record<string, unknown>)
        else reject(new Error(`Firefox refuses ${method}: ${answer.message}`))
      }
      this.#socket.on('message', hear)
      this.#socket.send(JSON.stringify({ id, method, params }))
    })
  }
}
