// Declares the routes of written votes, which answer and refuse in JSON (docs/clients/long-votes.md).

import type { Context } from 'hono'
import type { TransactionSql } from 'postgres'
import type * as v from 'valibot'
import type { CallerOf, MeetingCaller } from '../../access/caller.ts'
import type { Method, Route } from '../../access/route.ts'
import { allowSavedPage, isFromOwnPage, isOwnForm } from '../../edge/http/own-page.ts'
import { sendingMs } from '../../edge/http/request-body.ts'
import { fieldBounds } from '../../edge/text/json.ts'
import { parseObject, readFields } from '../../hub/json.ts'
import type { LoggingOf } from '../../secretariat/activity/record.ts'
import { inBacklog, reportUntilIdle } from '../long/backlog.ts'
import { accepted, Refused, refused } from '../long/refused.ts'
import { noteIfRefused } from '../long/refused-writes.ts'
import { areTooManyWaiting, transactInTurn } from '../long/turns.ts'
import { confirmCaller, denyReader, readerHeaders } from './readers.ts'
import type { HttpDeps, KeyDeclaration, KeyRequest } from './route.ts'
import { writeAnswer } from './written-fields.ts'

export type VoteRequest<Type extends MeetingCaller['type'], Body = unknown> = KeyRequest<Type> &
  Readonly<{
    transaction: <T>(work: (tx: TransactionSql) => Promise<T>) => Promise<T>
    /** Call it once the vote is locked. It ends a request whose link was replaced while it waited. */
    confirmCaller: (tx: TransactionSql) => Promise<void>
    /** The time since the request arrived, in a route with `countsByArrival`. */
    waitedMs: () => number
    /** Reads the declared body. By default it may be as long as nginx allows. */
    readBody: (maxBytes?: number) => Promise<Body>
  }>

type Declaration<
  Type extends MeetingCaller['type'],
  Verb,
  Path extends string,
  Body extends v.GenericSchema,
  Answer,
> = KeyDeclaration<Type, Path> &
  LoggingOf<NoInfer<Verb>> &
  Readonly<{
    method: Verb
    body?: Body
    /** Set if no vote may close while this request, which arrived in time, waits. */
    countsByArrival?: true
    /** Set if it is for tellers, whose page may be a saved file. */
    isForTellers?: true
    /** Returns null if there is no such vote. */
    handle: (request: VoteRequest<Type, v.InferOutput<Body>>) => Promise<Answer | null>
  }>

export type VoteRoute<Verb extends Method, Path extends string, Body extends v.GenericSchema, Answer> = Route<
  HttpDeps,
  { method: Verb; path: Path; query: undefined; body: v.InferInput<Body>; answer: Answer }
>

const usualMaxBytes = 1024 * 1024
const decoder = new TextDecoder()

export function refuse(c: Context, { rejection: { code, text, values }, status }: Refused): Response {
  if (status === 503) c.header('retry-after', '5')
  return c.json({ code, text, values }, status, readerHeaders)
}

/** Old browsers hide the origin of a page's requests, as all do for a form. Another site cannot make them send JSON. */
function isOwnRequest(c: Context, publicUrl: string | null): boolean {
  const isJson = c.req.header('content-type')?.startsWith('application/json')
  return isJson ? isOwnForm(c, publicUrl) : isFromOwnPage(c, publicUrl)
}

export function voteRoute<
  Type extends MeetingCaller['type'],
  Verb extends Method,
  Path extends string,
  Answer extends object,
  Body extends v.GenericSchema = v.UndefinedSchema<undefined>,
>(declared: Declaration<Type, Verb, Path, Body, Answer>): VoteRoute<Verb, Path, Body, Answer> {
  const { method, allows, body: schema, countsByArrival, isForTellers, handle } = declared

  function forbid(caller: MeetingCaller): never {
    if (isForTellers) throw refused('notTeller')
    if (caller.type === 'chair') throw refused('notOrganiser')
    throw refused(allows.includes('member' as Type) ? 'notMember' : 'notOfficer')
  }

  async function readBody({ c, readers, caller }: KeyRequest, max?: number): Promise<v.InferOutput<Body>> {
    const bytes = await readers.readBody(c, declared, caller, max ?? usualMaxBytes)
    if (!bytes) throw max === undefined ? refused('tooLarge') : refused('bodyTooLarge', { max })
    const text = decoder.decode(bytes)
    return schema && accepted(readFields(schema, accepted(parseObject(text, fieldBounds(text)))))
  }

  async function answer(c: Context, deps: HttpDeps, waitedMs: () => number): Promise<Response> {
    if (areTooManyWaiting()) return denyReader(c, 'unavailable', '')
    const open = (caller: CallerOf<Type>): Promise<Answer | null> => {
      const request = { ...deps, c, caller }
      return handle({
        ...request,
        transaction(work) {
          const done = transactInTurn({ sql: deps.sql, retry: deps.retrier() }, caller.meeting, work)
          return countsByArrival ? noteIfRefused(deps.sql, waitedMs, done) : done
        },
        confirmCaller: (tx) => confirmCaller(tx, c, declared, caller),
        waitedMs,
        readBody: (max) => readBody(request, max),
      })
    }
    try {
      const data = await deps.readers.admit<Type, object>(c, declared, open, forbid)
      return typeof data === 'string'
        ? denyReader(c, data, 'There is no such vote')
        : c.body(writeAnswer(data), 200, { ...readerHeaders, 'content-type': 'application/json' })
    } catch (error) {
      if (error instanceof Refused) return refuse(c, error)
      throw error
    }
  }

  async function serve(c: Context, deps: HttpDeps): Promise<Response> {
    const isSavedPage = isForTellers && allowSavedPage(c)
    if (method !== 'GET' && !isSavedPage && !isOwnRequest(c, deps.publicUrl))
      return refuse(c, refused('otherOrigin'))
    if (!countsByArrival) return await answer(c, deps, () => 0)
    return await inBacklog(
      () => deps.clock() - sendingMs(c),
      (waitedMs) => {
        if (deps.isStandby()) void reportUntilIdle(deps.sql)
        return answer(c, deps, waitedMs)
      },
    )
  }

  return { ...declared, serve }
}
