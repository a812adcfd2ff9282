import { Hono } from 'hono'
import * as v from 'valibot'
import { HttpError } from '../../edge/http/http-error.ts'
import { isName, nameLimits } from '../protocol.ts'
import { type Device, findDevices, findUsers } from '../store/people.ts'
import { type ApiDeps, type ApiEnv, bodyOf, Domain, Name } from './request.ts'

const maxListed = 1000

const Active = v.object({
  domain: Domain,
  users: v.pipe(
    v.array(v.unknown(), 'Invalid or no users'),
    v.maxLength(maxListed, `Too many users, at most ${maxListed}`),
    v.array(Name('user')),
  ),
})

/** `devices` are those of one user, oldest first. */
const activityOf = (devices: readonly Device[]) => ({
  active: devices.length > 0,
  connections: devices.reduce((sum, { nodes }) => sum + nodes, 0),
  clients: devices.map(({ client }) => client),
  since: devices[0]?.since ?? null,
})

/** Routes that report who is online. */
export function peopleRoutes({ sql }: ApiDeps): Hono<ApiEnv> {
  const app = new Hono<ApiEnv>()
  app.get('/active', async function active(c) {
    const { domain, user, client } = c.req.query()
    if (!isName(user, nameLimits.user)) throw new HttpError(400, 'Invalid or no user')
    const devices = await findDevices(sql, c.var.domainOf(domain), [user])
    return c.json(activityOf(devices.filter((device) => device.client === (client ?? device.client))))
  })
  app.post('/active', async function activeOfMany(c) {
    const { domain, users } = await bodyOf(c, Active)
    const found = new Map(users.map((user): [string, Device[]] => [user, []]))
    for (const device of await findDevices(sql, c.var.domainOf(domain), users))
      found.get(device.user)?.push(device)
    return c.json({ users: Array.from(found, ([user, devices]) => ({ user, ...activityOf(devices) })) })
  })
  app.get('/users', async function users(c) {
    const { domain, after = '', limit = '100' } = c.req.query()
    if (!/^\d{1,4}$/.test(limit) || Number(limit) > maxListed)
      throw new HttpError(400, `limit is a number up to ${maxListed}`)
    if (after !== '' && !isName(after, nameLimits.user)) throw new HttpError(400, 'Invalid after')
    return c.json({ users: await findUsers(sql, c.var.domainOf(domain), after, Number(limit)) })
  })
  app.get('/connections', async function connections(c) {
    const { domain, user } = c.req.query()
    if (!isName(user, nameLimits.user)) throw new HttpError(400, 'Invalid or no user')
    return c.json(await c.var.service.reach.connections(c.var.domainOf(domain), user))
  })
  return app
}
