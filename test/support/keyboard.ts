import assert from 'node:assert/strict'
import type { Locator, Page } from 'playwright-core'
import { announced } from './announcements.ts'

type Role = Parameters<Page['getByRole']>[0]

/** No page has more tab stops than this. */
const maxPresses = 80

const hasFocus = async (target: Locator): Promise<boolean> =>
  (await target.and(target.page().locator(':focus')).count()) > 0

/** A member without a pointer or a screen: they find things by role and name, and only keys move their focus. */
export class KeyboardUser {
  readonly #page: Page

  constructor(page: Page) {
    this.#page = page
  }

  /** Waits until the accessibility tree has this text in an element of this role. */
  async finds(role: Role, text: string | RegExp): Promise<void> {
    await this.#page.getByRole(role).filter({ hasText: text }).first().waitFor()
  }

  /**
   * Waits until a live region has announced this text, which a screen reader reads without moving the focus.
   */
  async isTold(text: string | RegExp): Promise<void> {
    await announced(this.#page, text)
  }

  /** Like `isTold`, but for an alert, which interrupts the screen reader. */
  async isAlerted(text: string): Promise<void> {
    await announced(this.#page, text, 'assertive')
  }

  /** Tabs to a control and activates it. */
  async use(role: 'button' | 'checkbox' | 'link', name: string | RegExp): Promise<void> {
    const target = this.#page.getByRole(role, { name, disabled: false })
    await this.#reach(target, 'Tab')
    await this.#page.keyboard.press(role === 'checkbox' ? 'Space' : 'Enter')
  }

  /** A radio group is one tab stop, and the arrow keys move within it. */
  async choose(name: string): Promise<void> {
    const target = this.#page.getByRole('radio', { name: new RegExp(`^${name}`), disabled: false })
    await target.waitFor()
    await this.#reach(this.#page.getByRole('radio'), 'Tab')
    await this.#reach(target, 'ArrowDown')
    await this.#page.keyboard.press('Space')
  }

  async write(name: string, text: string): Promise<void> {
    await this.#reach(this.#page.getByRole('textbox', { name }), 'Tab')
    await this.#page.keyboard.type(`${text}\n`)
  }

  async #reach(target: Locator, key: string): Promise<void> {
    await target.first().waitFor()
    for (let presses = 0; !(await hasFocus(target)); presses++) {
      assert.ok(presses < maxPresses, `${key} does not lead to ${String(target)}`)
      await this.#page.keyboard.press(key)
    }
  }
}
