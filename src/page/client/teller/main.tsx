import { render } from 'preact'
import { keepFocus } from '../kit/focus.ts'
import { pagePath } from '../live/addresses.ts'
import { TellerClient } from './client.ts'
import { TellerPage } from './page.tsx'
import { t } from './texts.ts'

const page = document.getElementById('page') as HTMLElement
const client = new TellerClient(pagePath.replace(/\/teller$/, ''), () => draw())
const draw = (): void => render(<TellerPage client={client} />, page)

document.documentElement.lang = t.language
keepFocus()
draw()
client.start()
