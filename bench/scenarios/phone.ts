import type { Browser, Page } from 'playwright-core'
import { launchChromium, phone as viewport } from '../../test/support/browser.ts'
import type { Plenum } from '../../test/support/server.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'

const lines = sized(20_000, 60)
/** Enough to scroll for five seconds. */
const fewLines = sized(400, 30)
const slowdown = sized(6, 1)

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
      if (now - begun > ${sized(5000, 100)}) return resolve(frames / (now - begun) * 1000)
      frames++
      requestAnimationFrame(step)
    }
    requestAnimationFrame(step)
  })`)

async function visit(stage: Stage, plenum: Plenum, browser: Browser, length: number) {
  const meeting = await stage.meeting(50)
  await stage.record(meeting, length)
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
  await page.close()
  return { ...shown, framesPerSecond, megabytes: (usedSize + embedderHeapUsedSize) / 2 ** 20 }
}

export const phone: Scenario = {
  name: 'phone',
  about: `the page of a meeting of ${lines} lines, in a Chromium that is slowed down ${slowdown} times; floor: one of ${fewLines} lines`,
  async play(stage) {
    const plenum = await stage.plenum({ origin: '*' })
    const browser = await launchChromium({ isMeasured: true })
    try {
      // The first visit warms up the browser and the server.
      await visit(stage, plenum, browser, fewLines)
      const short = await visit(stage, plenum, browser, fewLines)
      const long = await visit(stage, plenum, browser, lines)
      return {
        figures: {
          'ms until the first lines': long.first,
          'until the first lines, of the floor': long.first / short.first,
          'ms until the newest': long.all,
          'frames a second, scrolling': long.framesPerSecond,
          'frames a second, of the floor': long.framesPerSecond / short.framesPerSecond,
          'MB of script and document': long.megabytes,
          'memory, of the floor': long.megabytes / short.megabytes,
        },
        goals: [],
        lost: 0,
        repeated: 0,
      }
    } finally {
      await browser.close()
    }
  },
}
