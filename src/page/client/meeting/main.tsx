// This import comes first: the others wait for the page's texts.
import { client, typing, vault } from './start.ts'
import { render } from 'preact'
import { keepFocus } from '../kit/focus.ts'
import { readersTag } from '../kit/language.ts'
import { pause } from '../kit/request.ts'
import { leaveWithCode } from '../kit/typed-code.ts'
import { App } from './app.tsx'
import { isSendingVote } from './unsent.ts'
import { ToolsContext } from '../live/hooks.ts'
import { Caller } from '../live/caller.ts'
import { t } from '../live/texts.ts'

const tag = readersTag()
// A slow phone needs half a second to format its first date.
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
if (page && typing)
  leaveWithCode(async () => {
    render(null, page)
    while (isSendingVote(client.state, vault)) await pause(500)
  })
