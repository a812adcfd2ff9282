import assert from 'node:assert/strict'
import type { Locator, Page } from 'playwright-core'
import type { Association } from './association.ts'
import { picture } from './browser.ts'
import { button, laptop, press, settled, smallPhone } from './in-sight.ts'
import { LongVote } from './long-vote.ts'
import { lookAt, pressInMore, scrollAndPress } from './preparing.ts'
import { until } from './until.ts'
import { verifyBoth } from './verifiers.ts'

export const link = (page: Page | Locator, name: string): Locator =>
  page.getByRole('link', { name, exact: true })

export const field = (page: Page | Locator, label: string): Locator => page.getByLabel(label, { exact: true })

export async function write(control: Locator, text: string): Promise<void> {
  await scrollAndPress(control)
  await control.fill(text)
}

/** Opens a list and picks an entry, which are two clicks. */
export async function pick(list: Locator, label: string): Promise<void> {
  await list.evaluate((element) => {
    element.scrollIntoView({ block: 'center' })
    element.ownerDocument.defaultView.clicks += 2
  })
  await list.selectOption({ label })
}

/** Returns a function that says how often the mouse was pressed since. */
export async function countClicks(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(`window.clicks = 0; addEventListener('mousedown', () => clicks++)`)
  return () => page.evaluate<number>('clicks')
}

/** Ticks members in one of the form's lists, and searches for those whom it does not show. */
export async function tick(page: Page, list: string, ...names: string[]): Promise<void> {
  const group = page.getByRole('group', { name: list })
  for (const name of names) {
    await settled(group)
    if ((await group.getByLabel(name).count()) === 0) await write(group.getByRole('searchbox'), name)
    await scrollAndPress(group.getByLabel(name))
  }
}

/** Answers the question before mails go, and waits until the page says that they are out. The links of these tests lead to this computer. */
export async function confirmMails(page: Page, yes = 'Send now'): Promise<void> {
  await press(page.getByRole('dialog').getByRole('checkbox'))
  await press(button(page.getByRole('dialog'), yes))
  await settled(page.getByRole('main'))
  await button(page, /^(Stop sending|Versand stoppen)$/).waitFor({ state: 'detached' })
}

/** Sends a draft from its preview. The links of these tests lead to this computer, which takes a tick. */
export async function sendDraft(page: Page, label: string): Promise<void> {
  await scrollAndPress(page.locator('.caution [type=checkbox]'))
  await scrollAndPress(button(page, label))
  await page.locator('.caution [type=checkbox]').waitFor({ state: 'detached' })
  await settled(page.getByRole('main'))
  await button(page, /^(Stop sending|Versand stoppen)$/).waitFor({ state: 'detached' })
}

/** Presses "Change" at these sentences of a vote's form. */
export async function unfold(
  within: Page | Locator,
  ...terms: ('question' | 'voters' | 'terms' | 'chairs' | 'nominations' | 'offices')[]
): Promise<void> {
  for (const term of terms) await scrollAndPress(within.locator(`[data-term=${term}] > summary > u`))
}

/** Checks a view at both sizes, and takes pictures of its top and of all of it. */
export async function see(page: Page, name: string): Promise<void> {
  const before = page.viewportSize()
  await page.evaluate('scrollTo(0, 0)')
  await lookAt(page, `organise-vote-${name}`)
  for (const size of process.env['PLENUM_PICTURES'] ? [laptop, smallPhone] : []) {
    await page.setViewportSize(size)
    await picture(page, `organise-vote-${name}-whole-${size.width}`, true)
  }
  await page.setViewportSize(before)
}

/** The vote whose overview the page shows. */
export async function voteOn(club: Association, page: Page): Promise<LongVote> {
  await page.waitForURL(/#vote\/\d+$/)
  const id = Number(page.url().split('/').at(-1))
  return new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
}

/** The page asks the server at once, as when its tab is shown again. */
export const refresh = (page: Page) => page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`)

export async function openTab(control): Promise<Page> {
  const [tab] = await Promise.all([control.page().context().waitForEvent('page'), scrollAndPress(control)])
  return tab
}

/** Presses a link to another page, which has to open in the same tab. */
export async function followLink(control): Promise<Page> {
  const page = control.page()
  await Promise.all([page.waitForEvent('load'), scrollAndPress(control)])
  return page
}

export const addressOf = (name) => `${name.split(' ')[0].toLowerCase()}@example.org`

/** Waits for a member's mail. */
export async function mailTo(smtp, name: string, subject: RegExp) {
  const find = () =>
    smtp.received.find((mail) => mail.to[0] === addressOf(name) && subject.test(mail.subject))
  await until(`${name} has the mail ${subject}`, () => find() !== undefined, 30_000)
  return find()
}

/** Opens the minutes from the overview, and has both verifiers check their file. */
export async function assertMinutes(page: Page, label: string, ...texts: (string | RegExp)[]): Promise<void> {
  const minutes = await followLink(link(page, label))
  await openFullVersion(minutes)
  for (const text of texts) await minutes.getByText(text).first().waitFor()
  const file = await (await minutes.request.get(`${minutes.url()}.json`)).json()
  assert.equal((await verifyBoth(file)).status, 0)
  await followLink(minutes.getByRole('banner').getByRole('link'))
}

/** Goes from the short minutes, to which every page leads, to their full version. */
export async function openFullVersion(minutes: Page): Promise<void> {
  await minutes.waitForURL(/\/minutes\?form=short$/)
  await scrollAndPress(minutes.locator('.minutes-bar summary'))
  await scrollAndPress(minutes.locator('.minutes-bar a[href="minutes"]'))
  await minutes.waitForURL(/\/minutes$/)
}

/** Presses one of a vote's corrections. */
export async function pressCorrection(act: Locator): Promise<void> {
  await pressInMore(link(act.page(), 'Correct a mistake'))
  await scrollAndPress(act)
}

/** Calls a vote off from its overview, and goes on to the form of its copy. */
export async function callOffAndCopy(page: Page, reason: string): Promise<void> {
  const dialog = page.getByRole('dialog')
  await pressInMore(button(page, 'Call the vote off'))
  await write(dialog.getByRole('textbox'), reason)
  await press(button(dialog, 'Call the vote off'))
  await scrollAndPress(button(page, 'Copy to a new vote'))
  await press(button(dialog, 'Copy to a new vote'))
}
