import { mkdir, rm, writeFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-core'
import { launchChromium } from '../test/support/browser.ts'
import { type Demo, newDemoFolder, startDemo } from '../test/support/demo.ts'
import { goOn, mainButton } from '../test/support/desk-page.ts'
import { button } from '../test/support/in-sight.ts'
import { scaledTimeout } from '../test/support/timeouts.ts'

// Makes the pictures of the README and the docs, by chairing the demo's assembly. It needs Chromium, and the bundle that
// `npm run build` makes.

type Size = { width: number; height: number }
type Scheme = 'light' | 'dark'

const images = fileURLToPath(new URL('../docs/images/', import.meta.url))
const laptop = { width: 1280, height: 720 }
const phone = { width: 360, height: 720 }

const folder = await newDemoFolder()
const demo = await startDemo(folder)
const browser = await launchChromium()
try {
  await mkdir(images, { recursive: true })
  await takeAll(demo)
} finally {
  await browser.close()
  await demo.stop()
  await rm(folder, { recursive: true, force: true })
}

async function open(address: string, viewport: Size): Promise<Page> {
  const page = await browser.newPage({
    locale: 'en-GB',
    viewport,
    deviceScaleFactor: 1.5,
    reducedMotion: 'reduce',
  })
  page.setDefaultTimeout(scaledTimeout(60_000))
  await page.goto(address)
  return page
}

async function takeAll({ chair, organiser, home }: Demo): Promise<void> {
  const desk = await open(chair, laptop)
  const member = await open(home, phone)
  await member.getByRole('link', { name: /^Take part/ }).click()
  await member.getByRole('tab', { name: 'Agenda' }).waitFor()
  const screen = await open(`${member.url()}/hall`, laptop)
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

  await goOn(desk, 'Set up the big screen', 'Done', 'Next: the opening')
  await desk.getByText('10 here, 2 represented').waitFor()
  await goOn(desk, 'Open the meeting', /^Next: 1/, /^Next: 2/, 'Put to the vote', 'Start the vote')
  await voteYes()
  await goOn(desk, /^Next: 3/)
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

  await goOn(desk, /motion/, /^Confirm/, 'Start the vote')
  await voteYes()
  await mainButton(desk, /^Next: 4/).waitFor()
  const minutes = await open(`${member.url()}/minutes`, { width: 1160, height: 900 })
  await take('assembly-minutes', minutes)

  const organise = await open(organiser, { width: 1160, height: 720 })
  await organise.locator('button.main').click()
  await organise.locator('.top .tools').waitFor()
  await organise.goto(new URL('/organise#members', home).href)
  await organise.getByText('Eleni Papadopoulou').waitFor()
  await take('organiser-members', organise)
}

/** It uses DevTools, because Playwright cannot write WebP. */
async function save(page: Page, name: string, scheme: Scheme): Promise<void> {
  const devtools = await page.context().newCDPSession(page)
  const clip = { x: 0, y: 0, ...(page.viewportSize() ?? laptop), scale: 1.5 }
  const { data } = await devtools.send('Page.captureScreenshot', { format: 'webp', quality: 80, clip })
  await writeFile(`${images}${name}-${scheme}.webp`, Buffer.from(data, 'base64'))
}

async function take(name: string, page: Page): Promise<void> {
  await page.mouse.move(0, 0)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await save(page, name, colorScheme)
  }
}

async function takeSideBySide(name: string, pages: readonly Page[]): Promise<void> {
  const sheet = await open('about:blank', {
    width: laptop.width + phone.width + 72,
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
    await save(sheet, name, colorScheme)
  }
  await sheet.close()
}
