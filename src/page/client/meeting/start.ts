import { socketAddress } from '../kit/prefix.ts'
import { loadOwnKey, withKey } from '../kit/key.ts'
import { localDay } from '../kit/talk/log.ts'
import { keepToFirstTab } from '../kit/typed-code.ts'
import { openVault } from '../kit/vault.ts'
import { pagePath } from '../live/addresses.ts'
import { MeetingClient } from '../live/client.ts'

// This runs before the page has its texts, so that the server answers while they load and a slow phone starts up.
// Nothing that is imported here may have words.

export const typing = await loadOwnKey()
if (typing) await keepToFirstTab(typing)

export const vault = openVault(withKey(pagePath))
export const client = new MeetingClient(socketAddress(withKey(pagePath)), vault, localDay)
client.onLongVote = () => location.replace(`${pagePath}/vote`)
client.hold()
client.start()
