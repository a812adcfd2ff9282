import type { Context } from 'hono'
import type { Sql } from 'postgres'
import type { CallerOf, MeetingCaller } from '../../access/caller.ts'
import type { Method, Route } from '../../access/route.ts'
import type { Retry } from '../../db/contention.ts'
import type { ConnectionLimits } from '../../edge/http/connection-limits.ts'
import { isOwnForm } from '../../edge/http/own-page.ts'
import type { Logging } from '../../secretariat/activity/record.ts'
import { formRequestOf } from '../../secretariat/form-requests.ts'
import type { Language } from '../../texts/languages.ts'
import type { Signer } from '../minutes/sign.ts'
import { chooseWords } from '../documents/record/words.ts'
import type { Log } from '../events.ts'
import type { BallotLists } from '../store/ballot-lists.ts'
import type { Readers } from './readers.ts'
import { type Admission, denyReader, readerHeaders } from './readers.ts'

export type HttpDeps = Readonly<{
  sql: Sql
  retrier: () => Retry
  /** Runs the queries of readers one at a time. */
  read: Retry
  clock: () => number
  log: Log
  connectionLimits: ConnectionLimits
  readers: Readers
  lists: BallotLists
  signer: Signer | null
  publicUrl: string | null
  isStandby: () => boolean
}>

/** What a handler gets, once its caller is admitted. */
export type KeyRequest<Type extends MeetingCaller['type'] = MeetingCaller['type']> = HttpDeps &
  Readonly<{ c: Context; caller: CallerOf<Type> }>

/** What every route below /meeting/ID/KEY/ declares. */
export type KeyDeclaration<Type extends MeetingCaller['type'], Path extends string> = Admission<Type> &
  Readonly<{ path: Path; summary: string }>

/** A change names the entry of the activity log that its handler writes, or says why it needs none. */
type Logged<Verb> = Verb extends 'GET' ? unknown : Logging

type Declaration<Type extends MeetingCaller['type'], Verb, Path extends string, Answer> = KeyDeclaration<
  Type,
  Path
> &
  Logged<NoInfer<Verb>> &
  Readonly<{
    method: Verb
    /** The text of a 404, which an unknown key gets too. */
    unknown: string | ((c: Context) => string)
    /** The text of a 403. */
    forbidden?: (language: Language) => string
    /** The longest form that is posted, and what to do about a longer one. */
    form?: { maxBytes: number; advice?: string }
    /** A plain form cannot send a header, so its id is `?request=`. The handler gets `formRequest` for its transaction. */
    once?: true
    /** Returns data, a `Response`, or null if there is no such thing. */
    handle: (request: KeyRequest<Type>, form: Buffer, formRequest: string | null) => Promise<Answer | null>
  }>

export const languageOf = (c: Context): Language =>
  chooseWords(c.req.header('accept-language') ?? '').language

/** Declares a route that refuses in plain text. */
export function keyRoute<
  Type extends MeetingCaller['type'],
  Verb extends Method,
  Path extends string,
  Answer extends object,
>(
  declared: Declaration<Type, Verb, Path, Answer>,
): Route<HttpDeps, { method: Verb; path: Path; query: undefined; body: undefined; answer: Answer }> {
  const { method, unknown, forbidden, form, handle } = declared

  async function answer(request: KeyRequest<Type>): Promise<object | null> {
    if (!form) return await handle(request, Buffer.alloc(0), null)
    const { c, readers, caller } = request
    const body = await readers.readBody(c, declared, caller, form.maxBytes)
    const id = declared.once && c.req.query('request')
    // The key in the path names the caller.
    if (body) return await handle(request, body, formRequestOf(id, c.req.path, null, body))
    return c.text(
      `at most ${form.maxBytes} bytes${form.advice ? `: ${form.advice}` : ''}\n`,
      413,
      readerHeaders,
    )
  }

  async function serve(c: Context, deps: HttpDeps): Promise<Response> {
    if (method !== 'GET' && !isOwnForm(c, deps.publicUrl))
      return c.text('The request comes from another site\n', 403)
    const found = await deps.readers.admit<Type, object>(
      c,
      declared,
      (caller) => answer({ ...deps, c, caller }),
      () => (forbidden ? c.text(`${forbidden(languageOf(c))}\n`, 403, readerHeaders) : 'unknown'),
    )
    if (typeof found === 'string')
      return denyReader(c, found, typeof unknown === 'string' ? unknown : unknown(c))
    return found instanceof Response ? found : c.json(found, 200, readerHeaders)
  }

  return { ...declared, serve }
}
