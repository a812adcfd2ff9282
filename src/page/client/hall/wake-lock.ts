/** Keeps the screen on while the page is visible, if the browser can: nobody touches it for hours. */
export function stayAwake(): void {
  const ask = (): void => {
    if (document.visibilityState === 'visible')
      // The browser refuses if the battery is low.
      void navigator.wakeLock?.request('screen').catch(() => undefined)
  }
  document.addEventListener('visibilitychange', ask)
  ask()
}
