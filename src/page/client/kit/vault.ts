import { nameFor } from './hash.ts'

/** Browser storage for one address. If that is unavailable (private window, full disk), values are kept in memory. */
export type Vault = {
  read: <Value>(name: string, fallback: Value) => Value
  write: (name: string, value: unknown) => void
  /** The names of all stored values. */
  names: () => string[]
  /** Calls back when another tab writes the value. Returns a function that unsubscribes. */
  watch: (name: string, changed: () => void) => () => void
  /** Takes over the values that `isPassed` picks from the vault that `owner` had last, whose secret has been replaced. */
  inherit: (owner: string, isPassed: (name: string) => boolean) => void
}

const pointerOf = (owner: string): string => `plenum:${nameFor(owner)}:vault`

/** `secret` identifies the owner, and appears in no storage key. */
export const openVault = (secret: string): Vault => vaultAt(`plenum:${nameFor(secret)}:`)

/** The vault from which `owner` would inherit; null if there is none. */
export function openLastVault(owner: string): Vault | null {
  try {
    const prefix = localStorage.getItem(pointerOf(owner))
    return prefix === null ? null : vaultAt(prefix)
  } catch {
    return null
  }
}

function vaultAt(prefix: string): Vault {
  /** The serialized values that could not be stored. */
  const unstored = new Map<string, string | null>()
  /** Tells a later vault of the same owner where to look. It is stored only once there is something to pass on. */
  let notePassed: (name: string) => void = () => undefined
  return {
    read<Value>(name: string, fallback: Value) {
      try {
        const here = unstored.get(name)
        const text = here === undefined ? localStorage.getItem(prefix + name) : here
        return text === null ? fallback : (JSON.parse(text) as Value)
      } catch {
        return fallback
      }
    },
    write(name, value) {
      const text = value === null || value === undefined ? null : JSON.stringify(value)
      try {
        if (text === null) localStorage.removeItem(prefix + name)
        else localStorage.setItem(prefix + name, text)
        if (text !== null) notePassed(name)
        unstored.delete(name)
      } catch {
        unstored.set(name, text)
      }
    },
    names() {
      const inMemory = Array.from(unstored).flatMap(([name, text]) => (text === null ? [] : [name]))
      try {
        const stored = Object.keys(localStorage).flatMap((key) =>
          key.startsWith(prefix) ? key.slice(prefix.length) : [],
        )
        return Array.from(new Set([...stored, ...inMemory]))
      } catch {
        return inMemory
      }
    },
    inherit(owner, isPassed) {
      const pointer = pointerOf(owner)
      notePassed = (name) => {
        if (isPassed(name)) localStorage.setItem(pointer, prefix)
      }
      try {
        const former = localStorage.getItem(pointer) ?? prefix
        for (const key of former === prefix ? [] : Object.keys(localStorage)) {
          const name = key.slice(former.length)
          if (!key.startsWith(former) || !isPassed(name)) continue
          localStorage.setItem(
            prefix + name,
            localStorage.getItem(prefix + name) ?? localStorage.getItem(key) ?? 'null',
          )
          localStorage.removeItem(key)
        }
        for (const key of Object.keys(localStorage))
          if (key.startsWith(prefix)) notePassed(key.slice(prefix.length))
      } catch {
        // Without storage there is nothing to take over.
      }
    },
    watch(name, changed) {
      const heard = ({ key }: StorageEvent): void => {
        // A null key means that the storage was cleared.
        if (key === prefix + name || key === null) changed()
      }
      window.addEventListener('storage', heard)
      return () => window.removeEventListener('storage', heard)
    },
  }
}
