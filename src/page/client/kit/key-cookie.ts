import { againMs, documentMs, pause, request } from './request.ts'

/**
 * Reads the key behind the handle in `address`, or deletes the cookies of the member whose key is in it, or ends their code's. Returns null if there is no cookie to read.
 * It asks until Plenum itself has answered, since a proxy may answer in its place, with a page.
 */
export async function askAboutCookie(
  address: string,
  act: 'read' | 'delete' | 'end',
  failed?: () => void,
): Promise<string | null> {
  // Deleting takes many redirects.
  const limitMs = act === 'delete' ? documentMs : undefined
  for (; ; await pause(againMs)) {
    const answer = await request(address, { headers: { 'plenum-cookie': act } }, limitMs).catch(() => null)
    if (answer?.status === 403) return null
    if (answer?.ok && answer.headers.get('content-type')?.startsWith('text/plain')) return await answer.text()
    failed?.()
  }
}

/** Deletes the cookies of the member whose key is in `address`. */
export async function deleteCookies(address: string, { isBesideSite = false } = {}): Promise<void> {
  // The cookie of a member's page comes only below /join. Beside pgeu-system there is none, and the proxy may not know that address.
  const belowJoin = address.replace(/\/meeting(\/\d+\/[\w-]+)(?:\/\w*)?$/, '/join$1')
  await askAboutCookie(isBesideSite ? address : belowJoin, 'delete')
}

/** Also shows that they are gone. */
export async function forgetDevice(...asked: Parameters<typeof deleteCookies>): Promise<void> {
  await deleteCookies(...asked)
  location.reload()
}
