import { render } from 'preact'
import { keepFocus } from '../kit/focus.ts'
import { readersTag } from '../kit/language.ts'
import { localDay } from '../kit/talk/log.ts'
import { openVault } from '../kit/vault.ts'
import { pagePath } from './addresses.ts'
import { App } from './app.tsx'
import { ToolsContext } from './hooks.ts'
import { Caller } from './caller.ts'
import { MeetingClient } from './client.ts'
import { t } from './texts.ts'

const vault = openVault(pagePath)
const address = `${location.origin.replace(/^http/, 'ws')}/ws${pagePath}`
const client = new MeetingClient(address, vault, localDay)
// A slow phone needs half a second to format its first date and render the first view, so let the server answer
// meanwhile.
client.start()
const tag = readersTag()
new Intl.DateTimeFormat(tag).format()
const caller = new Caller(client, vault.read('sound', true))
document.documentElement.lang = t.language
keepFocus()
const page = document.getElementById('page')
if (page)
  render(
    <ToolsContext.Provider value={{ language: tag, client, vault, caller }}>
      <App
        sound={caller.isSoundOn}
        onSound={(on) => {
          caller.isSoundOn = on
          vault.write('sound', on)
          if (on) void caller.chime.play()
        }}
      />
    </ToolsContext.Provider>,
    page,
  )
