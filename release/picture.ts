import { execFileSync } from 'node:child_process'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import type { Locator, Page } from 'playwright-core'
import { people } from '../demo/people.ts'
import { launchChromium } from '../test/support/browser.ts'
import { dataFolder } from '../test/support/data-folder.ts'
import { type Demo, newDemoFolder, startDemo } from '../test/support/demo.ts'
import { goOn } from '../test/support/desk-page.ts'
import { button } from '../test/support/in-sight.ts'
import { pressInMore } from '../test/support/preparing.ts'
import { runPlenum } from '../test/support/server.ts'
import { scaledTimeout } from '../test/support/timeouts.ts'

// Makes the pictures of the README and the docs, by doing what the docs say. It needs Chromium, pdftoppm, and the bundle that
// `npm run build` makes. `npm run pictures -- evening` plays only that scene.

type Size = { width: number; height: number }

const images = fileURLToPath(new URL('../docs/images/', import.meta.url))
const laptop = { width: 1280, height: 720 }
const office = { width: 960, height: 720 }
const sheetOfPaper = { width: 794, height: 1123 }
const phone = { width: 360, height: 660 }

const nextSpring = `${new Date().getFullYear() + 1}-03-14T19:00`
const memberList = [
  'No.;Name;E-mail;Status;IBAN',
  ...people.map(({ id, name }, n) => `${101 + n};${name};${id}@example.org;Active;GB00 0000 ${n}`),
].join('\n')

const scenes = { organiser, evening, vote }
const chosen = process.argv.slice(2)
const ends: (() => Promise<void>)[] = []
const browser = await launchChromium()
try {
  await mkdir(images, { recursive: true })
  for (const [name, play] of Object.entries(scenes))
    if (chosen.length === 0 || chosen.includes(name)) await play()
} finally {
  await browser.close()
  for (const end of ends) await end()
}

async function open(address: string, viewport: Size): Promise<Page> {
  const context = await browser.newContext({
    locale: 'en-GB',
    timezoneId: 'Europe/London',
    viewport,
    deviceScaleFactor: 1.5,
    reducedMotion: 'reduce',
  })
  context.setDefaultTimeout(scaledTimeout(60_000))
  const page = await context.newPage()
  await page.goto(address)
  return page
}

/** In the same browser, which has the key's cookie. */
async function openBelow(page: Page, path: string, viewport: Size): Promise<Page> {
  const tab = await page.context().newPage()
  await tab.setViewportSize(viewport)
  await tab.goto(`${page.url()}/${path}`)
  return tab
}

async function openTab(link: Locator): Promise<Page> {
  const [tab] = await Promise.all([link.page().context().waitForEvent('page'), link.click()])
  return tab
}

async function startSample(): Promise<Demo & { folder: string }> {
  const folder = await newDemoFolder()
  const demo = await startDemo(folder)
  ends.push(demo.stop, () => rm(folder, { recursive: true, force: true }))
  return { ...demo, folder }
}

async function takePart(demo: Demo): Promise<Page> {
  const member = await open(demo.home, phone)
  await member.getByRole('link', { name: /^Take part/ }).click()
  await member.getByRole('tab', { name: 'Agenda' }).waitFor()
  return member
}

/** A new association, from the organiser's link to printed cards. */
async function organiser(): Promise<void> {
  const folder = await dataFolder({ after: (end) => ends.push(end) })
  await folder.start()
  const page = await open((await folder.run(['organiser'])).stdout.trim(), office)
  const link = (name: string): Locator => page.getByRole('link', { name }).first()
  await button(page, 'Sign in').click()
  await page.getByLabel('Name of the association').fill('Riverside Rowing Club')
  await page.getByLabel('Your own name').fill('Kim Berg')
  await take('organiser-steps', page)
  await button(page, 'Next: members').click()

  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, 'Choose a file').click(),
  ])
  await chooser.setFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(memberList) })
  await button(page, /^Import \d+ members/).waitFor()
  await take('organiser-import', page)
  await button(page, /^Import \d+ members/).click()
  await link('Next: the meeting').click()

  await page.getByLabel('Title').fill('Annual general meeting')
  await page.getByLabel('Date and time').fill(nextSpring)
  await page.getByRole('searchbox').fill('Lindström')
  await page.getByRole('checkbox', { name: 'Åsa Lindström' }).check()
  await page.getByLabel('Place').fill('The boathouse')
  await button(page, 'Create the meeting').click()

  await link('Open the desk').click()
  await page.setViewportSize(laptop)
  await goOn(page, 'Check the rules')
  await button(page, 'Use these rules').waitFor()
  await take('chair-rules', page)
  await goOn(page, 'Use these rules', 'Write the agenda')
  await page
    .getByLabel('One item per line')
    .fill('Report of the board\nAnnual fee\nElection of the treasurer')
  await goOn(page, 'Add 3 items')
  await page.getByRole('table').waitFor()

  await link('Overview').click()
  await link('Invitations').click()
  const cards = await openTab(link('Print cards'))
  await take('organiser-card', cards, cards.locator('article').first())
  for (const one of browser.contexts()) await one.close()
}

