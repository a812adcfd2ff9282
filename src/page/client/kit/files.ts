import { type Language, languageOf } from '../../../texts/languages.ts'

/** The files that this page may load (build/pages.js): a part by its name, and texts as in `page.de` or `desk.de`. */
declare const PAGE_FILES: Readonly<Record<string, string>>

const waitMs = 2000

export const readersLanguage = (): Language => languageOf(navigator.languages)

/** A meeting's files have one address for all its members. Any other page is asked for its files, wherever it is served. */
function addressOf(file: string, times: number): string {
  const [, meeting] = /^(.*\/meeting\/\d+)\//.exec(location.pathname) ?? []
  // Browsers remember that an address failed to load.
  const again = times > 0 ? String(times) : ''
  if (meeting !== undefined) return `${meeting}/${file}${again && `?${again}`}`
  return `${location.origin}${location.pathname}?file=${file}${again && `&${again}`}`
}

/**
 * Imports one of the page's files, if it has one of this name. It retries forever and calls `failed` after each failure:
 * the network may be down, or the server may have been upgraded, in which case only a reload helps.
 */
export async function importFile(name: string, failed?: (times: number) => void): Promise<unknown> {
  const file = PAGE_FILES[name]
  if (file === undefined) return null
  for (let times = 0; ;) {
    try {
      return await import(addressOf(file, times))
    } catch {
      times++
      failed?.(times)
      await new Promise((resolve) => setTimeout(resolve, waitMs))
    }
  }
}
