import { launchChromium } from '../../test/support/browser.ts'
import { cpuSeconds } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { openClub } from './long-vote.ts'

function listOf(count: number): Buffer {
  const rows = Array.from({ length: count }, (_, at) =>
    [
      at + 1,
      `Åsa Lindström ${at}`,
      `member${at}@example.org`,
      `${1 + (at % 28)}/${1 + (at % 11)}/${1990 + (at % 31)}`,
      at % 20 ? 'Active' : 'Resigned',
      ['Choir', 'Racing', ''][at % 3],
      at % 7 ? 'Full' : 'Junior',
    ].join(),
  )
  return Buffer.from(['Number,Name,Email,Joined,Status,Group,Category', ...rows].join('\n'))
}

export const importPreview: Scenario = {
  name: 'import-preview',
  about: 'the page previews a list of 100,000 rows and seven columns',
  async play(stage) {
    const club = await openClub(stage)
    await club.ok('PUT', '/association', { name: 'Sailing Club', language: 'en', zone: 'UTC' })
    const browser = await launchChromium({ isMeasured: true })
    stage.after(() => browser.close())
    const page = await browser.newPage({ locale: 'en' })
    page.setDefaultTimeout(300_000)
    await page.goto(club.link)
    await page.locator('button.main').click()
    await page.locator('.top .tools > button').waitFor()
    await page.goto(`${club.origin}/organise#members`)

    // The driver's own upload costs the page CPU, so the file is handed over before the measurement.
    await page.evaluate(
      `addEventListener('change', (event) => event.stopPropagation(), { capture: true, once: true })`,
    )
    const picker = page.locator('input[type=file]')
    await picker.setInputFiles({
      name: 'members.csv',
      mimeType: 'text/csv',
      buffer: listOf(sized(100_000, 100)),
    })
    const session = await page.context().newCDPSession(page)
    await session.send('Performance.enable')
    async function cpuMs(): Promise<{ page: number; server: number }> {
      const { metrics } = await session.send('Performance.getMetrics')
      const seconds = metrics.find(({ name }) => name === 'ProcessTime')?.value ?? NaN
      return { page: seconds * 1000, server: cpuSeconds(club.plenum.pid) * 1000 }
    }
    const before = await cpuMs()
    await picker.dispatchEvent('change')
    await page.getByText(/^New: /).waitFor()
    const after = await cpuMs()
    return {
      figures: {
        'page: ms of CPU': after.page - before.page,
        'server: ms of CPU': after.server - before.server,
      },
      goals: [],
      lost: 0,
      repeated: 0,
    }
  },
}
