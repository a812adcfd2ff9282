import assert from 'node:assert/strict'
import type { Locator, Page } from 'playwright-core'
import { assertAccessible, picture } from './browser.ts'
import { assertInSight, laptop, press, settled, smallPhone } from './in-sight.ts'
import { assertCalm } from './calm.ts'

export const radio = (page: Page | Locator, name: string): Locator =>
  page.getByRole('radio', { name, exact: true })

/** Presses a field where it is, and types in place of what it has. */
export async function typeIn(field: Locator, text: string): Promise<void> {
  await press(field)
  await field.fill(text)
}

/** A scroll is a step of its own. */
export async function scrollAndPress(control: Locator): Promise<void> {
  await settled(control)
  await control.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await press(control)
}

/** Chooses from a list by the words of its option. */
export async function chooseIn(within: Page | Locator, list: string | RegExp, label: string): Promise<void> {
  const control = within.getByRole('combobox', { name: list, exact: true }).first()
  await settled(control)
  await control.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await assertInSight(control)
  await control.selectOption({ label })
}

/** Presses an item in the preview of an agenda, which shows its fields. */
export const chooseRow = (page: Page, title: string): Promise<void> =>
  scrollAndPress(page.locator('.list-line', { hasText: title }))

/** In the form of the rules, opens "More rules" and starts from one of its presets. */
export async function startFromPreset(page: Page, preset: string): Promise<void> {
  await scrollAndPress(page.getByText(/^More rules/))
  await chooseIn(page, /^The usual rules of a country/, preset)
}

/** Opens "More" on an organiser's page, and presses one of its acts. */
export async function pressInMore(act: Locator): Promise<void> {
  await scrollAndPress(act.page().locator('.page-head > button'))
  await scrollAndPress(act)
}

/** Checks a view on a phone and on a laptop, and takes its pictures. */
export async function lookAt(page: Page, name: string): Promise<void> {
  await page.setViewportSize(smallPhone)
  await picture(page, `${name}-phone`)
  assert.equal(await page.evaluate('document.scrollingElement.scrollWidth'), smallPhone.width, name)
  await assertCalm(page, name)
  await page.setViewportSize(laptop)
  await picture(page, name)
  await assertCalm(page, name)
  await assertAccessible(page, name)
}

/** Answers "Which words are voted on?" by ticking these lines too. */
export async function tickWords(page: Page, ...lines: string[]): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Which words are voted on?' })
  for (const name of lines) await scrollAndPress(dialog.getByRole('checkbox', { name }))
  await scrollAndPress(dialog.getByRole('button', { name: 'Use the ticked words', disabled: false }))
}

/** Copies a web page by the keyboard, over the text of the field that has the focus. */
export async function pasteWebPage(page: Page, html: string): Promise<void> {
  const source = await (page.context().browser() ?? assert.fail()).newPage()
  await source.setContent(html)
  for (const key of ['a', 'c']) await source.keyboard.press(`Control+${key}`)
  await source.close()
  for (const key of ['a', 'v']) await page.keyboard.press(`Control+${key}`)
}
