/**
 * When a focused element is removed, browsers drop the focus and keyboard users start at the top again. This moves it
 * to a focusable ancestor or the next heading. A component that knows a better target moves it first (`useFocusAfter`
 * of the meeting).
 */
export function keepFocus(): void {
  let around: Element[] = []
  document.addEventListener('focusin', ({ target }) => {
    around = []
    for (let one = target as Element | null; one; one = one.parentElement) around.push(one)
  })
  const isLost = (): boolean => document.activeElement === document.body && around[0]?.isConnected === false
  new MutationObserver(() => {
    if (!isLost()) return
    requestAnimationFrame(() => {
      if (!isLost()) return
      for (const one of around) {
        if (!one.isConnected) continue
        const next = one.matches('[tabindex]') ? one : one.querySelector('h1, h2, h3')
        if (!(next instanceof HTMLElement)) continue
        if (next !== one) next.tabIndex = -1
        return next.focus({ preventScroll: true })
      }
    })
  }).observe(document.body, { childList: true, subtree: true })
}
