/**
 * Stores a value for the life of the tab, across reloads; null deletes it. If session storage is unavailable, the value
 * goes into the history entry. If that fails too, the page works without it.
 */
export function keepInTab(name: string, value: string | null): void {
  try {
    if (value === null) sessionStorage.removeItem(name)
    else sessionStorage.setItem(name, value)
    const { [name]: earlier, ...state } = entryState()
    if (earlier !== undefined) replaceAddress(location.href, state)
  } catch {
    replaceAddress(location.href, { ...entryState(), [name]: value })
  }
}

/** Returns the value stored by `keepInTab`, or null if there is none. */
export function keptInTab(name: string): string | null {
  // The history entry wins: it has a value only if storing failed, so the stored one may be older.
  const value = entryState()[name]
  return typeof value === 'string' ? value : stored(name)
}

/** Reads session storage, which works even when it is full. */
function stored(name: string): string | null {
  try {
    return sessionStorage.getItem(name)
  } catch {
    return null
  }
}

/** Replaces the page's address without loading it. Returns false if the browser refuses. */
export function replaceAddress(address: string, state: unknown = history.state): boolean {
  try {
    history.replaceState(state, '', address)
    return true
  } catch {
    return false
  }
}

const entryState = (): Record<string, unknown> => (history.state ?? {}) as Record<string, unknown>
