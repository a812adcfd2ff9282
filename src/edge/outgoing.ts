/** An outgoing HTTP request. */
export type Call = Readonly<{
  method?: string
  headers?: Readonly<Record<string, string>>
  body?: string | URLSearchParams
  withinMs: number
  /** Limit of the response body; a longer one fails the call. 0 discards the body. */
  maxBytes: number
}>

/** The call got no usable response. The message omits the URL, which may hold a secret. */
export class CallFailed extends Error {
  readonly isLate: boolean

  constructor(message: string, isLate = false) {
    super(message)
    this.isLate = isLate
  }
}

/** Makes an HTTP request without following redirects. Throws `CallFailed`. */
export async function call(
  url: string,
  { withinMs, maxBytes, ...request }: Call,
): Promise<{ status: number; text: string }> {
  try {
    const signal = AbortSignal.timeout(withinMs)
    const response = await fetch(url, { ...request, redirect: 'manual', signal })
    const text = maxBytes === 0 ? '' : await readText(response, maxBytes)
    if (maxBytes === 0) await response.body?.cancel()
    return { status: response.status, text }
  } catch (error) {
    if (error instanceof CallFailed) throw error
    const cause: unknown = error instanceof Error ? error.cause : null
    const code = cause instanceof Error && 'code' in cause ? String(cause.code) : null
    const name = error instanceof Error ? error.name : 'no answer'
    throw new CallFailed(code ?? name, name === 'TimeoutError')
  }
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
