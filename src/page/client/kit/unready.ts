/** A slow network is no reason to say that the page could not start. That is said only once `load` calls `failed`. */
export async function awaitQuietly<Loaded>(load: (failed: () => void) => Promise<Loaded>): Promise<Loaded> {
  const unready = document.getElementById('unready')
  const hide = (isHidden: boolean): void => void unready?.toggleAttribute('hidden', isHidden)
  hide(true)
  const loaded = await load(() => hide(false))
  hide(false)
  return loaded
}
