// A page's address has a handle in place of the key, if the browser keeps cookies (src/edge/handles). Links keep the
// handle. A change and a websocket need the key, as does a read that must outlast a lost cookie, and what the browser has stored is filed under it.
import { askAboutCookie } from './key-cookie.ts'
import { againMs, pause } from './request.ts'
import { awaitQuietly } from './unready.ts'

declare global {
  /** What first.ts was answered when it asked for the key. That may be a refusal, or a proxy's page. */
  var earlyKey: Promise<string> | undefined
}

const handlePattern = /handle-[\w-]{47}/

let ownKey = ''

export const hasHandle = (address = location.pathname): boolean => handlePattern.test(address)

/** A part takes this from its page's hooks.ts, because a copy of its own would not have the key. */
export const withKey = (address: string, key = ownKey): string => address.replace(handlePattern, key)

/** A page awaits this before it starts. If the key comes only from a typed code, it returns the id of that typing. */
export async function loadOwnKey(): Promise<string | undefined> {
  if (!hasHandle()) return undefined
  const answer = await awaitQuietly(async (failed) => {
    const early = (await Promise.race([window.earlyKey, pause(againMs)])) ?? ''
    return /^[\w-]{54}( [\w-]+)?$/.test(early)
      ? early
      : await askAboutCookie(location.pathname, 'read', failed)
  })
  // Without its cookie the page has come from the browser's cache. The server's own answer asks for the link.
  const [key = '', typing] = (answer ?? (await new Promise<never>(() => location.reload()))).split(' ')
  ownKey = key
  return typing
}
