import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'
import type { TransactionSql } from 'postgres'
import * as v from 'valibot'
import { byteOrderMark } from '../../edge/files/csv.ts'
import { streamOf } from '../../edge/http/body.ts'
import { readBody, type Sender } from '../../edge/http/request-body.ts'
import { stackOf } from '../../edge/log/log.ts'
import { fieldBounds, JsonExcess, nameField, parseJson } from '../../edge/text/json.ts'
import { findOversize } from '../../edge/text/oversize.ts'
import type { Edge } from '../../hub/door.ts'
import { PaperRemoved } from '../../secretariat/papers.ts'
import type { Log } from '../events.ts'
import type { AssociationConfig } from '../flags.ts'
import { limits } from '../list/remark.ts'
import { Refusal, UnknownField } from '../refusal.ts'

export type ApiDeps = Edge &
  Readonly<{
    config: AssociationConfig
    /** Runs a transaction, again and again while it meets a lock. */
    transaction: <T>(work: (tx: TransactionSql) => Promise<T>) => Promise<T>
  }>

const megabyte = 1024 * 1024

/** Reads a request's body, and refuses it as soon as it is known to be longer than `maxBytes`. */
export async function readBytes(c: Context, maxBytes: number, sender: Sender = 'stranger'): Promise<Buffer> {
  const body = await readBody(c, maxBytes, sender)
  if (body) return body
  throw new Refusal(413, 'tooLarge', `this may have at most ${maxBytes} bytes`, {
    megabytes: maxBytes / megabyte,
  })
}

/** Reads a body of JSON. A refusal names the first field that is wrong. */
export async function readJson<Schema extends v.GenericSchema>(
  c: Context,
  schema: Schema,
  maxBytes: number,
  sender: Sender = 'stranger',
): Promise<v.InferOutput<Schema>> {
  return check(schema, parseBody(await readBytes(c, maxBytes, sender)))
}

/** The text is as large as what it holds, and is free again when this returns. */
function parseBody(bytes: Buffer): unknown {
  const text = bytes.toString('utf8')
  try {
    return parseJson(text, fieldBounds(text))
  } catch (error) {
    const fault = error instanceof JsonExcess ? error.message : 'is not JSON'
    throw new Refusal(400, 'invalid', `the body ${fault}`, { field: '' })
  }
}

/** No field of any route allows more. */
const sizeBounds = { text: megabyte, list: limits.members }

const invalidField = (field: string | null, fault: string): Refusal =>
  new Refusal(400, 'invalid', `${field || 'the body'} ${fault}`, { field: field ?? '' })

export function check<Schema extends v.GenericSchema>(schema: Schema, input: unknown): v.InferOutput<Schema> {
  const oversize = findOversize(input, sizeBounds)
  if (oversize) throw invalidField(nameField(oversize), 'is too long')
  const parsed = v.safeParse(schema, input, { abortEarly: true })
  if (parsed.success) return parsed.output
  const [{ expected, path }] = parsed.issues
  const field = nameField(path)
  throw expected === 'never' ? new UnknownField(field ?? '') : invalidField(field, 'is not valid')
}

/** The id in a part of the path such as `:meeting{[0-9]+}`. One that no row can have becomes 0. */
export function idOf(c: Context, name: string): number {
  const id = Number(c.req.param(name))
  return id < 2 ** 31 ? id : 0
}

export const csvHeaders = (fileName: string): Record<string, string> => ({
  'content-type': 'text/csv; charset=utf-8',
  'content-disposition': `attachment; filename="${fileName}"`,
})

export const csvAnswer = (c: Context, fileName: string, table: string): Response =>
  c.body(byteOrderMark + table, 200, csvHeaders(fileName))

/** Sends a long download as fast as it is read. `where` names it in the server's log. */
export function streamedAnswer(
  request: ApiDeps & { c: Context },
  where: string,
  pieces: AsyncGenerator<string | Uint8Array>,
  headers: Record<string, string>,
): Response {
  const { c, connectionLimits } = request
  const log: Log = request.log
  const { socket } = (c.env as HttpBindings).incoming
  const body = streamOf(pieces, {
    onRead: () => connectionLimits.requested(socket),
    // Abort the response, so that nobody mistakes a part for the whole.
    onError(error) {
      if (!(error instanceof PaperRemoved))
        log({ level: 'error', event: 'unexpected', where, error: stackOf(error) })
      socket.destroy()
    },
  })
  return c.body(body, 200, headers)
}
