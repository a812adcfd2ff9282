import { mkdir, writeFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import type { Page } from 'playwright-core'
import { ensureAssociation } from '../demo/association.ts'
import type { SampleMeeting } from '../src/meeting/rehearsal/association.ts'
import { freePort } from '../demo/port.ts'
import { chromiumPath } from '../test/support/browser.ts'
import { createCluster } from '../test/support/database.ts'
import { join } from '../test/support/meeting-client.ts'
import type { Member } from '../test/support/meeting-client.ts'
import { startPlenum } from '../test/support/server.ts'
import { scaledTimeout } from '../test/support/timeouts.ts'
import type { Plenum } from '../test/support/server.ts'
import { type Studio, takeAssembly } from './assembly-pictures.ts'

// Makes the pictures of the README and of docs/chair/assembly.md: the real pages in meetings of the sample association. It needs
// Chromium, and the bundle that `npm run build` makes.

const size = { width: 1160, height: 800 }
const folder = fileURLToPath(new URL('../docs/images/', import.meta.url))
/** The member whose page is shown, by their place in the list. */
const watcher = 8
const question = 'Approve the annual accounts?'

const cluster = await createCluster()
const browser = await chromium.launch({ executablePath: chromiumPath ?? '', args: ['--no-sandbox'] })
try {
  await mkdir(folder, { recursive: true })
  for (const takeAll of [takeMeeting, takeAssembly]) await inMeeting(takeAll)
} finally {
  await browser.close()
  await cluster.remove()
}

/** Runs `takeAll` with a meeting that has not begun. */
async function inMeeting(takeAll: (studio: Studio) => Promise<void>): Promise<void> {
  const database = await cluster.createDatabase()
  const meeting = await ensureAssociation(database.sql)
  const listen = `127.0.0.1:${await freePort()}`
  const plenum = await startPlenum({ database: database.url, listen, origin: `http://${listen}` })
  const context = await browser.newContext({ locale: 'en-GB', viewport: size, deviceScaleFactor: 2 })
  context.setDefaultTimeout(scaledTimeout(30_000))
  const open = async (path: string, viewport = size): Promise<Page> => {
    const page = await context.newPage()
    await page.setViewportSize(viewport)
    await page.goto(plenum.url(path))
    return page
  }
  await takeAll({ plenum, meeting, open, take: takePictures })
  await context.close()
  await plenum.stop()
  await database.drop()
}

/** Takes the README's screenshot. */
async function takeMeeting({ plenum, meeting, open, take }: Studio): Promise<void> {
  const page = await open(`/meeting/${meeting.id}/${meeting.members[watcher]?.key}`)
  await page.getByText('Connected', { exact: true }).waitFor()
  const present = await hold(plenum, meeting)
  await page.getByRole('radio', { name: /^Yes/ }).check()
  await page.getByText('Then we vote.').waitFor()
  await take(page, 'meeting')
  for (const { ws } of present) ws.close()
}

/** The others talk, the chair opens the meeting and a poll, and some of them vote. */
async function hold(plenum: Plenum, meeting: SampleMeeting): Promise<Member[]> {
  const present: Member[] = []
  for (const { key } of meeting.members.slice(0, watcher)) {
    const member = await join(plenum, meeting.id, key)
    await member.next('messages')
    present.push(member)
  }
  const [chair, zoe, siobhan, jose, lukasz] = present as [Member, Member, Member, Member, Member]
  const say = async (member: Member, message: string): Promise<void> => {
    member.send({ type: 'message', message })
    await chair.line(message)
  }
  chair.send({ type: 'open' })
  await chair.line('This meeting is now open')
  await say(chair, 'Good evening, everyone. The invitation went out in time, and we are enough to decide.')
  await say(zoe, 'Good evening from Utrecht!')
  await say(jose, 'The accounts are at https://example.org/accounts. Are there questions?')
  await say(siobhan, 'How much is in the reserve now?')
  await say(jose, '12,400 euros, a third more than a year ago.')
  await say(lukasz, 'The auditors have no remarks.')
  await say(chair, 'Then we vote.')
  chair.send({ type: 'newpoll', question, answers: ['Yes', 'No', 'I abstain'], minutes: 5 })
  await zoe.next('poll', ({ data }) => data !== null)
  for (const [member, vote] of [
    [zoe, 0],
    [jose, 2],
    [siobhan, 0],
    [lukasz, 0],
  ] as const)
    member.send({ type: 'vote', question, vote })
  await chair.next('poll', ({ data }) => data?.tally[0] === 3 && data.tally[2] === 1)
  return present
}

/** Takes light and dark screenshots. It uses DevTools, because Playwright cannot write WebP. */
async function takePictures(page: Page, name: string): Promise<void> {
  await page.bringToFront()
  const devtools = await page.context().newCDPSession(page)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    const { data } = await devtools.send('Page.captureScreenshot', { format: 'webp', quality: 76 })
    await writeFile(`${folder}${name}-${colorScheme}.webp`, Buffer.from(data, 'base64'))
  }
}
