// A page with a ballot has this in its head. It runs while the rest of the page is still arriving, so that a slow line
// never stands idle. The key is asked for first, since two more round trips wait for it.
import { preload } from './files.ts'
import { hasHandle } from './key.ts'

if (hasHandle())
  // oxlint-disable-next-line no-restricted-globals -- `loadOwnKey` limits the wait, and asks again
  window.earlyKey = fetch(location.pathname, { cache: 'no-store', headers: { 'plenum-cookie': 'read' } })
    .then((answer) => answer.text())
    .catch(() => '')

preload('page')
// The server names the parts in the one header that a script can read. Old browsers, and all on plain http, do not show it.
const [visit] = performance.getEntriesByType('navigation') as Partial<PerformanceNavigationTiming>[]
for (const { name } of visit?.serverTiming ?? []) preload(name)
