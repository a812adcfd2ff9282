import { Hono } from 'hono'
import * as v from 'valibot'
import { HttpError } from '../../edge/http/http-error.ts'
import { isShallow, jsonOf } from '../protocol.ts'
import {
  answerError,
  type ApiDeps,
  type ApiEnv,
  authenticate,
  bodyOf,
  Domain,
  fieldsOf,
  Name,
  textOf,
} from './request.ts'
import { eventRoutes } from './events.ts'
import { linkRoutes } from './links.ts'
import { peopleRoutes } from './people.ts'
import { sessionRoutes } from './sessions.ts'

const maxEvent = 64 * 1024
const maxTargets = 1000
const maxConfirmMs = 5000
const maxNesting = 64

const Someone = {
  user: Name('user'),
  client: v.optional(Name('client')),
  sid: v.optional(v.string('Invalid sid')),
}
const Send = v.object({
  domain: Domain,
  to: v.optional(
    v.pipe(
      v.array(v.unknown(), 'Invalid to'),
      v.maxLength(maxTargets, `Too many in to, at most ${maxTargets}`),
      v.array(v.object(Someone, 'Invalid to')),
    ),
  ),
  user: v.optional(Name('user')),
  client: v.optional(Name('client')),
  event: v.pipe(
    v.array(v.unknown(), 'Invalid or no event'),
    v.check(
      (event) => typeof event[0] === 'string' && event.every((part) => isShallow(part, maxNesting)),
      'An event is a list that begins with its name',
    ),
  ),
  except: v.optional(v.string('Invalid except')),
  confirm: v.optional(
    v.pipe(
      v.number('Invalid confirm'),
      v.minValue(0, 'Invalid confirm'),
      v.maxValue(maxConfirmMs, `confirm is at most ${maxConfirmMs} milliseconds`),
    ),
  ),
})
const Kick = v.object({ domain: Domain, ...Someone, again: v.optional(v.boolean('Invalid again'), false) })

/** The HTTP API for applications (docs/clients/presence.md). */
export function apiRoutes(deps: ApiDeps): Hono {
  const app = new Hono<ApiEnv>().basePath('/presence')
  app.onError((error, c) => answerError(c, error, deps))
  const known = authenticate(deps)
  const paths = [
    'send',
    'active',
    'users',
    'connections',
    'kick',
    'logout',
    'sessions/*',
    'events',
    'links/*',
  ]
  for (const path of paths) app.use(`/${path}`, known)
  app.post('/send', async function send(c) {
    const text = await textOf(c)
    const { domain, to, user, client, except = null, confirm = null } = fieldsOf(text, Send)
    const event = jsonOf(text, 'event') ?? ''
    if (Buffer.byteLength(event) > maxEvent)
      throw new HttpError(400, `Event too long, at most ${maxEvent} bytes`)
    const targets = to ?? (user === undefined ? null : [{ user, client }])
    if (!targets) throw new HttpError(400, 'Invalid or no user')
    const [service, domainOf] = [c.get('service'), c.get('domainOf')]
    return c.json(
      await service.reach.send({ domain: domainOf(domain), targets, event, except, confirmMs: confirm }),
    )
  })
  app.post('/kick', async function kick(c) {
    const { domain, again, ...target } = await bodyOf(c, Kick)
    const reason = again ? 'elsewhere' : 'kicked'
    return c.json(await c.var.service.reach.kick(c.var.domainOf(domain), [target], reason))
  })
  app.route('/', peopleRoutes(deps))
  app.route('/', sessionRoutes(deps))
  app.route('/', eventRoutes(deps))
  app.route('/', linkRoutes(deps))
  const routes = new Hono()
  routes.route('/', app)
  return routes
}
