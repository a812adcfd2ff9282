import type { Locator, Page } from 'playwright-core'
import { mainButton } from './desk-page.ts'
import { assertInSight, isInSight, laptop, press } from './in-sight.ts'
import { isAll } from './long-form.ts'

export const monitor = { width: 1920, height: 970 }

export type Effort = { task: string; clicks: number; scrolls: number }

/** Waits until the page has been painted twice. By then its effects have set the focus and followed a new size. */
async function painted(page: Page): Promise<void> {
  await page.evaluate(
    'new Promise((done) => requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(() => setTimeout(done)))))',
  )
}

/** A chair at a laptop, whose clicks and scrolls are counted. A field takes one click, and a list two. */
export class CountingChair {
  readonly efforts: Effort[] = []
  readonly #page: Page
  #effort: Effort = { task: '', clicks: 0, scrolls: 0 }

  constructor(page: Page) {
    this.#page = page
  }

  /** What follows counts towards this task. An effort that is given again goes on where it was left. */
  begins(task: string | Effort): Effort {
    this.#effort = typeof task === 'string' ? { task, clicks: 0, scrolls: 0 } : task
    if (typeof task === 'string') this.efforts.push(this.#effort)
    return this.#effort
  }

  async presses(...controls: Locator[]): Promise<void> {
    for (const control of controls) {
      await this.#finds(control)
      await press(control)
      this.#effort.clicks++
    }
  }

  /** Presses the main button for each of these in turn. */
  async goesOn(...names: (string | RegExp)[]): Promise<void> {
    await this.presses(...names.map((name) => mainButton(this.#page, name)))
  }

  /** Types into a field. One that has the focus takes no click. */
  async types(field: Locator, text: string): Promise<void> {
    await field.waitFor()
    await painted(field.page())
    if ((await field.and(this.#page.locator(':focus')).count()) > 0) await this.#finds(field)
    else await this.presses(field)
    await field.fill(text)
  }

  async chooses(list: Locator, option: string): Promise<void> {
    await this.#finds(list)
    await list.selectOption(option)
    this.#effort.clicks += 2
  }

  /** On a monitor every control must be in sight. On the laptop one that is not costs a scroll. */
  async #finds(control: Locator): Promise<void> {
    await control.waitFor()
    // Resizing is costly, and what a laptop shows, a monitor nearly always shows too.
    if (!isAll && control.page().viewportSize()?.width === laptop.width && (await isInSight(control))) return
    await control.page().setViewportSize(monitor)
    await assertInSight(control)
    await control.page().setViewportSize(laptop)
    await painted(control.page())
    if (await isInSight(control)) return
    this.#effort.scrolls++
    await control.evaluate((element) => element.scrollIntoView({ block: 'center' }))
    await assertInSight(control)
  }
}
