import { socketUrl } from '../../kit/module/server-url.ts'
import type * as api from './api.ts'
import { Meeting } from './meeting.ts'

export { Refusal } from '../../kit/module/refusal.ts'

/** The module's entry point: see api.ts. */
export const connect: typeof api.connect = ({ url, meeting, key, after = 0 }) => {
  // The server answers such an address with a status that a websocket does not show.
  if (!/^\d+\/(?!handle-)[\w-]{54}$/.test(`${meeting}/${key}`))
    throw new TypeError("connect() needs a meeting's id and the key from a member's link, which is no handle")
  return new Meeting(`${socketUrl(url, import.meta.url, 'ws/meeting')}/${meeting}`, key, after)
}
