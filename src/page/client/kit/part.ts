import * as preact from 'preact'
import * as preactHooks from 'preact/hooks'
import * as jsx from 'preact/jsx-runtime'
import { chooseLanguage, languages } from './language.ts'

/** The files of the parts that this page may load, by name and language, as in `ballot.en` (build/pages.js). */
declare const PAGE_PARTS: Readonly<Record<string, string>>

const waitMs = 2000

/**
 * Lazily loads a module from this page's `parts/` folder. `hooks` is the page's hooks.ts, which the module shares. It
 * retries forever and calls `failed` after each failure: the network may be down, or the server may have been upgraded,
 * in which case only a reload helps.
 */
export async function loadPart<Part>(
  name: string,
  hooks: object,
  failed: (times: number) => void,
): Promise<Part> {
  Object.assign(globalThis, {
    pagesModules: {
      preact,
      'preact/hooks': preactHooks,
      'preact/jsx-runtime': jsx,
      './hooks.ts': hooks,
      './part.ts': { loadPart },
    },
  })
  const [, meeting = ''] = /^(.*\/meeting\/\d+)\//.exec(location.pathname) ?? []
  const language = chooseLanguage(navigator.languages, languages)
  for (let times = 0; ;) {
    try {
      // Browsers remember that an address failed to load.
      const again = times > 0 ? `?${times}` : ''
      return (await import(`${meeting}/${PAGE_PARTS[`${name}.${language}`]}${again}`)) as Part
    } catch {
      failed(++times)
      await new Promise((resolve) => setTimeout(resolve, waitMs))
    }
  }
}
