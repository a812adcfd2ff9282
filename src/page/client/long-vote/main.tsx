import { render } from 'preact'
import { keepFocus } from '../kit/focus.ts'
import { openVault } from '../kit/vault.ts'
import { pagePath } from '../live/addresses.ts'
import { linkPath } from './addresses.ts'
import { VoteClient } from './client.ts'
import { VotePage } from './page.tsx'
import { t } from './texts.ts'

const vault = openVault(pagePath)
const page = document.getElementById('page') as HTMLElement
const client = new VoteClient(linkPath, () => draw())
const draw = (): void => render(<VotePage client={client} vault={vault} />, page)

document.documentElement.lang = t.language
keepFocus()
draw()
client.start()
