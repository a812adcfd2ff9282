/**
 * Whether the server refuses this page's origin (`-origin`) for the websocket at `address`. Browsers hide why a
 * websocket was refused, so the page asks over HTTP. Returns false if the server does not answer.
 */
export async function isRefusedHere(address: string): Promise<boolean> {
  try {
    const response = await fetch(address.replace(/^ws/, 'http'), {
      headers: { 'x-page-origin': location.origin },
      cache: 'no-store',
    })
    return response.status === 403 && (await response.text()).includes('origin not allowed')
  } catch {
    return false
  }
}
