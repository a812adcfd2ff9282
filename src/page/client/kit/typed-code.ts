// The next code that is typed replaces the cookie of the last. A page that is still open has the key in memory, and has to go.
import { onWake } from './heartbeat.ts'
import { askAboutCookie } from './key-cookie.ts'
import { withKey } from './key.ts'
import { serverPrefix } from './prefix.ts'
import { keepInTab, keptInTab } from './tab.ts'
import { openVault } from './vault.ts'

/** The browser and one of its tabs hold the id of the last typing under this name. */
const claim = 'plenum:typing'

const askForCode = (): void => location.replace(`${serverPrefix() ?? ''}/join`)

/** A typed code serves the first tab that opens its meeting or vote. Any other tab ends the code's cookie, and never starts. */
export async function keepToFirstTab(typing: string): Promise<void> {
  const tabs = openVault('tabs')
  if (tabs.read(claim, '') !== typing) {
    tabs.write(claim, typing)
    keepInTab(claim, typing)
  } else if (keptInTab(claim) !== typing) {
    await askAboutCookie(withKey(location.pathname), 'end')
    await new Promise<never>(askForCode)
  }
}

/**
 * For a page that has its key only from a code. Once that cookie is gone it calls `close`, which hides the member's page,
 * and then asks for a code. That address does not name the member, whose secret ballot may just have been sent.
 */
export function leaveWithCode(close: () => Promise<void> | void): void {
  let isLooking = false
  async function look(): Promise<void> {
    if (isLooking) return
    isLooking = true
    if ((await askAboutCookie(location.pathname, 'read')) === null) {
      await close()
      askForCode()
    }
    isLooking = false
  }
  onWake(() => void look())
  // Other tabs hear of this one, and so go before anybody sees them.
  const tabs = openVault('tabs')
  tabs.watch('code', () => void look())
  tabs.write('code', true)
  tabs.write('code', null)
}
