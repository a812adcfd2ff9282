import type { Locator, Page } from 'playwright-core'
import { picture } from './browser.ts'
import { assertInSight, laptop, press, settled, smallPhone } from './in-sight.ts'
import { assertCalm } from './calm.ts'

/** The part of a vote's page that has this question. */
export const questionOn = (page: Page, question: string | RegExp): Locator =>
  page.locator('section', { has: page.getByRole('heading', { name: question }) })

/** Scrolls down to a control among the questions, as their reader does, and presses it. */
export async function reach(control: Locator): Promise<void> {
  await settled(control)
  await control.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await press(control)
}

/** Fails unless these are in sight at the top of the page, on a laptop and on a small phone. */
export async function assertAtTop(page: Page, name: string, ...controls: Locator[]): Promise<void> {
  for (const [size, viewport] of Object.entries({ laptop, phone: smallPhone })) {
    await page.setViewportSize(viewport)
    for (const control of controls) await control.waitFor()
    await page.evaluate('scrollTo(0, 0)')
    await picture(page, `vote-${name}-${size}`)
    await assertInSight(...controls)
    await assertCalm(page, name)
  }
  await picture(page, `vote-${name}-whole`, true)
}

/** The member comes back to the page, which then asks the server what is new. */
export const lookAgain = (page: Page): Promise<unknown> => page.evaluate(`dispatchEvent(new Event('focus'))`)
