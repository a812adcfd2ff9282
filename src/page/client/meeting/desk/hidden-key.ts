// Keeps the key out of the address bar, and out of the addresses that a browser shows for links.

import { replaceGuardedAddress } from '../../kit/back.ts'
import { isInSessionStorage, keepInTab, keptInTab } from '../../kit/tab.ts'
import { hallAddress, isKeyHidden, pagePath } from '../../live/addresses.ts'

const keyStart = pagePath.lastIndexOf('/') + 1
const key = pagePath.slice(keyStart)
const deskPath = `${pagePath.slice(0, keyStart)}desk`
const screenPath = `${pagePath.slice(0, keyStart)}hall`

/** A masked link has this in place of `pagePath`. Opened in another tab, it asks for the user's link. */
const mask = `${deskPath}#`

/** If the browser stores nothing, the key must stay in the address. */
function hideInAddress(): void {
  keepInTab(deskPath, pagePath)
  if (keptInTab(deskPath) !== pagePath || isKeyHidden()) return
  // The history entry has it too, since the same tab may open somebody else's desk and come back.
  replaceGuardedAddress(deskPath + location.search + location.hash, { [deskPath]: pagePath })
}

function maskLinks(): void {
  for (const link of document.querySelectorAll(`a[href^="${pagePath}"]`))
    link.setAttribute('href', link.getAttribute('href')?.replace(pagePath, mask) ?? '')
}

/** A tab that this one opens gets a copy of its session storage, where the big screen looks for its key. */
function openScreen(): boolean {
  const name = `key of ${screenPath}`
  keepInTab(name, key)
  if (!isInSessionStorage(name)) return false
  const tab = open(screenPath)
  if (tab) tab.opener = null
  return true
}

async function follow(
  link: HTMLAnchorElement,
  event: MouseEvent,
  mayShowKey: () => Promise<boolean>,
): Promise<void> {
  const address = link.getAttribute('href')?.replace(mask, pagePath) ?? ''
  if (address === hallAddress && openScreen()) return
  const unmasked = Object.assign(link.cloneNode() as HTMLAnchorElement, { href: address })
  if (event.button === 1 || event.ctrlKey || event.metaKey || event.shiftKey) unmasked.target = '_blank'
  // A download opens no address.
  if (link.hasAttribute('download') || (await mayShowKey())) unmasked.click()
}

/**
 * Hides the key, in every link that the page has or gets, so that no view has to remember it. `mayShowKey` is asked before
 * an address with the key is opened. Returns a function that stops watching.
 */
export function hideKey(mayShowKey: () => Promise<boolean>): () => void {
  hideInAddress()
  maskLinks()
  const observer = new MutationObserver(maskLinks)
  observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['href'] })
  const pressed = (event: MouseEvent): void => {
    const link = (event.target as Element).closest<HTMLAnchorElement>(`a[href^="${mask}"]`)
    // The third button opens the browser's menu.
    if (!link || event.button > 1) return
    event.preventDefault()
    void follow(link, event, mayShowKey)
  }
  const listening = new AbortController()
  // An earlier entry of the history may still have the key.
  addEventListener('popstate', hideInAddress, { signal: listening.signal })
  for (const type of ['click', 'auxclick'] as const)
    document.addEventListener(type, pressed, { signal: listening.signal })
  return () => {
    observer.disconnect()
    listening.abort()
  }
}
