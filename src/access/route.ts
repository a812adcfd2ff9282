// What every declared route says about itself. The guards, the pages' types, docs/reference/routes.md and the record of
// the interface all follow from it.

import type { Context, Hono, MiddlewareHandler } from 'hono'
import type { GenericSchema } from 'valibot'
import type { CallerType } from './caller.ts'

export type Method = 'GET' | 'POST' | 'PUT' | 'DELETE'

/** A route as its clients see it. `answer` is `Response` for a page, a file or a redirect. */
export type Signature = { method: Method; path: string; query: unknown; body: unknown; answer: unknown }

export type Route<Deps, Types extends Signature = Signature> = Readonly<{
  method: Method
  /** A parameter without a pattern, as in `/groups/:group`, is an id. `/join?list` takes only requests whose query has that field. */
  path: string
  summary: string
  allows: readonly (CallerType | 'anybody')[]
  /** Its entry in the activity log, or why it has none. */
  log?: string | ((request: never) => string | null)
  unlogged?: string
  /** Set if a request that repeats a form's id does not act again (secretariat/form-requests.ts). */
  once?: object | true
  query?: GenericSchema | undefined
  /** A schema for JSON, or `file` for the bytes as they are. */
  body?: GenericSchema | 'file' | undefined
  /** Checks the caller, and only then reads the request and answers it. */
  serve: (c: Context, deps: Deps) => Promise<Response>
  /** Never set. It carries the types to `SignaturesOf`. */
  signature?: Types
}>

/** The union of the signatures in a table of routes. */
export type SignaturesOf<Table extends readonly Route<never>[]> = NonNullable<Table[number]['signature']>

/** `before` runs ahead of each route, and may answer in its place. */
export function addRoutes<Deps>(
  app: Hono,
  prefix: string,
  table: readonly Route<Deps>[],
  deps: Deps,
  before?: MiddlewareHandler,
): void {
  for (const { method, path, serve } of table) {
    const field = /\?(\w+)$/.exec(path)?.[1]
    const pattern = prefix + path.replace(/\?\w+$/, '').replace(/:\w+(?=\/|$)/g, '$&{[0-9]+}')
    if (before) app.on(method, pattern, before)
    app.on(method, pattern, (c, next) =>
      field && c.req.query(field) === undefined ? next() : serve(c, deps),
    )
  }
}
