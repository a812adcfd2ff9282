// A visit by a printed code or a sign-in, which may be on a lent device. Each of its entries in the tab's history names the visit, and
// shows the member's page only while the tab is still on that visit.
import { randomId } from '../kit/id.ts'
import { askAboutCookie, deleteCookies } from '../kit/key-cookie.ts'
import { hasHandle, withKey } from '../kit/key.ts'
import { insist } from '../kit/request.ts'
import type { Vault } from '../kit/vault.ts'
import { codeAddress } from './addresses.ts'

const presentKey = 'plenum:visit'
/** Holds a visit until the server has ended it, since a reload that fails empties the history's entry. */
const closingKey = `plenum:closing:${location.pathname}`
const mark = /[#&](?:code|(typed)|pass=([\w-]+))$/

/** `home` is the address of the member's page, if they have signed in. */
export type Visit = Readonly<{ home: string | undefined; isOver: () => boolean; end: () => void }>

/** `isTyped`: the code was typed, and has a cookie of its own. A scanned one is a link. */
type VisitState = Readonly<{ visit?: string; home?: string | undefined; isTyped?: boolean }>

/** Returns where to go next. It waits for a server that is away, since nothing could sign out once the cookies are gone. */
async function signOut(home: string): Promise<string> {
  const key = hasHandle(home) ? await askAboutCookie(home, 'read') : ''
  if (key === null) return home
  const answer = await insist(`${withKey(home, key)}&to=out`, { method: 'POST', keepalive: true })
  const next = answer.headers.get('content-location')
  return next ? codeAddress + next : home
}

/** Returns where to go next. Signing out comes first, since it needs the cookie of the member's page. */
async function closeVisit({ home, isTyped }: VisitState): Promise<string> {
  const next = home ? await signOut(home) : codeAddress
  const address = withKey(location.pathname)
  if (hasHandle()) await (isTyped ? askAboutCookie(address, 'end') : deleteCookies(address))
  store(closingKey, '')
  return next
}

/** Without storage a visit does not outlast a reload. */
function read(key: string): string | null {
  try {
    return sessionStorage.getItem(key)
  } catch {
    return null
  }
}

function store(key: string, value: string): void {
  try {
    sessionStorage.setItem(key, value)
  } catch {
    // See `read`.
  }
}

/** Null unless the member came by a code or a sign-in. `changed` is called when the visit is over, and the page has to go. */
export function openVisit(vault: Vault, changed: () => void): Visit | null {
  const [isNew, typed, pass] = mark.exec(location.hash) ?? []
  const closing = isNew ? null : read(closingKey)
  const state: VisitState = isNew
    ? { visit: randomId(), home: pass && `${codeAddress}?list=${pass}`, isTyped: typed !== undefined }
    : (((closing ? JSON.parse(closing) : history.state) as VisitState | null) ?? {})
  const { visit: id, home } = state
  if (id === undefined) return null
  if (isNew) {
    store(presentKey, id)
    store(closingKey, '')
    history.replaceState(state, '', location.href.replace(mark, ''))
  }
  let isOver = !isNew && read(presentKey) !== id
  const exit = home ?? codeAddress
  const leave = (next: Promise<string> = Promise.resolve(exit)): void => {
    isOver = true
    document.title = ''
    changed()
    void next.then((address) => location.replace(address))
  }
  if (closing) void closeVisit(state).then((address) => location.replace(address))
  else if (isOver) location.replace(exit)
  // A browser may keep the whole page, and show it again on Back.
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted && read(presentKey) !== id) leave()
  })
  return {
    home,
    isOver: () => isOver,
    end(): void {
      store(presentKey, '')
      store(closingKey, JSON.stringify(state))
      for (const name of vault.names()) vault.write(name, null)
      // This drops the entries ahead, such as that of a paper which was opened with the member's key.
      history.pushState(state, '')
      leave(closeVisit(state))
    },
  }
}
