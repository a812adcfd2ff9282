import type { Context } from 'hono'
import * as v from 'valibot'
import type { Route } from '../../../access/route.ts'
import type { ApiDeps } from '../api.ts'

type Declaration<Deps> = Readonly<{
  path: string
  /** The summary of each method that it has. */
  methods: Readonly<{ GET: string; POST?: string }>
  allows: Route<Deps>['allows']
  /** The fields of its query, and of the form that is posted. A page answers whatever they hold. */
  query?: readonly string[]
  form?: readonly string[]
  /** It checks the caller itself, because each page has its own words for a link that has ended. */
  serve: (c: Context, deps: Deps) => Promise<Response>
}>

const textFields = (names: readonly string[]): v.GenericSchema =>
  v.object(Object.fromEntries(names.map((name) => [name, v.optional(v.string())])))

/** Declares a page for members or for the public, and the route that takes its form. */
export function pageRoutes<Deps = ApiDeps>({
  methods,
  query,
  form,
  ...declared
}: Declaration<Deps>): Route<Deps>[] {
  const page: Route<Deps> = {
    ...declared,
    method: 'GET',
    summary: methods.GET,
    query: query && textFields(query),
  }
  if (methods.POST === undefined) return [page]
  return [page, { ...page, method: 'POST', summary: methods.POST, body: form && textFields(form) }]
}
