// A visit by a printed code, which may be on a lent device. Each of its entries in the tab's history names the visit, and
// shows the member's page only while the tab is still on that visit.
import { randomId } from '../kit/id.ts'
import type { Vault } from '../kit/vault.ts'
import { codeAddress } from './addresses.ts'

const storageKey = 'plenum:visit'
const mark = /[#&]code$/

export type Visit = Readonly<{ isOver: () => boolean; end: () => void }>

/** Without storage a visit does not outlast a reload. */
function readPresent(): string | null {
  try {
    return sessionStorage.getItem(storageKey)
  } catch {
    return null
  }
}

function storePresent(id: string): void {
  try {
    sessionStorage.setItem(storageKey, id)
  } catch {
    // See `readPresent`.
  }
}

/** Null unless the member came by a code. `changed` is called when the visit is over, and the page has to go. */
export function openVisit(vault: Vault, changed: () => void): Visit | null {
  const isNew = mark.test(location.hash)
  const id = isNew ? randomId() : (history.state as { visit?: string } | null)?.visit
  if (id === undefined) return null
  if (isNew) {
    storePresent(id)
    history.replaceState({ visit: id }, '', location.href.replace(mark, ''))
  }
  let isOver = !isNew && readPresent() !== id
  const leave = (): void => {
    isOver = true
    document.title = ''
    changed()
    location.replace(codeAddress)
  }
  if (isOver) location.replace(codeAddress)
  // A browser may keep the whole page, and show it again on Back.
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted && readPresent() !== id) leave()
  })
  return {
    isOver: () => isOver,
    end(): void {
      storePresent('')
      for (const name of vault.names()) vault.write(name, null)
      // This drops the entries ahead, such as that of a paper which was opened with the member's key.
      history.pushState({ visit: id }, '')
      leave()
    },
  }
}
