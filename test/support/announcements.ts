import type { Page } from 'playwright-core'
import { until } from './until.ts'

// A page removes an announcement after a few seconds, and a test on a busy machine may check later than that.
// So, like a screen reader, we observe changes to the live regions and record their text.

/** This script runs in each page before the page's own. */
export const recordAnnouncements = `{
  window.announcements = { polite: [], assertive: [] }
  const live = '[aria-live=polite], [role=status], [role=alert]'
  new MutationObserver((changes) => {
    for (const { type, target, addedNodes } of changes) {
      const region = (type === 'childList' ? target : target.parentElement)?.closest?.(live)
      if (!region?.checkVisibility({ visibilityProperty: true }) || region.closest('[aria-hidden=true]')) continue
      const said = announcements[region.role === 'alert' ? 'assertive' : 'polite']
      for (const node of type === 'childList' ? addedNodes : [target]) said.push(node.textContent)
    }
  }).observe(document, { subtree: true, childList: true, characterData: true })
}`

/**
 * Waits until a live region has announced `text`, and discards earlier announcements, so that the same text
 * matches again only if it is announced again. On failure, rejects with everything that was announced
 * instead.
 */
export async function announced(
  page: Page,
  text: string | RegExp,
  manner: 'polite' | 'assertive' = 'polite',
): Promise<void> {
  const matches = (one: string): boolean => (typeof text === 'string' ? one.includes(text) : text.test(one))
  let said: string[] = []
  const isSaid = async (): Promise<boolean> => {
    said = await page.evaluate(`announcements.${manner}`)
    return said.some(matches)
  }
  await until(`${text} is announced`, isSaid, 30_000).catch((cause: unknown) => {
    throw new Error(`${text} is not among the announcements ${JSON.stringify(said)}`, { cause })
  })
  await page.evaluate(`announcements.${manner}.splice(0, ${said.findIndex(matches) + 1})`)
}
