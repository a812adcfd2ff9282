import { socketUrl } from '../../kit/module/server-url.ts'
import type * as api from './api.ts'
import { Presence, Refusal } from './presence.ts'

export { Refusal }

/** The module's entry point: see api.ts. */
export const connect: typeof api.connect = (options = {}) =>
  new Presence({ ...options, url: socketUrl(options.url, import.meta.url, 'ws/presence') })
