import { useEffect, useState } from 'preact/hooks'
import type { Vault } from './vault.ts'

/** State that is stored in the browser and shared by all tabs. The default, `first`, need not be stored. */
export function useKept<Value>(vault: Vault, name: string, first: Value): [Value, (value: Value) => void] {
  const [value, set] = useState(() => vault.read(name, first))
  useEffect(() => vault.watch(name, () => set(vault.read(name, first))), [])
  return [
    value,
    (next) => {
      set(next)
      vault.write(name, next === first ? null : next)
    },
  ]
}
