// Adds a token to each form of a page that the server writes, so that no page has to remember it.
import { markup } from '../html/markup.ts'

export const tokenField = 'token'

/** Texts and values are escaped, so only our own tags match. The `#` of an escape begins no fragment. */
const actions = /(<(?:form|button)\b[^>]*?\s(?:form)?action=")((?:&#|[^"#])*)/g

/** `search` is the page's own query, which a form keeps if its action has only a fragment. */
export function withFormTokens(html: string, token: string, search: string): string {
  const kept = new URLSearchParams(search)
  kept.delete(tokenField)
  return html.replaceAll(actions, (_, start: string, action: string) => {
    const target = action || (kept.size > 0 ? markup`?${kept.toString()}`.text : '')
    return `${start}${target}${target.includes('?') ? '&amp;' : '?'}${tokenField}=${token}`
  })
}

/** Passes long minutes on as fast as they are read. A tag that is cut in two waits for its end. */
export function addFormTokens(page: Response, token: string, search: string): Response {
  const [decoder, encoder] = [new TextDecoder(), new TextEncoder()]
  let rest = ''
  const adding = new TransformStream<Uint8Array, Uint8Array>({
    transform(piece, output): void {
      const text = rest + decoder.decode(piece, { stream: true })
      const end = text.lastIndexOf('>') + 1
      rest = text.slice(end)
      output.enqueue(encoder.encode(withFormTokens(text.slice(0, end), token, search)))
    },
    flush: (output) => output.enqueue(encoder.encode(rest)),
  })
  return new Response(page.body?.pipeThrough(adding), { status: page.status, headers: page.headers })
}
