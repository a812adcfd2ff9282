import assert from 'node:assert/strict'
import { setTimeout as wait } from 'node:timers/promises'
import type { Locator, Page } from 'playwright-core'

// Playwright scrolls to a control before it presses it. A person does not know that there is something to scroll to.

export const smallPhone = { width: 360, height: 660 }
export const uprightTablet = { width: 820, height: 1180 }
export const laptop = { width: 1280, height: 720 }

/** A button that can be pressed, or with `disabled` one that cannot. */
export const button = (within: Page | Locator, name: string | RegExp, { disabled = false } = {}): Locator =>
  within.getByRole('button', { name, exact: true, disabled })

/** Runs in the page, and returns the middle of a control if all of it can be seen, or else the reason why not. */
const lookAt = `(control) => {
  const shown = control.closest('label') ?? control
  // A tall font has empty room above and below its letters, which reaches out of a tight line. That room need not be seen.
  const linesOf = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    const { display, lineHeight } = getComputedStyle(element)
    const isText = display === 'inline' && element.textContent !== ''
    const room = (isText && Math.max(0, element.getClientRects()[0]?.height - parseFloat(lineHeight))) || 0
    return new DOMRect(x, y + room / 2, width, height - room)
  }
  // Nor does it hide a text beside it. It would take a press from a control.
  const isEmptyRoom = (element, y) => {
    if (shown.contains(element) || shown.closest('a, button, input, label, select, summary, textarea')) return false
    const { top, bottom } = linesOf(element)
    const beyond = Math.max(top - y, y - bottom)
    return beyond > 0 && beyond < 0.2 * parseFloat(getComputedStyle(element).fontSize)
  }
  const box = linesOf(shown)
  if (document.scrollingElement.scrollWidth > innerWidth) return 'the page is wider than the window'
  if (Math.min(box.width, box.height) < 16) return 'it is too small'
  // A text that wraps does not fill its box. A point that misses the text moves to the nearest line.
  const lines = [...shown.getClientRects()].filter(({ width }) => width > 4)
  const ontoText = ([x, y]) => {
    if (lines.length < 2) return [x, y]
    const between = (least, value, most) => Math.min(Math.max(least + 2, value), most - 2)
    const byNearness = ([x1, y1], [x2, y2]) => Math.abs(y1 - y) - Math.abs(y2 - y) || Math.abs(x1 - x) - Math.abs(x2 - x)
    const onLines = lines.map(({ left, right, top, bottom }) => [between(left, x, right), between(top, y, bottom)])
    return onLines.sort(byNearness)[0]
  }
  // The centre and the middle of each edge: corners may be round.
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  const points = [[x, y], [x, box.top + 2], [x, box.bottom - 2], [box.left + 2, y], [box.right - 2, y]].map(ontoText)
  for (const point of points) {
    // The list alone leaves out an element of which only overflowing text is there.
    const stack = [document.elementFromPoint(...point), ...document.elementsFromPoint(...point)]
    const top = stack.find((one) => one && !isEmptyRoom(one, point[1]))
    if (!top) return 'it reaches out of the window'
    if (!shown.contains(top)) return 'it is cut off, or lies under ' + top.cloneNode().outerHTML
  }
  return { x: points[0][0], y: points[0][1] }
}`

/** Runs in the page, and waits for its next frame. An observer also works where a test has replaced the page's timers. */
const isBusyAtNextFrame = `new Promise((resolve) => {
  const observer = new IntersectionObserver(() => {
    observer.disconnect()
    // What is behind a dialog cannot move it, and may be waiting for its answer.
    resolve((document.querySelector('dialog:modal') ?? document).querySelector('[aria-busy=true]') !== null)
  })
  observer.observe(document.documentElement)
})`

/** Waits until a control is there, and the page has followed the last input and loads nothing that could move it. */
export async function settled(control: Locator): Promise<void> {
  await control.waitFor()
  const page = control.page()
  while (await page.evaluate(isBusyAtNextFrame))
    await page.locator('[aria-busy=true]').first().waitFor({ state: 'detached' })
}

async function look(control: Locator, script = lookAt): Promise<string | { x: number; y: number }> {
  await settled(control)
  const inPage = await control
    .page()
    .evaluateHandle<(control: unknown) => string | { x: number; y: number }>(`[${script}][0]`)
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

/**
 * Like `lookAt`, and watches the next press. The page's `endPress()` then says what was hit in place of the control, or
 * gives null.
 */
const aimAt = `(control) => {
  const shown = control.closest('label') ?? control
  const types = ['pointerdown', 'pointerup']
  let hit = null
  const see = (event) => {
    if (!event.composedPath().includes(shown)) hit ??= event.target.cloneNode().outerHTML
  }
  for (const type of types) addEventListener(type, see, true)
  window.endPress = () => {
    for (const type of types) removeEventListener(type, see, true)
    return hit
  }
  return (${lookAt})(control)
}`

/** Presses a control once, where it is, without scrolling. Fails if a person could not see it, or would have missed it. */
export async function press(control: Locator): Promise<void> {
  const seen = await look(control, aimAt)
  if (typeof seen === 'string') assert.fail(`${String(control)}: ${seen}`)
  const page = control.page()
  await page.mouse.click(seen.x, seen.y)
  // A page that is being left cannot answer.
  const hit = await Promise.race([
    page.evaluate<string | null>('endPress()').catch(() => null),
    wait(5000, null, { ref: false }),
  ])
  if (hit !== null)
    assert.fail(`${String(control)}: it moved or was covered under the press, which hit ${hit}`)
}
