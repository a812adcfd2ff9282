import type { Context } from 'hono'
import { createReadStream } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { respondWithNotice, type InLanguages } from './notice.ts'
import { type Markup, markup } from '../html/markup.ts'
import { LogThrottle } from '../log/log-throttle.ts'
import { decodeText, type FileError } from '../files/text-file.ts'

const maxBytes = 64 * 1024
const unreadableEveryMs = 60_000

type FrontPage = (links: Markup | null) => Response

/** Lets a door answer this request for `/` with a page of its own, which includes the links of the -home file. */
export const setFrontPage = (c: Context, page: FrontPage): void => c.set('frontPage', page)

/**
 * Serves `/`: a page that describes the server and lists the links in the -home file (docs/reference/flags.md). The
 * file is read on each request. If that fails, the list is omitted and `unreadable` gets the reason and a
 * failure count, at most once a minute because anybody can trigger it.
 */
export function homePage(
  description: InLanguages,
  file: string | null,
  clock: () => number,
  unreadable: (reason: string, count: number) => void,
): (c: Context) => Promise<Response> {
  const failures = new LogThrottle(unreadableEveryMs, clock)
  return async function home(c) {
    let list: Markup | null = null
    try {
      if (file !== null) list = listOf(await readBounded(file))
    } catch (error) {
      const count = failures.record()
      if (count !== null) unreadable(error instanceof Error ? error.message : String(error), count)
    }
    const page = c.get('frontPage') as FrontPage | undefined
    return page?.(list) ?? respondWithNotice(c, 200, description, 'Plenum', {}, () => list)
  }
}

/** Requests cause this, so it does not block the process as `readBytes` would. */
async function readBounded(file: string): Promise<string> {
  const bytes = await buffer(createReadStream(file, { end: maxBytes }))
  try {
    return decodeText(bytes, { maxBytes })
  } catch (error) {
    throw new Error(`it ${(error as FileError).message}`, { cause: error })
  }
}

/** A warning for `plenum check` if the -home file cannot be shown; otherwise null. */
export async function checkHome(file: string | null): Promise<string | null> {
  try {
    if (file !== null) await readBounded(file)
    return null
  } catch (error) {
    return `-home: ${file} is left off the page: ${(error as Error).message}`
  }
}

/** Matches a URL followed by its label. Other lines become paragraphs between the lists. */
const link = /^(\/(?!\/)\S*|https?:\/\/\S+)\s+(\S.*)$/

function listOf(text: string): Markup {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
  const parts: Markup[] = []
  let links: Markup[] = []
  const endList = (): void => {
    if (links.length > 0) parts.push(markup`<ul>\n${links}</ul>\n`)
    links = []
  }
  for (const line of lines) {
    const [, address, words] = link.exec(line) ?? []
    if (address !== undefined && words !== undefined)
      links.push(markup`<li><a href="${address}">${words}</a></li>\n`)
    else {
      endList()
      parts.push(markup`<p>${line}</p>\n`)
    }
  }
  endList()
  return markup`${parts}`
}
