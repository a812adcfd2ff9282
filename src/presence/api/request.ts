import type { Context, MiddlewareHandler } from 'hono'
import * as v from 'valibot'
import { readBodyText } from '../../edge/http/request-body.ts'
import { isRefused } from '../../db/failure.ts'
import { describeError } from '../../db/pool.ts'
import { HttpError } from '../../edge/http/http-error.ts'
import { bearerOf, hashOf } from '../../edge/tokens/secret.ts'
import type { Edge } from '../../hub/door.ts'
import { parseObject, readFields } from '../../hub/json.ts'
import { isRejection } from '../../hub/rejection.ts'
import type { Log } from '../events.ts'
import type { ApiKey, PresenceConfig } from '../flags.ts'
import { isName, nameLimits } from '../protocol.ts'
import type { PresenceService } from '../service.ts'

export type ApiDeps = Edge & Readonly<{ config: PresenceConfig; service: () => PresenceService | null }>

/** The context of an authenticated request. `domainOf`: the domain that it is about. */
export type ApiEnv = {
  Variables: { service: PresenceService; domainOf: (given: string | undefined) => string }
}

export const Name = (field: keyof typeof nameLimits) =>
  v.custom<string>((text) => isName(text, nameLimits[field]), `Invalid or no ${field}`)
export const Domain = v.optional(v.pipe(Name('domain')))

const maxBody = 1024 * 1024

/** Parses the JSON body and validates it with `schema`. Throws `HttpError`. */
export async function bodyOf<Schema extends v.GenericSchema>(
  c: Context,
  schema: Schema,
): Promise<v.InferOutput<Schema>> {
  return fieldsOf(await textOf(c), schema)
}

export async function textOf(c: Context): Promise<string> {
  const text = await readBodyText(c, maxBody, 'trusted')
  if (text === null) throw new HttpError(413, `at most ${maxBody} bytes`)
  return text
}

/** Like `bodyOf`, for a caller that needs the text too. */
export function fieldsOf<Schema extends v.GenericSchema>(
  text: string,
  schema: Schema,
): v.InferOutput<Schema> {
  const json = parseObject(text)
  const fields = isRejection(json) ? json : readFields(schema, json)
  if (isRejection(fields)) throw new HttpError(400, fields.text)
  return fields
}

export const refuse = (c: Context, { status, message }: HttpError): Response =>
  c.json({ error: message }, status)

/** Turns an error into a response. */
export function answerError(c: Context, error: Error, deps: ApiDeps): Response {
  if (error instanceof HttpError) return refuse(c, error)
  const log: Log = deps.log
  deps.metrics.databaseFailed()
  log({ level: 'warn', event: 'presenceRequestFailed', error: describeError(error), ...deps.callerOf(c) })
  if (isRefused(error)) return refuse(c, new HttpError(400, 'The database refuses this'))
  c.header('retry-after', '1')
  return refuse(c, new HttpError(503, 'The database does not answer'))
}

/** Requires a key from -presence-keys. */
export function authenticate(deps: ApiDeps): MiddlewareHandler<ApiEnv> {
  const { config, service, authThrottle, callerOf } = deps
  const log: Log = deps.log
  /** Keyed by the secret's hash, so that lookup timing reveals nothing about it. */
  const keys = new Map<string, ApiKey>(config.keys.map((key) => [hashOf(key.secret), key]))
  return async function authenticated(c, next) {
    const secret = bearerOf(c) ?? ''
    const key = keys.get(hashOf(secret))
    if (!key) {
      const caller = callerOf(c)
      if (secret !== '') {
        log({ level: 'warn', event: 'presenceUnauthorized', ...caller })
        if (!(await authThrottle.refused(caller.address))) {
          c.header('retry-after', '60')
          throw new HttpError(429, 'Too many wrong keys come from this address')
        }
      }
      c.header('www-authenticate', 'Bearer')
      throw new HttpError(401, secret === '' ? 'A key is missing (-presence-keys)' : 'This key is not good')
    }
    const serving = service()
    if (!serving) {
      c.header('retry-after', '1')
      throw new HttpError(503, 'Presence is not served here now')
    }
    c.set('service', serving)
    c.set('domainOf', (given) => {
      if (given !== undefined && !isName(given, nameLimits.domain))
        throw new HttpError(400, 'Invalid or no domain')
      if (given !== undefined && key.domain !== null && given !== key.domain)
        throw new HttpError(403, 'This key is for another domain')
      return given ?? key.domain ?? config.domain
    })
    return await next()
  }
}
