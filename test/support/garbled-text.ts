import assert from 'node:assert/strict'
import type { BrowserContext } from 'playwright-core'

const marker = 'garbled text: '

/** Runs in each page before the page's own script. It reads each text once, when that enters the page or changes. */
const watch = `{
  const garbled = /\\[object Object\\]|undefined|\\bNaN\\b/
  function read(node) {
    if (node.nodeType === Node.TEXT_NODE) {
      if (garbled.test(node.data) && !node.parentElement?.matches('script, style'))
        console.debug(${JSON.stringify(marker)} + (node.parentElement?.outerHTML ?? node.data).slice(0, 500))
    } else node.childNodes.forEach(read)
  }
  new MutationObserver((changes) => {
    for (const { type, target, addedNodes } of changes) type === 'childList' ? addedNodes.forEach(read) : read(target)
  }).observe(document, { subtree: true, childList: true, characterData: true })
}`

/** Calls `found` with the element whenever a page of this profile has "[object Object]", "undefined" or "NaN" in its text. */
export function findGarbledText(context: BrowserContext, found: (html: string) => void): void {
  // The profile may be closed before it has taken the script.
  context.addInitScript(watch).catch(() => undefined)
  context.on('console', (message) => {
    if (message.text().startsWith(marker)) found(message.text().slice(marker.length))
  })
}

/** It throws outside the listener, where an error would end Playwright's connection. */
export const failOnGarbledText = (context: BrowserContext): void =>
  findGarbledText(context, (html) => setImmediate(() => assert.fail(`a page has garbled text: ${html}`)))
