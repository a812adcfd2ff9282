import { socketAddress } from '../kit/prefix.ts'
import { preload } from '../kit/files.ts'
import { loadOwnKey, withKey } from '../kit/key.ts'
import { replaceAddress } from '../kit/tab.ts'
import { localDay } from '../kit/talk/log.ts'
import { openVault } from '../kit/vault.ts'
import { pagePath } from '../live/addresses.ts'
import { MeetingClient } from '../live/client.ts'

// This runs before the page has its texts, so that the server answers while they load and a slow phone starts up.
// Nothing that is imported here may have words.

preload('page')
await loadOwnKey()

export const vault = openVault(withKey(pagePath))
export const client = new MeetingClient(socketAddress(withKey(pagePath)), vault, localDay)
client.onLongVote = () => location.replace(`${pagePath}/vote`)
client.hold()
client.start()

// An invitation adds this. It leads to an assembly, whose page need not wait for the server to say so.
if (location.hash === '#invited') {
  replaceAddress(location.pathname + location.search)
  // The page's own texts are needed first.
  queueMicrotask(() => preload('assembly'))
}
