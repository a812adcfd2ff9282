import { request } from '../kit/request.ts'

/**
 * Posts to the urn without anything that names the member; the secrecy of a ballot rests on these options. Without
 * credentials a browser uses a connection that never carried the member's key, and the referrer would hold that key.
 * The request outlives the page. Returns null if it should be sent again: there was no answer, or the server is busy.
 */
export async function postAnonymously(
  address: string,
  body: object,
  limitMs?: number,
): Promise<Response | null> {
  const answer = await request(
    address,
    {
      method: 'POST',
      body: JSON.stringify(body),
      headers: { 'content-type': 'application/json' },
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      keepalive: true,
    },
    limitMs,
  ).catch(() => null)
  return answer && answer.status < 500 && answer.status !== 429 ? answer : null
}
