import type { Patch } from './items.ts'

/**
 * Parses an agenda from Markdown: each heading is an item, and the content below it is the item's text. A
 * single top-level heading is the page title. In a text without headings, each line is an item.
 */
export function itemsFrom(markdown: string): Patch[] {
  const lines = markdown.replaceAll('\r\n', '\n').split('\n')
  const headings = lines.flatMap((line) => /^#{1,6}(?= )/.exec(line)?.[0].length ?? [])
  if (headings.length === 0)
    return lines.flatMap((line) => {
      const title = line.replace(/^\s*(?:[-*+]|\d+[.)])\s+/, '').trim()
      return title === '' ? [] : [{ title }]
    })
  const isPage = headings.length > 1 && headings.filter((level) => level === 1).length === 1
  const items: { title: string; text: string }[] = []
  for (const line of lines) {
    const [, level = '', title = ''] = /^(#{1,6}) +(.*?)(?: +#+)? *$/.exec(line) ?? []
    // Strip leading numbers: the agenda assigns its own.
    if (title !== '' && !(isPage && level === '#'))
      items.push({ title: title.replace(/^\d+[.)]\s+/, ''), text: '' })
    else if (title === '' && items.length > 0) {
      const last = items.at(-1)
      if (last) last.text += `${line}\n`
    }
  }
  return items.map(({ title, text }) => ({ title, text: text.trim() }))
}
