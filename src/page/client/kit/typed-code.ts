// The next code that is typed replaces the cookie of the last. A page that is still open has the key in memory, and has to go.
import { onWake } from './heartbeat.ts'
import { askAboutCookie } from './key-cookie.ts'
import { serverPrefix } from './prefix.ts'
import { openVault } from './vault.ts'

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
      location.replace(`${serverPrefix() ?? ''}/join`)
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
