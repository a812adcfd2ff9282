import { pause, request } from './request.ts'

const againMs = 2000

/**
 * Reads the key behind the handle in `address`, or deletes the cookie of the key in it. Returns null if there is no cookie to read.
 * It asks until Plenum itself has answered, since a proxy may answer in its place, with a page.
 */
export async function askAboutCookie(
  address: string,
  act: 'read' | 'delete',
  failed?: () => void,
): Promise<string | null> {
  for (; ; await pause(againMs)) {
    const answer = await request(address, { headers: { 'plenum-cookie': act } }).catch(() => null)
    if (answer?.status === 403) return null
    if (answer?.ok && answer.headers.get('content-type')?.startsWith('text/plain')) return await answer.text()
    failed?.()
  }
}

/** Deletes the cookies of the meeting's key in `address` and of any member's page, and shows that they are gone. */
export async function forgetDevice(address: string, { isBesideSite = false } = {}): Promise<void> {
  await askAboutCookie(address, 'delete')
  // Beside pgeu-system there is no member's page, and the proxy may not know that address.
  if (!isBesideSite)
    await askAboutCookie(address.replace(/\/meeting(\/\d+\/[\w-]+)(?:\/\w*)?$/, '/join$1'), 'delete')
  location.reload()
}
