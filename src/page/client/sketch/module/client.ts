import { socketUrl } from '../../kit/module/server-url.ts'
import type * as api from './api.ts'
import { SharedDocument } from './document.ts'

export { Refusal } from '../../kit/module/refusal.ts'

/** The module's entry point: see api.ts. */
export const connect: typeof api.connect = (options) => {
  const url = socketUrl(options.url, import.meta.url, 'socket')
  const shared: SharedDocument = new SharedDocument(
    { ...options, url },
    (obstacle) => obstacle === 'origin' && shared.end(obstacle),
  )
  return shared
}