/** The sample assembly, from the check-in to the check of its minutes. */
async function evening(): Promise<void> {
  const demo = await startSample()
  const desk = await open(demo.chair, laptop)
  const member = await takePart(demo)
  const screen = await openBelow(member, 'hall', laptop)
  const markYes = (page: Page): Promise<void> => page.getByRole('radio', { name: 'Yes', exact: true }).check()
  const voteYes = async (): Promise<void> => {
    for (const page of [member, desk]) {
      await markYes(page)
      await button(page, 'Vote Yes').click()
    }
  }
  const hear = async (words: string): Promise<void> => {
    await button(desk, /^Call/).first().click()
    await desk.getByText(words).first().waitFor()
  }

  await desk.getByText(/^12 of \d+ present \(2 by proxy\)/).waitFor()
  await goOn(
    desk,
    'Open the meeting',
    'Next: Report of the board',
    'Next: Approval of the accounts',
    'Put to the vote',
    'Start the vote',
  )
  await voteYes()
  await goOn(desk, 'Next: Annual fee')
  await desk.getByText('Eleni Papadopoulou').last().waitFor()
  await hear('The fee has been')
  await take('assembly-desk', desk)

  await hear('a third more')
  await button(desk, 'End the speech').waitFor({ state: 'hidden' })
  await goOn(desk, /^Next: amendment/, 'Vote on the amendment', 'Start the vote')
  await desk.getByText('10 of 12').first().waitFor()
  await markYes(member)
  await takeSideBySide('meeting', [desk, member])
  await take('assembly-member', member)
  await voteYes()
  await screen.getByText('Carried').first().waitFor()
  await take('assembly-screen', screen)
  await screen.close()

  await goOn(desk, /motion/, /^Confirm/, 'Start the vote')
  await voteYes()
  await goOn(desk, 'Next: Honorary membership', 'Put to the vote')
  await button(desk, 'Start the vote').waitFor()
  await take('chair-terms', desk)
  await goOn(desk, 'Start the vote')
  await markYes(member)
  await take('member-secret', member)
  await voteYes()

  await goOn(desk, 'Next: Election of the treasurer')
  await button(desk, 'Go on without electing').click()
  await desk.getByRole('dialog').getByRole('button', { name: 'Go on without electing' }).click()
  await desk.getByText('Two members for the regatta committee').first().waitFor()
  await goOn(desk, 'Close nominations', 'Start the vote')
  for (const name of [/^Haruto/, /^Grete/]) await member.getByRole('checkbox', { name }).check()
  await take('member-ranked', member)
  // The sample members take some seconds. Without their votes the count ends in a tie.
  await desk.getByText('10 of 12').first().waitFor()
  await goOn(desk, 'End and count')
  await button(desk.getByRole('dialog'), 'End and count').click()
  await goOn(desk, /^Record that/, 'Next: Any other business')

  await button(desk, 'More').click()
  await button(desk, 'Check-in at the door').click()
  await button(desk, 'No phone').first().waitFor()
  await take('chair-check-in', desk)
  await button(desk, 'Back to the meeting').click()
  await goOn(desk, 'Next: the end of the meeting', 'Finish the meeting')
  await member.getByText('Check code').first().waitFor()

  const minutes = await openBelow(member, 'minutes?form=short', { width: 1160, height: 900 })
  await take('assembly-minutes', minutes)
  await takePrinted('minutes-sheet', minutes)
  await minutes.getByRole('link', { name: 'Check these minutes' }).click()
  await minutes.setViewportSize(office)
  await minutes.getByText('These minutes are in order').first().waitFor()
  await take('member-check', minutes)
}

