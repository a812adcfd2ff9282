// Asks for the association's postal address, on the way to the first letters that need it.
import { commonStyle, inlinePolicy } from '../../edge/html/document.ts'
import { beginning, ending } from '../../edge/html/html.ts'
import { markup } from '../../edge/html/markup.ts'
import type { Language } from '../../texts/languages.ts'
import { maxPostalAddress } from '../data.ts'
import { letterTextsIn } from './notice.ts'

const style = `${commonStyle}
form { display: grid; gap: .75rem; max-width: 34rem; margin: 0 auto; padding: min(8vh, 8vw) 1.25rem; }
h1 { font-size: 1.4rem; line-height: 1.2; }
label { font-weight: 600; }
#about { color: var(--soft); font-size: .875rem; }
[role=alert] { color: var(--danger); font-weight: 600; }
`

const script = `const find = (selector) => document.querySelector(selector)
find('form').onsubmit = async (event) => {
  event.preventDefault()
  const body = JSON.stringify({ postalAddress: find('input').value })
  const answer = await fetch('../../../postal-address', { method: 'PUT', body }).catch(() => null)
  if (answer && answer.ok) location.replace(find('a').href)
  else find('[role=alert]').hidden = false
}`

export const addressPolicy = `${inlinePolicy(style, script)}; connect-src 'self'`

/** `letters` is the address of the page that follows. */
export function addressPage(language: Language, letters: string): string {
  const l = letterTextsIn(language)
  const body = markup`<main><form><h1>${l('address.title')}</h1>
<label for="address">${l('address.label')}</label><input id="address" dir="auto" required autofocus aria-describedby="about">
<p id="about">${l('address.about')}</p><p role="alert" hidden>${l('address.failed', { max: maxPostalAddress })}</p>
<button class="main">${l('address.save')}</button><a class="link" href="${letters}">${l('address.skip')}</a></form></main>`
  return `${beginning(language, l('address.label'), style)}${body.text}<script>${script}</script>\n${ending}`
}
