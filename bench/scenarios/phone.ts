import type { Page } from 'playwright-core'
import { launchChromium, phone as viewport } from '../../test/support/browser.ts'
import type { Scenario } from '../scenario.ts'

const lines = 20_000
const slowdown = 6

/** Records in `shown` when the first line and the newest line appeared (ms since the page was requested). */
const watchLines = `window.shown = {}
  const look = () => {
    const newest = document.querySelector('.chunk:last-of-type > :last-child')
    if (newest) shown.first ??= performance.now()
    if (newest?.textContent.includes('joined')) shown.all = performance.now()
    else requestAnimationFrame(look)
  }
  requestAnimationFrame(look)`

/** Scrolls back for five seconds, at 1,000 pixels a second, and returns the frame rate. */
const scrollBack = (page: Page): Promise<number> =>
  page.evaluate(`new Promise((resolve) => {
    const log = document.querySelector('.log')
    const begun = performance.now()
    let [frames, last] = [0, begun]
    log.scrollTop -= 100
    const step = () => {
      const now = performance.now()
      log.scrollTop -= now - last
      last = now
      if (now - begun > 5000) return resolve(frames / (now - begun) * 1000)
      frames++
      requestAnimationFrame(step)
    }
    requestAnimationFrame(step)
  })`)

export const phone: Scenario = {
  name: 'phone',
  about: `the page of a meeting of ${lines} lines, in a Chromium that is slowed down ${slowdown} times`,
  async play(stage) {
    const meeting = await stage.meeting(50)
    await stage.record(meeting, lines)
    const plenum = await stage.plenum({ origin: '*' })
    const browser = await launchChromium()
    try {
      const page = await browser.newPage({ viewport, locale: 'en-GB' })
      const devTools = await page.context().newCDPSession(page)
      await devTools.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
      await page.addInitScript(watchLines)
      // Memory is measured with the whole record. An older build gets it without asking, and does not signal
      // its end.
      const hasAll = new Promise<void>((resolve) =>
        page.on('websocket', (socket) => {
          if (!socket.url().includes('history=')) resolve()
          socket.on('framereceived', ({ payload }) => payload.includes('"more":false') && resolve())
        }),
      )
      await page.goto(plenum.url(`/meeting/${meeting.id}/${[...meeting.keys.values()][1]}`))
      const shown = await page.evaluate<{ first: number; all: number }>(
        'new Promise((resolve) => setInterval(() => shown.all && resolve(shown), 500))',
      )
      const framesPerSecond = await scrollBack(page)
      await hasAll
      await devTools.send('HeapProfiler.collectGarbage')
      const { usedSize, embedderHeapUsedSize } = await devTools.send('Runtime.getHeapUsage')
      const megabytes = (usedSize + embedderHeapUsedSize) / 2 ** 20
      return {
        figures: {
          'ms until the first lines': shown.first,
          'ms until the newest': shown.all,
          'frames a second, scrolling': framesPerSecond,
          'MB of script and document': megabytes,
        },
        goals: [
          { name: 'ms until the first lines', value: shown.first, atMost: 1500 },
          { name: 'frames a second, scrolling', value: framesPerSecond, atLeast: 50 },
          { name: 'MB of script and document', value: megabytes, atMost: 40 },
        ],
        lost: 0,
        repeated: 0,
      }
    } finally {
      await browser.close()
    }
  },
}
