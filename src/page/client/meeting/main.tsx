import { render } from 'preact'
import { Chime } from '../kit/chime.ts'
import { keepFocus } from '../kit/focus.ts'
import { readersTag } from '../kit/language.ts'
import { localDay } from '../kit/talk/log.ts'
import { openVault } from '../kit/vault.ts'
import { pagePath } from './addresses.ts'
import { App } from './app.tsx'
import { ToolsContext } from './hooks.ts'
import { noticesOf } from './notices.ts'
import { MeetingClient } from './client.ts'
import { isAsked } from './state.ts'
import type { State } from './state.ts'
import { t } from './texts.ts'

const vault = openVault(pagePath)
const address = `${location.origin.replace(/^http/, 'ws')}/ws${pagePath}`
const client = new MeetingClient(address, vault, localDay)
// A slow phone needs half a second to format its first date and render the first view, so let the server answer
// meanwhile.
client.start()
const tag = readersTag()
new Intl.DateTimeFormat(tag).format()
const chime = new Chime()
let isSoundOn = vault.read('sound', true)

const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]')
const drawIcon = (isAsking: boolean): void => {
  const color = isAsking ? '%23c2410c' : '%23175c4c'
  icon?.setAttribute(
    'href',
    `data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'><circle cx='8' cy='8' r='7' fill='${color}'/></svg>`,
  )
}

function showTitle(state: State): void {
  const { meeting, unseen } = state
  const isAsking = isAsked(state)
  const name = meeting?.name ?? t('meeting')
  const mark = isAsking ? `● ${t('titlePoll')} – ` : unseen > 0 ? `(${t.number(unseen)}) ` : ''
  document.title = mark + name
  drawIcon(isAsking)
}

document.documentElement.lang = t.language
client.watch((state, before) => {
  showTitle(state)
  const isBoxOpened = before.poll?.phase === 'papers' && state.poll?.phase === 'urn'
  if (isSoundOn && (isBoxOpened || noticesOf(before, state).some(({ type }) => type === 'pollBegan')))
    chime.play()
})
keepFocus()
const page = document.getElementById('page')
if (page)
  render(
    <ToolsContext.Provider value={{ language: tag, client, vault }}>
      <App
        sound={isSoundOn}
        onSound={(on) => {
          isSoundOn = on
          vault.write('sound', on)
          if (on) chime.play()
        }}
      />
    </ToolsContext.Provider>,
    page,
  )
showTitle(client.state)
