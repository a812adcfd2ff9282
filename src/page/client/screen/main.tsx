import { render } from 'preact'
import { socketAddress } from '../kit/prefix.ts'
import { loadOwnKey, withKey } from '../kit/key.ts'
import { readersTag } from '../kit/language.ts'
import { ToolsContext } from '../live/hooks.ts'
import { MeetingClient } from '../live/client.ts'
import { keepInTab, keptInTab, replaceAddress } from '../kit/tab.ts'
import { openVault } from '../kit/vault.ts'
import { stayAwake } from '../kit/wake-lock.ts'
import { t as ofMeeting } from '../live/texts.ts'
import { Screen } from './screen.tsx'
import { t } from './texts.ts'

/**
 * Returns the websocket's address. The key is removed from the address bar, which everybody in the hall can read, and
 * stored for reloads.
 */
function takeAddress(): string {
  const [, meeting = '', key] =
    /^(.*\/meeting\/\d+)(?:\/([\w-]+))?\/hall\/*$/.exec(withKey(location.pathname)) ?? []
  const shown = `${meeting}/hall`
  const stored = `key of ${shown}`
  if (key !== undefined) {
    keepInTab(stored, key)
    // If the browser stores nothing, the key must stay in the address.
    if (keptInTab(stored) === key) replaceAddress(shown)
  }
  // The server will refuse this placeholder key.
  const known = key ?? keptInTab(stored) ?? '-'.repeat(54)
  return socketAddress(`${meeting}/${known}/hall`)
}

await loadOwnKey()
const tag = readersTag()
const address = takeAddress()
const vault = openVault(address)
const client = new MeetingClient(address, vault, () => '')
document.documentElement.lang = t.language
const showTitle = (): void => {
  document.title = `${client.state.meeting?.name ?? ofMeeting('meeting')} – ${t('screen')}`
}
client.watch(showTitle)
const page = document.getElementById('page')
if (page)
  render(
    <ToolsContext.Provider value={{ language: tag, client, vault }}>
      <Screen />
    </ToolsContext.Provider>,
    page,
  )
showTitle()
client.start()
stayAwake()
