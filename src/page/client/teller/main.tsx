import { render } from 'preact'
import { keepFocus } from '../kit/focus.ts'
import { loadOwnKey } from '../kit/key.ts'
import { leaveWithCode } from '../kit/typed-code.ts'
import { pagePath } from '../live/addresses.ts'
import { isSaved, TellerClient } from './client.ts'
import { LinkForm } from './link-form.tsx'
import { TellerPage } from './page.tsx'
import { t } from './texts.ts'

const page = document.getElementById('page') as HTMLElement

function open(link: string): void {
  const client = new TellerClient(link, () => draw())
  const draw = (): void => render(<TellerPage client={client} />, page)
  draw()
  client.start()
}

if (await loadOwnKey()) leaveWithCode(() => page.remove())
document.documentElement.lang = t.language
keepFocus()
if (isSaved) render(<LinkForm onLink={open} />, page)
else open(pagePath.replace(/\/teller$/, ''))
