import assert from 'node:assert/strict'
import type { Locator, Page } from 'playwright-core'

// Playwright scrolls to a control before it presses it. A person does not know that there is something to scroll to.

export const smallPhone = { width: 360, height: 660 }
export const laptop = { width: 1280, height: 720 }

/** A button that can be pressed, or with `disabled` one that cannot. */
export const button = (within: Page | Locator, name: string | RegExp, { disabled = false } = {}): Locator =>
  within.getByRole('button', { name, exact: true, disabled })

/** Runs in the page, and returns the middle of a control if all of it can be seen, or else the reason why not. */
const lookAt = `(control) => {
  const shown = control.closest('label') ?? control
  const box = shown.getBoundingClientRect()
  if (document.scrollingElement.scrollWidth > innerWidth) return 'the page is wider than the window'
  if (Math.min(box.width, box.height) < 16) return 'it is too small'
  // The middle of each edge and the centre: corners may be round.
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  const points = [[x, y], [x, box.top + 2], [x, box.bottom - 2], [box.left + 2, y], [box.right - 2, y]]
  for (const point of points) {
    const top = document.elementFromPoint(...point)
    if (!top) return 'it reaches out of the window'
    if (!shown.contains(top)) return 'it is cut off, or lies under ' + top.cloneNode().outerHTML
  }
  return { x, y }
}`

async function look(control: Locator): Promise<string | { x: number; y: number }> {
  await control.waitFor()
  const inPage = await control
    .page()
    .evaluateHandle<(control: unknown) => string | { x: number; y: number }>(`[${lookAt}][0]`)
  return await control.evaluate((element, looking) => looking(element), inPage)
}

export const isInSight = async (control: Locator): Promise<boolean> =>
  typeof (await look(control)) !== 'string'

/** Fails unless all of these can be seen at once, each of them whole. */
export async function assertInSight(...controls: Locator[]): Promise<void> {
  for (const control of controls) {
    const seen = await look(control)
    if (typeof seen === 'string') assert.fail(`${String(control)}: ${seen}`)
  }
}

/** Presses a control where it is, without scrolling. Fails if a person could not see it. */
export async function press(control: Locator): Promise<void> {
  const seen = await look(control)
  if (typeof seen === 'string') assert.fail(`${String(control)}: ${seen}`)
  await control.page().mouse.click(seen.x, seen.y)
}
