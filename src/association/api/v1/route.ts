import type { Context } from 'hono'
import type { ISql } from 'postgres'
import * as v from 'valibot'
import type { Program } from '../../../access/caller.ts'
import { findProgram } from '../../../access/find-caller.ts'
import type { Method, Route, Signature } from '../../../access/route.ts'
import { copyWords, isCopy } from '../../../db/backup/restored.ts'
import { bearerOf } from '../../../edge/tokens/secret.ts'
import { activityTextsIn, readAssociationLanguage } from '../../../secretariat/activity/field-words.ts'
import { type ActivityActor, commandLine, type LoggingOf } from '../../../secretariat/activity/record.ts'
import { tokenActorName } from '../../../activity/actor.ts'
import { actorName } from '../../activity/words.ts'
import { Refusal } from '../../refusal.ts'
import { noteTokenUse } from '../../tokens/store.ts'
import { type ApiDeps, check, readJson } from '../api.ts'
import { explaining } from './explain.ts'

/** What the OpenAPI document needs beyond a route's usual declaration. */
type Described<Answer = v.GenericSchema> = Readonly<{
  operationId: string
  /** The names are in lower case. */
  headers?: v.GenericSchema
  /** Only the fields of this schema leave the server. */
  answer: Answer
}>

export type ProgramRoute<Types extends Signature = Signature> = Route<ApiDeps, Types> & Described

/** A handler logs each of its steps with `performAct`, under the name of `actor`. */
export type ProgramRequest<Query = unknown, Body = unknown> = ApiDeps &
  Readonly<{ c: Context; program: Program; actor: ActivityActor; query: Query; body: Body }>

type Declaration<Verb, Path, Query, Body, Answer> = LoggingOf<NoInfer<Verb>> &
  Described<v.GenericSchema<unknown, Answer>> &
  Readonly<{
    method: Verb
    path: Path
    summary: string
    allows: readonly Program['type'][]
    query?: v.GenericSchema<unknown, Query>
    body?: v.GenericSchema<unknown, Body>
    /** The longest body; by default a megabyte. */
    maxBytes?: number
    handle: (request: ProgramRequest<Query, Body>) => Promise<NoInfer<Answer>>
  }>

/** A parameter that is ignored could turn a dry run into a real one. */
const NoQuery = v.strictObject({})

export const described = <Schema extends v.GenericSchema>(schema: Schema, text: string) =>
  v.pipe(schema, v.description<v.InferOutput<Schema>, string>(text))

function unknownToken(c: Context): Refusal {
  c.header('www-authenticate', 'Bearer')
  return new Refusal(
    401,
    'token',
    'this needs the header "Authorization: Bearer TOKEN", with a token that is not revoked',
  )
}

async function requireProgram(c: Context, { sql, authThrottle, callerOf }: ApiDeps): Promise<Program> {
  const secret = bearerOf(c)
  if (secret === null) throw unknownToken(c)
  const program = await findProgram(sql, secret)
  if (program) return program
  if (await authThrottle.refused(callerOf(c).address)) throw unknownToken(c)
  throw new Refusal(429, 'throttled', 'too many wrong tokens come from this address: wait a minute')
}

async function actorOf(sql: ISql, { name, maker }: Program): Promise<ActivityActor> {
  const by = maker ?? actorName(commandLine, activityTextsIn(await readAssociationLanguage(sql)))
  return { type: 'token', name: tokenActorName(by, name) }
}

/** Declares a route for programs with a token. */
export function programRoute<
  Verb extends Method,
  Path extends `/api/v1/${string}`,
  Query,
  Body,
  Answer extends object,
>(
  declared: Declaration<Verb, Path, Query, Body, Answer>,
): ProgramRoute<{ method: Verb; path: Path; query: Query; body: Body; answer: Answer }> {
  const { method, allows, query: queryFields = NoQuery, body: bodyFields, maxBytes = 1024 * 1024 } = declared

  async function serve(c: Context, deps: ApiDeps): Promise<Response> {
    const { sql } = deps
    const program = await requireProgram(c, deps)
    if (!allows.includes(program.type)) throw new Refusal(403, 'readOnly', 'this token only reads')
    if (method !== 'GET' && (await isCopy(sql))) throw new Refusal(409, 'restoredCopy', copyWords)
    await noteTokenUse(sql, program.id)
    const query = (await explaining(queryFields, () => check(queryFields, c.req.query()))) as Query
    const body = (bodyFields &&
      (await explaining(bodyFields, () => readJson(c, bodyFields, maxBytes, 'trusted')))) as Body
    const transaction: ApiDeps['transaction'] = (work) =>
      deps.transaction(async (tx) => {
        const result = await work(tx)
        // The token may have been revoked while the body arrived, or while the work waited for a lock.
        if (!(await findProgram(tx, bearerOf(c) ?? ''))) throw unknownToken(c)
        return result
      })
    const answer = await declared.handle({
      ...deps,
      transaction,
      c,
      program,
      actor: await actorOf(sql, program),
      query,
      body,
    })
    return c.json(v.parse(declared.answer, answer))
  }

  return { ...declared, serve }
}
