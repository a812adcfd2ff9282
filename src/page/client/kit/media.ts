import { useEffect, useState } from 'preact/hooks'

/** Whether a media query matches. */
export function useMedia(query: string): boolean {
  const [matches, set] = useState(() => matchMedia(query).matches)
  useEffect(() => {
    const list = matchMedia(query)
    const change = (): void => set(list.matches)
    // The window may have changed since the page was drawn.
    change()
    list.addEventListener('change', change)
    return () => list.removeEventListener('change', change)
  }, [query])
  return matches
}
