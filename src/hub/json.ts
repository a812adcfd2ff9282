import * as v from 'valibot'
import { type JsonBounds, nameField, tryJson } from '../edge/text/json.ts'
import { isRejection, reject, type Rejection } from './rejection.ts'

/** Parses a JSON object, or returns a rejection. */
export function parseObject(
  text: string,
  bounds?: JsonBounds,
): Readonly<Record<string, unknown>> | Rejection {
  const json = tryJson(text, bounds)
  if (json === undefined) return reject('Invalid JSON', { code: 'invalidJson' })
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    return reject('A JSON object is expected', { code: 'notObject' })
  return json as Record<string, unknown>
}

/** Validates `input` against `schema`; returns the output, or a rejection for the first issue. */
export function readFields<Schema extends v.GenericSchema>(
  schema: Schema,
  input: unknown,
): v.InferOutput<Schema> | Rejection {
  // The library's own messages quote the input, which is untrusted.
  const parsed = v.safeParse(schema, input, { abortEarly: true, message: () => wordless })
  return parsed.success ? parsed.output : rejectionOf(parsed.issues[0])
}

/** Creates a parser for one kind of message: it validates the fields and passes them to `make`. */
export const reading =
  <Schema extends v.GenericSchema, const Made>(
    schema: Schema,
    make: (fields: v.InferOutput<Schema>) => Made,
  ) =>
  (json: object): Made | Rejection => {
    const fields = readFields(schema, json)
    return isRejection(fields) ? fields : make(fields)
  }

/** A schema's message can only be a string, so the rejections that messages stand for are kept here. */
const byMessage = new Map<string, Rejection>()

/** Makes a rejection the message of a schema. Call it once for each schema, not for each input. */
export function asMessage(rejection: Rejection): string {
  byMessage.set(rejection.text, rejection)
  return rejection.text
}

/** The message of an issue for which the schema has no text of ours. */
const wordless = ''

function rejectionOf(issue: v.BaseIssue<unknown>): Rejection {
  const path = nameField(issue.path)
  const field = path ?? 'fields'
  // A missing field is reported by the enclosing object, without a text of ours.
  if (path !== null && issue.type === 'object')
    return reject(`Invalid or no ${field}`, { code: 'missing', values: { field } })
  return issue.message === wordless
    ? reject(`Invalid ${field}`, { reason: 'Invalid fields', code: 'invalid', values: { field } })
    : (byMessage.get(issue.message) ?? reject(issue.message))
}
