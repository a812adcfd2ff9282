import type { Node } from '../hub/door.ts'
import { burst } from '../hub/rate.ts'
import type { Telling } from './commands.ts'
import type { Endpoint } from './endpoint.ts'
import type { PresenceConfig } from './flags.ts'
import { queryOf } from './links.ts'
import { maxQueryBytes, maxWatched } from './protocol.ts'

/** The first messages for a websocket: its welcome, the events after number `after`, and the buffered peer messages. */
export function welcomeOf(
  endpoint: Endpoint,
  after: number,
  resumed: boolean,
  { node, config }: Readonly<{ node: Node; config: PresenceConfig }>,
): Telling[] {
  const { version, ratePerSecond } = node
  const { graceMs, iceServers } = config
  const { domain, user, client: device, domestic } = endpoint.identity
  const missed = endpoint.after(after)
  const welcome: Telling = {
    type: 'welcome',
    version,
    now: Date.now(),
    sid: endpoint.sid,
    domain,
    user,
    client: device,
    domestic,
    resume: endpoint.resumeKey,
    resumed: resumed && missed !== null,
    graceSeconds: graceMs / 1000,
    limits: { burst, perSecond: ratePerSecond(), watched: maxWatched, queryBytes: maxQueryBytes },
    links: [...endpoint.links.values()].map((link) => ({
      token: link.token,
      queryJson: queryOf(endpoint, link),
      ...(endpoint.crowds.has(link.token) && { crowd: true }),
    })),
    iceServers,
  }
  const events = (missed ?? endpoint.kept).map(({ n, event }): Telling => ({ type: 'event', n, event }))
  return [welcome, ...events, ...endpoint.missed()]
}
