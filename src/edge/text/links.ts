/** A piece of text, with an `href` if it is a web address. */
export type Piece = { text: string; href?: string }

// In scripts without spaces between words, the writer has to mark the end of an address.
const address = /\bhttps?:\/\/[^\s<>"“”„«»`]+/giu
const closers: Record<string, string> = { ')': '(', ']': '[', '}': '{' }

/** Splits a text into plain pieces and web addresses. No other scheme ever becomes a link. */
export function findLinks(text: string): Piece[] {
  const pieces: Piece[] = []
  let from = 0
  for (const match of text.matchAll(address)) {
    const found = trimEnd(match[0])
    const href = webAddressOf(found)
    if (href === null) continue
    if (match.index > from) pieces.push({ text: text.slice(from, match.index) })
    pieces.push({ text: found, href })
    from = match.index + found.length
  }
  if (from < text.length) pieces.push({ text: text.slice(from) })
  return pieces
}

function webAddressOf(text: string): string | null {
  try {
    const { href, protocol, hostname } = new URL(text)
    return (protocol === 'http:' || protocol === 'https:') && hostname !== '' ? href : null
  } catch {
    return null
  }
}

/** Strips the surrounding sentence's punctuation. A bracket stays if it was opened within the address. */
function trimEnd(found: string): string {
  // Count the unmatched closing brackets only once, because a text may be nothing but brackets.
  const loose = new Map<string, number>()
  for (const [closer, opener] of Object.entries(closers)) {
    const count = (character: string): number => found.split(character).length - 1
    loose.set(closer, count(closer) - count(opener))
  }
  let end = found.length
  for (; end > 0; end--) {
    const last = found[end - 1] ?? ''
    const tooMany = loose.get(last)
    if (tooMany === undefined ? !/[.,;:!?'’…*_~|\\]/.test(last) : tooMany <= 0) break
    if (tooMany !== undefined) loose.set(last, tooMany - 1)
  }
  return found.slice(0, end)
}
