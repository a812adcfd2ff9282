import { render } from 'preact'
import { keepFocus } from '../kit/focus.ts'
import { loadOwnKey, withKey } from '../kit/key.ts'
import { keepToFirstTab, leaveWithCode } from '../kit/typed-code.ts'
import { openVault } from '../kit/vault.ts'
import { pagePath } from '../live/addresses.ts'
import { linkPath } from './addresses.ts'
import { VoteClient } from './client.ts'
import { Leaving, VotePage } from './page.tsx'
import { t } from './texts.ts'
import { openVisit } from './visit.ts'

const typing = await loadOwnKey()
if (typing) await keepToFirstTab(typing)
const vault = openVault(withKey(pagePath))
const page = document.getElementById('page') as HTMLElement
const client = new VoteClient(withKey(linkPath), () => draw())
const visit = openVisit(vault, () => draw())
const draw = (): void =>
  render(visit?.isOver() ? <Leaving /> : <VotePage client={client} vault={vault} visit={visit} />, page)

document.documentElement.lang = t.language
keepFocus()
draw()
client.start()
if (typing)
  leaveWithCode(async () => {
    page.remove()
    await client.casting
    // This ends the warning against leaving.
    render(null, page)
  })
