import { useEffect, useRef } from 'preact/hooks'
import type { Edited } from './edited.ts'

const termsOf = ({ terms, keys, rules, rulesOf }: Edited): Partial<Edited> => ({
  terms,
  keys,
  rules,
  rulesOf,
})

/** Choosing a group brings its last terms, unless the author has changed those that the form offered. */
export function useGroupTerms(
  { id, group }: Edited,
  first: Edited,
  startFor: ((group: number) => Promise<Edited>) | undefined,
  update: (change: (edited: Edited) => Edited) => void,
): void {
  const offered = useRef(first)
  useEffect(() => {
    if (id !== null || group === offered.current.group) return
    const take = (start: Edited): void =>
      update((edited) => {
        const isUntouched = JSON.stringify(termsOf(edited)) === JSON.stringify(termsOf(offered.current))
        if (!isUntouched || edited.group !== group) return edited
        offered.current = { ...start, group }
        return { ...edited, ...termsOf(start) }
      })
    // If they cannot be fetched, the form keeps the terms that it shows.
    startFor?.(group ?? 0).then(take, () => {})
  }, [group])
}
