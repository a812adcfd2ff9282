/** Keeps the screen on while the page is visible, if the browser can. Returns the function that lets it sleep again. */
export function stayAwake(): () => void {
  let lock: Promise<WakeLockSentinel | null> = Promise.resolve(null)
  const ask = (): void => {
    lock = lock.then(async (held) => {
      if (held?.released === false || document.visibilityState !== 'visible') return held
      // The browser refuses if the battery is low.
      return (await navigator.wakeLock?.request('screen').catch(() => null)) ?? null
    })
  }
  // Hiding the page releases the lock, and Safari grants one only after a tap.
  const events = ['visibilitychange', 'click']
  for (const event of events) document.addEventListener(event, ask)
  ask()
  return () => {
    for (const event of events) document.removeEventListener(event, ask)
    void lock.then((held) => held?.release())
  }
}
