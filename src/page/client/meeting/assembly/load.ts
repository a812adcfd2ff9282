import { useEffect, useState } from 'preact/hooks'
import { loadPart } from '../../kit/part.ts'
import * as hooks from '../hooks.ts'
import type * as part from '../parts/assembly.ts'

/** The page's assembly module, which is loaded only for assemblies. */
export type AssemblyPart = typeof part

let loaded: AssemblyPart | null = null
let loading: Promise<void> | null = null

/** After this many failures the page suggests a reload. */
const manyTimes = 3

/** Loads the module when it is needed. `isMissing` means that loading has failed repeatedly. */
export function useAssembly(isNeeded: boolean): { part: AssemblyPart | null; isMissing: boolean } {
  const [part, set] = useState(loaded)
  const [failures, fail] = useState(0)
  useEffect(() => {
    if (!isNeeded || part) return
    loading ??= loadPart<AssemblyPart>('assembly', hooks, fail).then((found) => {
      loaded = found
    })
    void loading.then(() => set(loaded))
  }, [isNeeded])
  return { part, isMissing: part === null && failures >= manyTimes }
}
