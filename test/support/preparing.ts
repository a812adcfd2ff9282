import assert from 'node:assert/strict'
import type { Locator, Page } from 'playwright-core'
import { assertAccessible, picture } from './browser.ts'
import { laptop, press, settled, smallPhone } from './in-sight.ts'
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
