import * as preact from 'preact'
import * as preactHooks from 'preact/hooks'
import * as jsx from 'preact/jsx-runtime'
import { importPart, importTexts, preload } from './files.ts'

/**
 * Lazily loads a module from this page's `parts/` folder, after its texts. `hooks` is the page's hooks.ts, which the module
 * shares. `failed` is called after each attempt that fails.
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
  const texts = importTexts(name, failed)
  preload(name)
  await texts
  return (await importPart(name, failed)) as Part
}
