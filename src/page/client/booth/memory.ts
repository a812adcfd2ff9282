import type { Vault } from '../kit/vault.ts'

/** A vault that the browser never stores: what a member marks at the booth goes with their visit. */
export function memoryVault(): Vault {
  const values = new Map<string, unknown>()
  return {
    read: <Value>(name: string, fallback: Value) => (values.get(name) ?? fallback) as Value,
    write: (name, value) => {
      if (value === null) values.delete(name)
      else values.set(name, value)
    },
    names: () => Array.from(values.keys()),
    watch: () => () => undefined,
    inherit: () => undefined,
  }
}
