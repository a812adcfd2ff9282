/** A request is given up after this long without a byte. On a dead connection a browser would wait for minutes. */
const usualMs = 8000
/** The server may need a while to put a long document together. */
export const documentMs = 30_000
export const againMs = 2000
const readAttempts = 3

export const pause = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds))

/**
 * Fetches a whole answer, and rejects if nothing of it arrives for `limitMs`. An answer that keeps coming may take any
 * time. Pages make all their requests through this.
 */
export async function request(
  address: string | URL,
  init: Omit<RequestInit, 'signal'> = {},
  limitMs = usualMs,
): Promise<Response> {
  const stop = new AbortController()
  const wind = (): ReturnType<typeof setTimeout> => setTimeout(() => stop.abort(), limitMs)
  let timer = wind()
  try {
    // oxlint-disable-next-line no-restricted-globals -- here alone
    const answer = await fetch(address, { cache: 'no-store', ...init, signal: stop.signal })
    // The copy is read only to see the bytes come. The answer keeps them for the caller.
    const reader = answer.clone().body?.getReader()
    while (reader && !(await reader.read()).done) {
      clearTimeout(timer)
      timer = wind()
    }
    return answer
  } finally {
    clearTimeout(timer)
  }
}

/** Gets something, and asks again with more patience if no answer comes: the next connection may be alive. */
export async function read(address: string): Promise<Response> {
  for (let attempt = 1; ; attempt++)
    try {
      return await request(address, {}, attempt === 1 ? usualMs : documentMs)
    } catch (error) {
      if (attempt === readAttempts) throw error
    }
}

/** Repeats a request until it succeeds. */
export async function insist(address: string, init: Omit<RequestInit, 'signal'>): Promise<Response> {
  for (; ; await pause(againMs)) {
    const answer = await request(address, init, documentMs).catch(() => null)
    if (answer?.ok) return answer
  }
}
