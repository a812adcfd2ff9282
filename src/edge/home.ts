import type { Context } from 'hono'
import { readFile, stat } from 'node:fs/promises'
import { respondWithNotice, type InLanguages } from './notice.ts'
import { type Markup, markup } from './markup.ts'
import { LogThrottle } from './log-throttle.ts'

const maxBytes = 64 * 1024
const unreadableEveryMs = 60_000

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
    return respondWithNotice(c, 200, description, 'Plenum', {}, list)
  }
}

async function readBounded(file: string): Promise<string> {
  const { size } = await stat(file)
  if (size > maxBytes) throw new Error(`it has more than ${maxBytes} bytes`)
  return await readFile(file, 'utf8')
}

/** Matches a URL followed by its label. Other lines become paragraphs between the lists. */
const link = /^(\/(?!\/)\S*|https?:\/\/\S+)[ \t]+(\S.*)$/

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