/** A vote without a meeting, from the organiser's form to a member's phone, and then the organiser's home. */
async function vote(): Promise<void> {
  const demo = await startSample()
  const page = await open(demo.organiser, office)
  const link = (name: string): Locator => page.getByRole('link', { name }).first()
  await button(page, 'Sign in').click()
  // An organiser who is a member is in charge of their own votes.
  await link('Settings').click()
  await page.getByLabel('Your own name').fill('Zoë van den Berg')
  await Promise.all([page.waitForResponse(/association$/), button(page, 'Save').first().click()])
  await link('Home').click()
  await link('Annual General Meeting').click()
  await pressInMore(link('Change'))
  await page.getByLabel('Date and time').fill(nextSpring)
  await button(page, 'Save').click()
  await link('Overview').waitFor()

  await link('New…').click()
  await link('A members’ vote').click()
  await page.getByLabel('What is proposed?').fill('Mend the boathouse roof this summer, for 8,000 euros')
  await page.getByRole('radio', { name: /^Ordinary/ }).check()
  await take('organiser-vote', page)
  await button(page, 'Preview the invitation').click()
  await button(page, 'Send by letter').click()
  await button(page, 'Go on to the letters').click()
  await page.waitForURL(/invitations$/)

  const member = await takePart(demo)
  await button(member, 'Submit a motion').click()
  await member.getByLabel('Title').fill('Start a course for beginners')
  await member.getByLabel('What should the meeting decide?').fill('That the club holds a course each May.')
  await button(member, 'Submit').click()
  await member.getByText('is submitted').waitFor()

  const [, id = ''] = new URL(page.url()).hash.split('/')
  const { stdout } = await runPlenum(['links', id, '-data', demo.folder])
  for (const [n, address] of (stdout.match(/http[^"]+/g) ?? []).slice(0, 5).entries()) {
    await member.goto(address)
    await member.getByRole('radio', { name: 'Yes', exact: true }).check()
    if (n === 0) await take('member-vote', member)
    await button(member, /^Review/).click()
    await button(member, 'Send my vote').click()
    await member.getByText('Your vote is stored').first().waitFor()
  }

  await link('Home').click()
  await button(page, 'Download a backup').click()
  await page.getByText('only on this server').waitFor({ state: 'detached' })
  await take('organiser-home', page)
}

/** Takes what is in sight, or one part of it. It uses DevTools, because Playwright cannot write WebP. */
async function take(name: string, page: Page, part?: Locator): Promise<void> {
  await page.bringToFront()
  await page.mouse.move(0, 0)
  const devtools = await page.context().newCDPSession(page)
  const box = (await part?.boundingBox()) ?? { x: 0, y: 0, ...(page.viewportSize() ?? laptop) }
  const shot = { format: 'webp', quality: 65, clip: { ...box, scale: 1.5 } } as const
  const { data } = await devtools.send('Page.captureScreenshot', shot)
  await writeFile(`${images}${name}.webp`, Buffer.from(data, 'base64'))
}

/** Takes the first page as it is printed. */
async function takePrinted(name: string, page: Page): Promise<void> {
  const input = await page.pdf({ format: 'A4' })
  const png = execFileSync('pdftoppm', ['-png', '-singlefile', '-r', '144'], { input, maxBuffer: 2 ** 24 })
  const sheet = await open('about:blank', sheetOfPaper)
  await sheet.setContent(`<body style="margin: 0"><img src="data:image/png;base64,${png.toString('base64')}"
    style="display: block; width: 100vw; height: 100vh; outline: 2px solid #888; outline-offset: -2px">`)
  await take(name, sheet)
  await sheet.close()
}

/** For the README, in light and in dark. */
async function takeSideBySide(name: string, pages: readonly Page[]): Promise<void> {
  const sheet = await open('about:blank', {
    width: laptop.width + Math.round((phone.width * laptop.height) / phone.height) + 72,
    height: laptop.height + 48,
  })
  for (const colorScheme of ['light', 'dark'] as const) {
    let shots = ''
    for (const page of pages) {
      await page.mouse.move(0, 0)
      await page.emulateMedia({ colorScheme })
      shots += `<img src="data:image/png;base64,${(await page.screenshot()).toString('base64')}">`
    }
    await sheet.setContent(`<style>
      body { margin: 24px; display: flex; gap: 24px; background: ${colorScheme === 'light' ? '#fff' : '#0d1117'} }
      img { height: ${laptop.height}px; border-radius: 8px; outline: 2px solid #888 }
      img + img { border-radius: 20px; outline-width: 5px }
    </style>${shots}`)
    await take(`${name}-${colorScheme}`, sheet)
  }
  for (const page of pages) await page.emulateMedia({ colorScheme: 'light' })
  await sheet.close()
}
