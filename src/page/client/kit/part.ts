import * as preact from 'preact'
import * as preactHooks from 'preact/hooks'
import * as jsx from 'preact/jsx-runtime'
import english from '../../../texts/en/part.json' with { type: 'json' }
import { importPart, importTexts, type OnFailure, preload } from './files.ts'
import { request } from './request.ts'
import { catalogue } from './texts.ts'

const t = catalogue(english)

/** After this many failures the page asks for a reload. */
const manyTimes = 3

/** Every hooks.ts passes on the texts. The build checks the other names that a part takes from it. */
type Hooks = Readonly<{ catalogue: typeof catalogue }>

const noticeId = 'part-missing'

function askForReload(): void {
  if (document.getElementById(noticeId)) return
  const notice = Object.assign(document.createElement('p'), {
    id: noticeId,
    className: 'trouble failed',
    textContent: t('missing'),
  })
  notice.setAttribute('role', 'alert')
  document.body.prepend(notice)
}

/**
 * Lazily loads a module from this page's `parts/` folder, after its texts. `hooks` is the page's hooks.ts, which the module
 * shares. `onFailure` is called after each attempt that fails. Without it the page asks for a reload, as it needs one
 * after an upgrade.
 */
export async function loadPart<Part>(name: string, hooks: Hooks, onFailure?: OnFailure): Promise<Part> {
  Object.assign(globalThis, {
    pagesModules: {
      preact,
      'preact/hooks': preactHooks,
      'preact/jsx-runtime': jsx,
      './hooks.ts': hooks,
      './part.ts': { loadPart },
    },
  })
  let isLoaded = false
  const failed: OnFailure = (times, address) => {
    if (onFailure) return onFailure(times, address)
    if (times < manyTimes) return
    // While the server cannot be reached, a reload would only lose the page.
    request(address).then(
      ({ status }) => status < 500 && !isLoaded && askForReload(),
      () => undefined,
    )
  }
  const texts = importTexts(name, failed)
  preload(name)
  await texts
  const part = await importPart(name, failed)
  isLoaded = true
  document.getElementById(noticeId)?.remove()
  return part as Part
}
