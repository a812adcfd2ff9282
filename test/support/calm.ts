import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'

/** Runs in the page. */
const findClutter = `(() => {
  const shown = (within, selector) => [...within.querySelectorAll(selector)].filter((one) => one.checkVisibility())
  const found = []
  const front = document.querySelector('dialog:modal') ?? document
  const mains = shown(front, 'button.main, a.main').map((one) => one.textContent)
  if (mains.length > 1 && /[/](organise|vote)$/.test(location.pathname)) found.push('main buttons: ' + mains.join(', '))
  for (const hint of shown(document, '.more-below')) {
    if (getComputedStyle(hint.parentElement).position !== 'sticky') continue
    const { top, bottom } = hint.getBoundingClientRect()
    const foot = hint.parentElement.getBoundingClientRect()
    if (top < foot.top - 1 || bottom > foot.bottom + 1) found.push('the hint to scroll lies over the page')
    for (const one of shown(hint.parentElement, 'a, button, p')) {
      const box = one.getBoundingClientRect()
      if (box.top < bottom - 1 && box.bottom > top + 1) found.push('the hint to scroll covers ' + one.textContent)
    }
  }
  return found
})()`

/** Fails if a page of organisers or voters has several main buttons, or if any page's "More below" covers something. */
export async function assertCalm(page: Page, name: string): Promise<void> {
  assert.deepEqual(await page.evaluate(findClutter), [], name)
}
