import type { Context } from 'hono'
import type * as v from 'valibot'
import type { Organiser } from '../../access/caller.ts'
import type { Method, Route } from '../../access/route.ts'
import { sendingMs } from '../../edge/http/request-body.ts'
import { aboutOf, actOf, type LoggingOf, recordReading } from '../../secretariat/activity/record.ts'
import { formRequestOf } from '../../secretariat/form-requests.ts'
import { performAct } from '../activity/tell.ts'
import { notAllowed } from '../refusal.ts'
import { guarded } from './advance.ts'
import { type ApiDeps, check, idOf, readBytes, readJson } from './api.ts'
import { requireOwnMeeting } from './group-scope.ts'
import { actingOnce, Repeated, type RepeatingOf } from './once.ts'
import { requireOrganiser } from './session.ts'

type ParamsOf<Path extends string> = Path extends `${string}:${infer Name}/${infer Rest}`
  ? Name | ParamsOf<Rest>
  : Path extends `${string}:${infer Name}`
    ? Name
    : never

type BodyForm = Route<never>['body']

type Sent<Form> = Form extends v.GenericSchema ? v.InferInput<Form> : Form extends 'file' ? Blob : undefined
type Read<Form> = Form extends v.GenericSchema
  ? v.InferOutput<Form>
  : Form extends 'file'
    ? Buffer
    : undefined

/** What a handler gets. The caller is admitted, and the query and the body are valid. */
export type ApiRequest<Param extends string = never, Query = unknown, Body = unknown> = ApiDeps &
  Readonly<{ c: Context; caller: Organiser; params: Record<Param, number>; query: Query; body: Body }>

type Declaration<Verb, Path extends string, Query, Body, Answer> = LoggingOf<
  NoInfer<Verb>,
  { query: Read<Query>; body: Read<Body> }
> &
  RepeatingOf<NoInfer<Verb>, NoInfer<Answer>> &
  Readonly<{
    method: Verb
    path: Path
    summary: string
    allows: readonly Organiser['type'][]
    query?: Query
    body?: Body
    /** The longest body; by default a megabyte. */
    maxBytes?: number
    /** Set if it can change what votes in advance have answered, or who has cast them. */
    guardsAdvance?: true
    /** Returns the answer as data, as a `Response`, or nothing for `{}`. */
    handle: (request: ApiRequest<ParamsOf<Path>, Read<Query>, Read<Body>>) => Promise<Answer>
  }>

async function readDeclaredBody(c: Context, form: BodyForm, maxBytes = 1024 * 1024): Promise<unknown> {
  if (form === undefined) return undefined
  return form === 'file'
    ? await readBytes(c, maxBytes, 'trusted')
    : await readJson(c, form, maxBytes, 'trusted')
}

/** Null unless a page or a program has sent an id. */
function requestOf(c: Context, caller: Organiser, query: unknown, body: unknown): string | null {
  const id = c.req.header('idempotency-key')
  return body instanceof Buffer
    ? formRequestOf(id, caller.id, [c.req.path, query], body)
    : formRequestOf(id, caller.id, [c.req.path, query, body])
}

/** Declares a route below /organise/api. */
export function route<
  Verb extends Method,
  Path extends string,
  Answer,
  Query extends v.GenericSchema | undefined = undefined,
  Body extends BodyForm = undefined,
>(
  declared: Declaration<Verb, Path, Query, Body, Answer>,
): Route<ApiDeps, { method: Verb; path: Path; query: Sent<Query>; body: Sent<Body>; answer: Answer }> {
  async function admit(c: Context, deps: ApiDeps): Promise<Organiser> {
    const caller = await requireOrganiser(c, deps)
    if (!declared.allows.includes(caller.type)) throw notAllowed()
    if (c.req.param('meeting') !== undefined) await requireOwnMeeting(deps.sql, caller, idOf(c, 'meeting'))
    return caller
  }

  async function serve(c: Context, deps: ApiDeps): Promise<Response> {
    const caller = await admit(c, deps)
    const query = (declared.query && check(declared.query, c.req.query())) as Read<Query>
    const body = (await readDeclaredBody(c, declared.body, declared.maxBytes)) as Read<Body>
    // A body can take minutes, in which its sender may have been removed.
    if (sendingMs(c) > 0) await admit(c, deps)
    const ids = Object.keys(c.req.param()).map((name) => [name, idOf(c, name)])
    const params = Object.fromEntries(ids) as Record<ParamsOf<Path>, number>
    const act = actOf(declared, { query, body })
    const actor = { type: 'organiser', name: caller.name } as const
    const entry = act && { actor, act, meeting: idOf(c, 'meeting'), ...aboutOf(params, body, query) }
    const { once } = declared
    const request = once && requestOf(c, caller, query, body)
    let isLogged = false
    const transaction: ApiDeps['transaction'] = (work) => {
      if (!declared.log && !declared.unlogged)
        throw new Error(`${declared.path} names no entry of the activity log`)
      const whole = declared.guardsAdvance ? guarded(c, work) : work
      isLogged = true
      const logged: typeof work = (tx) => (entry ? performAct(tx, entry, () => whole(tx)) : whole(tx))
      return deps.transaction(
        request ? actingOnce(request, once, idOf(c, 'meeting') || null, logged) : logged,
      )
    }
    const answer = await declared
      .handle({ ...deps, transaction, c, caller, params, query, body })
      .catch((error: unknown) => {
        if (error instanceof Repeated) return error.answer
        throw error
      })
    if (entry && !isLogged) await deps.transaction((tx) => recordReading(tx, entry))
    return answer instanceof Response ? answer : c.json(answer ?? {})
  }

  return { ...declared, serve }
}
