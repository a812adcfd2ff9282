import { Hono } from 'hono'
import * as v from 'valibot'
import { HttpError } from '../../edge/http/http-error.ts'
import { isShallow, jsonOf } from '../protocol.ts'
import { connect, tooManyLinks } from '../store/links.ts'
import { type ApiDeps, type ApiEnv, Domain, fieldsOf, Name, textOf } from './request.ts'

const maxInfo = 8192
const Info = v.optional(v.custom<unknown>((info) => isShallow(info, 64), 'Invalid info'))
const Party = v.pipe(
  v.object(
    { user: Name('user'), client: v.optional(v.nullable(Name('client')), null) },
    'Invalid or no party',
  ),
)
const Draft = v.object({ domain: Domain, a: Party, b: Party, aInfo: Info, bInfo: Info })

/** Routes with which the application creates and deletes links. */
export function linkRoutes({ sql }: ApiDeps): Hono<ApiEnv> {
  const app = new Hono<ApiEnv>()
  app.post('/links', async function link(c) {
    const text = await textOf(c)
    const { domain, a, b } = fieldsOf(text, Draft)
    const aInfo = jsonOf(text, 'aInfo') ?? JSON.stringify({ user: a.user })
    const bInfo = jsonOf(text, 'bInfo') ?? JSON.stringify({ user: b.user })
    if (Math.max(aInfo.length, bInfo.length) > maxInfo)
      throw new HttpError(400, `Info too long, at most ${maxInfo} characters`)
    if ((a.client === null) !== (b.client === null))
      throw new HttpError(400, 'People are linked with people, and devices with devices')
    if (a.user === b.user && a.client === b.client) throw new HttpError(400, 'Both are the same')
    // Each side's query is the other side's info.
    const queries = [bInfo, aInfo] as const
    const made = await connect(sql, c.var.domainOf(domain), [a, b], queries, false)
    if (made === 'OFFLINE') throw new HttpError(409, 'Both have to be online')
    if (made === 'LIMIT') throw new HttpError(409, tooManyLinks(a))
    c.var.service.links.linked(made.link, null)
    return c.json({ token: made.link.token }, 201)
  })
  app.delete('/links/:token', async function unlink(c) {
    const domain = c.var.domainOf(c.req.query('domain'))
    const token = c.req.param('token')
    const isDone = !token.includes('\0') && (await c.var.service.links.unlink(domain, token))
    if (!isDone) throw new HttpError(404, 'There is no such link')
    return c.json({})
  })
  return app
}
