import type { Context } from 'hono'
import { acceptsEncoding } from './encoding.ts'
import { isNavigation } from './notice.ts'

/**
 * A page may repeat its request's text beside a key or a form's token. Somebody who can make a browser send texts, and who
 * sees the lengths of the compressed answers, could guess that secret (BREACH). So only requests without free text count: no
 * form, and no query but these. A wrong key or handle gets a page without any secret.
 */
const withoutFreeText = /^[^?]*(?:\?(?:form=short|probed=))?$|^\/join\?list=[\w-]{54}$/

/** Compresses a page that the server has written, as fast as it is read. Call it once the page is complete, with its tokens. */
export function compressPage(c: Context): void {
  if (!isNavigation(c) || !acceptsEncoding(c.req.header('accept-encoding') ?? '', 'gzip')) return
  const { pathname, search } = new URL(c.req.url)
  const { headers, status } = c.res
  // What has a tag is built, and comes in its own encodings.
  const isWritten = headers.get('content-type')?.startsWith('text/html') && !headers.has('etag')
  if (!isWritten || headers.has('content-encoding') || !withoutFreeText.test(pathname + search)) return
  const page = new Response(c.res.body?.pipeThrough(new CompressionStream('gzip')), { status, headers })
  page.headers.delete('content-length')
  page.headers.set('content-encoding', 'gzip')
  page.headers.append('vary', 'accept-encoding')
  // Hono would copy the former answer's headers over these.
  c.res = undefined
  c.res = page
}
