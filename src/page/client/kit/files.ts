import { type Language, languageOf } from '../../../texts/languages.ts'
import { pause, request } from './request.ts'

/** The files that this page may load (build/pages.js). `withTexts` names the parts that have texts, and the `page` itself. */
declare const PAGE_FILES: Readonly<{ parts: Record<string, string>; textList?: string; withTexts: string[] }>

const waitMs = 2000
/** A file that takes longer than this is asked for a second time. */
const patienceMs = 8000

export const readersLanguage = (): Language => languageOf(navigator.languages)

/** A meeting's files have one address for all its members. Any other page is asked for its files, wherever it is served. */
function addressOf(file: string, times: number): string {
  const [, meeting] = /^(.*\/meeting\/\d+)\//.exec(location.pathname) ?? []
  // Browsers remember that an address failed to load.
  const again = times > 0 ? String(times) : ''
  if (meeting !== undefined) return `${meeting}/${file}${again && `?${again}`}`
  return `${location.origin}${location.pathname}?file=${file}${again && `&${again}`}`
}

const textsOf = (name: string): string | undefined =>
  PAGE_FILES.withTexts.includes(name)
    ? PAGE_FILES.textList?.replace('.js', `-${name}-${readersLanguage()}.js`)
    : undefined

/** Has the browser fetch a part and its texts without running them. One that cannot do so fetches them when they are imported. */
export function preload(name: string): void {
  for (const file of [textsOf(name), PAGE_FILES.parts[name]])
    if (file !== undefined && !imports.has(file))
      document.head.append(
        Object.assign(document.createElement('link'), { rel: 'modulepreload', href: addressOf(file, 0) }),
      )
}

/** Each file is imported once: from another address it would be another module. */
const imports = new Map<string, Promise<unknown>>()

export type OnFailure = (times: number, address: string) => void

export const importPart = (name: string, failed: OnFailure): Promise<unknown> =>
  importFile(PAGE_FILES.parts[name], failed)

/** Imports the texts of a part or of the `page`, in the reader's language. */
export async function importTexts(name: string, failed: OnFailure): Promise<void> {
  await importFile(textsOf(name), failed)
}

/**
 * Imports a file, if the page has it. It retries forever and calls `failed` after each failure:
 * the network may be down, or the server may have been upgraded, in which case only a reload helps.
 */
async function importFile(file: string | undefined, failed: OnFailure): Promise<unknown> {
  if (file === undefined) return null
  if (!imports.has(file)) imports.set(file, keepImporting(file, failed))
  return await imports.get(file)
}

async function keepImporting(file: string, failed: OnFailure): Promise<unknown> {
  const attempts: Promise<unknown>[] = []
  let hasHung = false
  for (let times = 0; ; times++) {
    const address = addressOf(file, times)
    try {
      // An import cannot be given up, and a browser has few connections. A request can, and fills the cache.
      if (hasHung) await request(address, { cache: 'default' })
      const attempt = import(address)
      attempts.push(attempt)
      const module = await Promise.race([Promise.any(attempts), attempt, pause(patienceMs)])
      if (module) return module
      hasHung = true
    } catch {
      failed(times + 1, address)
      await pause(waitMs)
    }
  }
}
