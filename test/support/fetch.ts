/** A server may refuse a longer body before it has read it. If it then closed the connection, its answer could be lost. */
const maxBodyLength = 16 * 1024

/**
 * Like the global `fetch`, but it leaves no idle connection. The server closes those after five seconds, and a test that
 * has computed for so long would send its next request on one before it notices.
 */
export function fetch(url: string | URL, init: RequestInit = {}): Promise<Response> {
  // Benchmarks use the same helpers, and keep their connections as browsers do.
  const isTest = 'PLENUM_TEST_PG' in process.env
  const body = init.body ?? ''
  const isShort = (typeof body === 'string' || body instanceof Uint8Array) && body.length <= maxBodyLength
  const headers = new Headers(init.headers)
  if (isTest && isShort) headers.set('connection', 'close')
  return globalThis.fetch(url, { ...init, headers })
}
