import type * as api from './api.ts'
import { Presence, Refusal } from './presence.ts'

export { Refusal }

/** The module's entry point: see api.ts. */
export const connect: typeof api.connect = (options = {}) => {
  const url = new URL('../ws/presence', import.meta.url)
  url.protocol = url.protocol.replace('http', 'ws')
  return new Presence({ url: url.href, ...options })
}
