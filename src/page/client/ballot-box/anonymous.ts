import { request } from '../kit/request.ts'

/** Browsers refuse a request that would bring those which outlive the page above 64 KiB. */
let keepaliveBytesLeft = 60_000

/**
 * Posts to the urn without anything that names the member; the secrecy of a ballot rests on these options. Without
 * credentials a browser uses a connection that never carried the member's key, and the referrer would hold that key.
 * Unless the request `waits`, the urn answers before it has stored a ballot.
 * Returns null if it should be sent again: there was no answer, or the server is busy.
 */
export async function postAnonymously(
  address: string,
  body: object,
  { limitMs, waits = true }: { limitMs?: number; waits?: boolean } = {},
): Promise<Response | null> {
  const text = JSON.stringify(body)
  const keepalive = text.length <= keepaliveBytesLeft
  if (keepalive) keepaliveBytesLeft -= text.length
  const answer = await request(
    address,
    {
      method: 'POST',
      body: text,
      headers: { 'content-type': 'application/json', ...(!waits && { prefer: 'respond-async' }) },
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      keepalive,
    },
    limitMs,
  ).catch(() => null)
  if (keepalive) keepaliveBytesLeft += text.length
  return answer && answer.status < 500 && answer.status !== 429 ? answer : null
}
