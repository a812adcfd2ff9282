/** An outgoing HTTP request. */
export type Call = Readonly<{
  method?: string
  headers?: Readonly<Record<string, string>>
  body?: string | URLSearchParams
  withinMs: number
  /** Limit of the response body; a longer one fails the call. 0 discards the body. */
  maxBytes: number
  /** The limit instead for a status from 400 on. A longer body is then discarded. */
  maxRefusalBytes?: number
  /** How many redirects to follow; none by default. Only for a GET that carries no secret. */
  maxRedirects?: number
}>

/** The call got no usable response. The message omits the URL, which may hold a secret. */
export class CallFailed extends Error {
  readonly isLate: boolean

  constructor(message: string, isLate = false) {
    super(message)
    this.isLate = isLate
  }
}

/** Makes an HTTP request. Throws `CallFailed`. */
export async function call(
  url: string,
  { withinMs, maxBytes, maxRefusalBytes, maxRedirects = 0, ...request }: Call,
): Promise<{ status: number; headers: Headers; text: string }> {
  try {
    const signal = AbortSignal.timeout(withinMs)
    const init = { ...request, redirect: 'manual', signal } as const
    let place = url
    let response = await fetch(place, init)
    for (let followed = 0; maxRedirects > 0 && redirects.has(response.status); followed++) {
      await response.body?.cancel()
      if (followed === maxRedirects) throw new CallFailed(`more than ${maxRedirects} redirects`)
      place = redirected(place, response.headers.get('location'))
      response = await fetch(place, init)
    }
    const { status, headers } = response
    if (maxRefusalBytes && status >= 400)
      return { status, headers, text: await readText(response, maxRefusalBytes).catch(() => '') }
    const text = maxBytes === 0 ? '' : await readText(response, maxBytes)
    if (maxBytes === 0) await response.body?.cancel()
    return { status, headers, text }
  } catch (error) {
    if (error instanceof CallFailed) throw error
    const cause: unknown = error instanceof Error ? error.cause : null
    const code = cause instanceof Error && 'code' in cause ? String(cause.code) : null
    const name = error instanceof Error ? error.name : 'no answer'
    throw new CallFailed(code ?? name, name === 'TimeoutError')
  }
}

/** Posts to a webhook, and discards the answer. Returns null on success, otherwise the reason. */
export async function notify(
  url: string,
  request: Pick<Call, 'headers' | 'body' | 'withinMs'>,
): Promise<string | null> {
  try {
    const { status } = await call(url, { ...request, method: 'POST', maxBytes: 0 })
    return status >= 200 && status < 300 ? null : `the answer was ${status}`
  } catch (error) {
    return error instanceof CallFailed ? error.message : 'no answer'
  }
}

const redirects = new Set([301, 302, 303, 307, 308])

/** Where a redirect leads. Throws `CallFailed` if it leaves HTTP, or gives up TLS. */
export function redirected(from: string, location: string | null): string {
  if (location === null || !URL.canParse(location, from))
    throw new CallFailed('a redirect without an address')
  const { protocol, href } = new URL(location, from)
  if (protocol !== 'https:' && protocol !== new URL(from).protocol)
    throw new CallFailed('a redirect to an address that is not https')
  return href
}

async function readText(response: Response, maxBytes: number): Promise<string> {
  const decoder = new TextDecoder()
  let text = ''
  let bytes = 0
  for await (const part of (response.body ?? []) as AsyncIterable<Uint8Array>) {
    bytes += part.length
    if (bytes > maxBytes) throw new CallFailed('the answer is too long')
    text += decoder.decode(part, { stream: true })
  }
  return text + decoder.decode()
}
