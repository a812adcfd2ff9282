// Hono's middleware for this costs each request a layer, and behind a proxy a `Headers` object.

import { randomUUID } from 'node:crypto'
import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'

const header = 'x-request-id'
const variable = 'requestId'

/** The request's id in the log. Most requests log nothing, so it is made when it is first needed. */
export function requestIdOf(c: Context): string {
  // 48 random bits. randomUUID caches entropy; randomBytes fetches it on every call, which is much slower.
  if (c.get(variable) === undefined) c.set(variable, randomUUID().slice(0, 13))
  return c.get(variable) as string
}

/** Takes the proxy's id if it is fit for the log, and names the id in the response, so that the two logs can be correlated. */
export function shareIdWithProxy(c: Context): void {
  const given = c.req.header(header) ?? ''
  if (/^[\w=-]{1,64}$/.test(given)) c.set(variable, given)
  // An upgrade has no response object.
  const { outgoing } = c.env as Partial<HttpBindings>
  outgoing?.setHeader(header, requestIdOf(c))
}
