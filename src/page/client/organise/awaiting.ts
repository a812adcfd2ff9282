import { useLayoutEffect } from 'preact/hooks'

/** How many components of the section still wait for their data. */
let waiting = 0

/**
 * Keeps the section undrawn, but for its heading and a word that it loads, and `aria-busy` while any of its components waits.
 * Otherwise each answer would push aside the controls below it, perhaps just as one is pressed.
 * Tabs that are already drawn stay, with all above them.
 */
export function useAwaiting(isWaiting: boolean): void {
  useLayoutEffect(() => {
    const section = document.querySelector('main')
    if (!isWaiting || !section) return
    waiting++
    if (!section.hasAttribute('aria-busy')) {
      section.setAttribute('aria-busy', 'true')
      section.dataset['awaiting'] = section.querySelector('.places.tabs') ? 'tab' : 'all'
    }
    return () => {
      waiting--
      // The same render may add a component that waits in turn.
      queueMicrotask(() => {
        if (waiting > 0) return
        section.removeAttribute('aria-busy')
        delete section.dataset['awaiting']
      })
    }
  }, [isWaiting])
}
