import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../demo/port.ts'
import { tether } from '../../src/edge/process/tether.ts'
import { clicking, type Engine } from './engine.ts'
import { dejaVu } from './fonts.ts'
import { scaledTimeout } from './timeouts.ts'
import { until } from './until.ts'

export const noWebKit =
  spawnSync('/bin/sh', ['-c', 'command -v WebKitWebDriver && command -v Xvfb']).status !== 0 &&
  'there is no WebKit here (packages webkit2gtk-driver and xvfb of Debian)'

async function end(child: ChildProcess): Promise<void> {
  child.kill()
  if (child.exitCode === null && child.signalCode === null) await once(child, 'exit')
}

/**
 * Debian's WebKitGTK, which is Safari's engine, driven by WebDriver. It has no headless mode, so it gets an X server, whose
 * end also ends the browser. Its window is at least 447 pixels wide.
 */
export async function openWebKit(): Promise<Engine> {
  const home = await mkdtemp(join(tmpdir(), 'plenum-webkit-'))
  const screen = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1400x1000x24', '-nolisten', 'tcp'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  tether(screen, 'TERM')
  const display = await once(screen.stdout, 'data', { signal: AbortSignal.timeout(scaledTimeout(20_000)) })
  const port = await freePort()
  const driver = spawn('WebKitWebDriver', [`--port=${port}`, '--host=127.0.0.1'], {
    stdio: 'ignore',
    env: {
      ...dejaVu.env,
      PATH: process.env['PATH'],
      HOME: home,
      LANG: 'C.UTF-8',
      DISPLAY: `:${String(display).trim()}`,
      NO_AT_BRIDGE: '1',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    },
  })
  tether(driver, 'KILL')
  let base = `http://127.0.0.1:${port}`
  async function call<Value>(method: string, path: string, body?: object): Promise<Value> {
    const signal = AbortSignal.timeout(scaledTimeout(30_000))
    const answer = await fetch(base + path, {
      method,
      body: body ? JSON.stringify(body) : null,
      signal,
    }).catch((cause: unknown) => {
      throw new Error(`WebKit does not answer ${method} ${path}: ${String(cause)}`)
    })
    const { value } = (await answer.json()) as { value: Value }
    if (!answer.ok) throw new Error(`WebKit refuses ${path}: ${JSON.stringify(value)}`)
    return value
  }
  const evaluate = (expression: string): Promise<unknown> =>
    call('POST', '/execute/sync', { script: `return (${expression})`, args: [] })
  const stop = async (): Promise<void> => {
    await Promise.all([end(driver), end(screen)])
    await rm(home, { recursive: true, force: true, maxRetries: 5 })
  }
  try {
    await until('WebKit listens', () => call('GET', '/status').then(Boolean, () => false), 20_000)
    const { sessionId } = await call<{ sessionId: string }>('POST', '/session', { capabilities: {} })
    base += `/session/${sessionId}`
  } catch (error) {
    await stop()
    throw error
  }
  return {
    evaluate,
    goto: (url) => call('POST', '/url', { url }),
    clickAt: (x, y) => call('POST', '/actions', { actions: clicking(x, y) }),
    screenshot: () => call('GET', '/screenshot'),
    async resize({ width, height }) {
      const toolbar = Number(await evaluate('outerHeight - innerHeight'))
      await call('POST', '/window/rect', { width, height: height + toolbar })
    },
    async inNewTab(look) {
      const first = await call<string>('GET', '/window')
      let handle: string | undefined
      await until(
        'WebKit opens a tab',
        async () => {
          handle = (await call<string[]>('GET', '/window/handles')).find((one) => one !== first)
          return handle !== undefined
        },
        20_000,
      )
      await call('POST', '/window', { handle })
      await look()
      await call('DELETE', '/window')
      await call('POST', '/window', { handle: first })
    },
    async close() {
      await call('DELETE', '').catch(() => undefined)
      await stop()
    },
  }
}
