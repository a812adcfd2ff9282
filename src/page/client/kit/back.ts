import { useEffect, useRef } from 'preact/hooks'

const isGuarded = (): boolean => (history.state as { guard?: true } | null)?.guard === true

function guard(): void {
  if (!isGuarded()) history.pushState({ ...history.state, guard: true }, '')
}

/**
 * While `isOn`, the browser's back button calls `pressed` and the page stays. That takes an extra entry in the history,
 * which a browser may skip if the user has not touched the page since the last press: nobody is trapped.
 */
export function useBack(isOn: boolean, pressed: () => void): void {
  const latest = useRef(pressed)
  latest.current = pressed
  useEffect(() => {
    if (!isOn) return
    const moved = (): void => {
      if (isGuarded()) return
      guard()
      latest.current()
    }
    guard()
    addEventListener('popstate', moved)
    return () => removeEventListener('popstate', moved)
  }, [isOn])
}
