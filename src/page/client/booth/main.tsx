import { render } from 'preact'
import { socketAddress } from '../kit/prefix.ts'
import { keepFocus } from '../kit/focus.ts'
import { readersTag } from '../kit/language.ts'
import { openVault } from '../kit/vault.ts'
import { stayAwake } from '../kit/wake-lock.ts'
import { pagePath } from '../live/addresses.ts'
import { MeetingClient } from '../live/client.ts'
import { ToolsContext } from '../live/hooks.ts'
import { Booth } from './booth.tsx'
import { keyOf } from '../live/booth-code.ts'
import { memoryVault } from './memory.ts'
import { SetUp } from './set-up.tsx'
import { t } from './texts.ts'

// This browser keeps the booth's code, and the secret papers that are not cast yet. It never has a member's key.

const vault = openVault(pagePath)
const page = document.getElementById('page') as HTMLElement

function ask(isRefused: boolean): void {
  vault.write('code', null)
  render(<SetUp isRefused={isRefused} onCode={start} />, page)
}

function start(code: string): void {
  vault.write('code', code)
  const meeting = socketAddress(pagePath.replace(/\/booth$/, ''))
  const client = new MeetingClient(`${meeting}/${keyOf(code)}/booth`, memoryVault(), () => '')
  render(
    <ToolsContext.Provider value={{ language: readersTag(), client, vault }}>
      <Booth onRefused={() => ask(true)} />
    </ToolsContext.Provider>,
    page,
  )
  client.start()
}

document.documentElement.lang = t.language
document.title = t('booth')
const known = vault.read<string | null>('code', null)
if (known === null) ask(false)
else start(known)
keepFocus()
stayAwake()
