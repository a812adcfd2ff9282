import { Hono } from 'hono'
import { upgradeRoute, type UpgradeDeps } from '../edge/sockets/upgrade.ts'
import type { MeetingHub } from './hub.ts'
import { Client, type ClientDeps } from './live/client.ts'
import { toId } from './http/readers.ts'

export type MeetingRouteDeps = UpgradeDeps &
  ClientDeps & {
    /** The hub, while this process serves the meetings. */
    hub: () => MeetingHub | null
    /** The pages' public base URL; null if unknown. */
    publicUrl: string | null
  }

const path = '/ws/meeting/:meeting{[0-9]+}/:key{[A-Za-z0-9_-]{54}}/:rest{(?:hall/|booth/)?[0-9]+}'

/** The websocket routes of the meeting door for members, screens and the booth (docs/clients/protocol.md, Connecting and Screens). */
export function meetingRoutes(deps: MeetingRouteDeps): Hono {
  const { hub, publicUrl } = deps
  const app = new Hono()
  app.get(
    path,
    ...upgradeRoute(deps, {
      name: 'meeting',
      closed: () => (hub() ? null : 'the meetings are not served here now'),
      upgrade(c) {
        const { meeting, key, rest } = c.req.param() as Record<'meeting' | 'key' | 'rest', string>
        const [first = '', screen] = rest.split('/').reverse()
        const page = publicUrl && `${publicUrl}/meeting/${meeting}/${key}`
        const wantsNewestFirst = first === '0' && c.req.query('history') === 'newest'
        const wantsBrief = c.req.query('crowd') === 'brief'
        const wantsChanges = c.req.query('amendments') === 'changes'
        const entry = (['opened', 'reconnected'] as const).find((one) => one === c.req.query('page'))
        const since = entry === 'reconnected' ? Number(c.req.query('since')) : Number.NaN
        return (socket) => {
          const client = new Client(socket, deps, {
            screenKey: screen ? key : '',
            isBooth: screen === 'booth',
            page,
            wantsNewestFirst,
            wantsBrief,
            wantsChanges,
            entry,
            openedAt: Number.isSafeInteger(since) ? since : Date.now(),
          })
          const serving = hub()
          if (serving) serving.join({ client, meeting: toId(meeting), key, first: toId(first) })
          else client.close()
          return client
        }
      },
    }),
  )
  return app
}
