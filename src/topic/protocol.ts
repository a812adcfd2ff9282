import * as v from 'valibot'
import { textFrame } from '../edge/sockets/frame.ts'
import { parseObject } from '../hub/json.ts'
import { memberText } from '../hub/json-text.ts'
import { isRejection, reject, type Rejection } from '../hub/rejection.ts'
import { maxPatterns } from './grants.ts'
import { readTopic } from './message.ts'
import { parseOldPattern, parsePatternFor, parsePrefix, type Pattern, patternText } from './pattern.ts'
import type { SourceState, Subscribed, Wire } from './reader.ts'

/** The subprotocol of the v1 format (docs/clients/topic.md). */
export const subprotocol = 'plenum.v1'

/** Close codes of the v1 format. After 4520 a client needs a new token; after the others it reconnects. */
export const closeCodes = { stopping: 1012, expired: 4003, token: 4520 } as const

/** A message to publish; `body` is JSON, as the client wrote it. */
export type Publication = Readonly<{ topic: string; body: string }>

/** `refused` has a rejection for each invalid pattern. */
type Patterns = Readonly<{ patterns: readonly Pattern[]; refused: readonly Rejection[] }>

export type Command =
  | (Readonly<{ type: 'subscribe'; after: string | null }> & Patterns)
  | (Readonly<{ type: 'unsubscribe' }> & Patterns)
  | (Readonly<{ type: 'publish' }> & Publication)
  | Readonly<{ type: 'token'; token: string }>

/** A parsed frame: a command or a rejection. `id` is the client's command id, echoed in the answer. */
export type Request = Readonly<{ id: string | null; command: Command | Rejection }>

const Texts = (name: string) =>
  v.optional(
    v.pipe(
      v.array(v.unknown(), `Invalid ${name}`),
      // Check the length first, to avoid validating thousands of entries.
      v.maxLength(maxPatterns, `Too many ${name}, at most ${maxPatterns}`),
      v.array(v.string(`Invalid ${name}`)),
    ),
    [],
  )

export const Subscription = v.object({
  topics: Texts('topics'),
  prefixes: Texts('prefixes'),
  after: v.optional(v.nullable(v.pipe(v.string('Invalid after'), v.maxLength(200, 'Invalid after'))), null),
})

const Id = v.optional(v.nullable(v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/))), null)

/** Parses one text frame from a `plenum.v1` client. `scheme` is that of the bus's URL. */
export function parseRequest(text: string, scheme: string): Request {
  const json = parseObject(text)
  if (isRejection(json)) return { id: null, command: json }
  const id = v.safeParse(Id, json['id'])
  if (!id.success) return { id: null, command: reject('Invalid id') }
  return { id: id.output, command: parseCommand(json, text, scheme) }
}

function parseCommand(
  json: Readonly<Record<string, unknown>>,
  text: string,
  scheme: string,
): Command | Rejection {
  const { type, token } = json
  switch (type) {
    case 'subscribe':
    case 'unsubscribe': {
      const parsed = v.safeParse(Subscription, json, { abortEarly: true })
      if (!parsed.success) return reject(parsed.issues[0].message)
      const { topics, prefixes, after } = parsed.output
      const found = [...topics.map((topic) => parsePatternFor(scheme, topic)), ...prefixes.map(parsePrefix)]
      const patterns = found.filter((pattern): pattern is Pattern => !isRejection(pattern))
      const refused = found.filter(isRejection)
      return type === 'subscribe' ? { type, patterns, refused, after } : { type, patterns, refused }
    }
    case 'publish': {
      const publication = parsePublication(json, text)
      return isRejection(publication) ? publication : { type, ...publication }
    }
    case 'token':
      return typeof token === 'string' ? { type, token } : reject('Invalid or no token')
    default:
      return reject(typeof type === 'string' ? 'Unknown type' : 'Invalid or no type')
  }
}

/** Parses a publication: a `topic` without wildcards, and any JSON as `body`. `json` is the parsed `text`. */
export function parsePublication(
  json: Readonly<Record<string, unknown>>,
  text: string,
): Publication | Rejection {
  const { topic } = json
  if (typeof topic !== 'string' || readTopic(topic) === null || !topic.isWellFormed())
    return reject('Invalid or no topic')
  if (/[*#>]/.test(topic))
    return reject('Nothing can be published to a pattern: *, # and > are not for topics')
  const body = memberText(text, 'body')
  return body === undefined ? reject('No body') : { topic, body }
}

/** Parses a Moksha client's frame; null if it is invalid. See `parseOldPattern` for its patterns. */
export function parseOldRequest(text: string, strict: boolean): Command | null {
  const json = parseObject(text)
  if (isRejection(json)) return null
  const type = oldCommands.get(json['topic'])
  if (type) {
    const pattern = typeof json['body'] === 'string' ? parseOldPattern(json['body'], strict) : null
    return pattern && { type, patterns: [pattern], refused: [], after: null }
  }
  const publication = parsePublication(json, text)
  return isRejection(publication) ? null : { type: 'publish', ...publication }
}

const oldCommands: ReadonlyMap<unknown, 'subscribe' | 'unsubscribe'> = new Map([
  ['__topic_subscribe__', 'subscribe'],
  ['__topic_unsubscribe__', 'unsubscribe'],
])

export type Welcome = Readonly<{
  version: string
  /** Wall-clock time in Unix milliseconds. */
  now: number
  /** This process's id. */
  node: string
  /** The current position, usable as `after` on a later connection. */
  cursor: string
  /** The interval of ticks on an idle connection, in milliseconds. */
  ping: number
  limits: Readonly<{ patterns: number; burst: number; perSecond: number }>
  source: SourceState['state']
  /** Whether a token can grant additional rights. */
  token: boolean
}>

const dataFrame = (type: string, data: object): Buffer => textFrame(JSON.stringify({ type, data }))

export const welcomeFrame = (welcome: Welcome): Buffer => dataFrame('welcome', welcome)

/** Acknowledges a command. `more` has extra fields, such as the active subscriptions. */
export const ackFrame = (id: string, now: number, more: object = {}): Buffer =>
  dataFrame('ack', { id, now, ...more })

/** The active subscriptions, in the form of a subscribe command. */
export const inForce = (patterns: Subscribed['patterns']): { topics: string[]; prefixes: string[] } => ({
  topics: patterns.filter(({ end }) => end !== 'prefix').map(patternText),
  prefixes: patterns.filter(({ end }) => end === 'prefix').map(patternText),
})

/** `id` is the id of the failed command. */
export const errorFrame = ({ text, again, code }: Rejection, id: string | null): Buffer =>
  textFrame(
    JSON.stringify({ type: 'error', msg: text, ...(id !== null && { id }), ...(again && { again, code }) }),
  )

/** A heartbeat with the reader's cursor: a page cannot otherwise tell whether an idle connection is alive. */
export const tickFrame = (wire: Wire, cursor: string): Buffer =>
  wire === 'sse'
    ? Buffer.from(`event: tick\nid: ${cursor}\ndata: {"cursor":"${cursor}"}\n\n`)
    : textFrame(JSON.stringify({ type: 'tick', cursor }))

/** Reports whether the bus is connected, and whether messages may have been lost. */
export const sourceFrame = (wire: Wire, source: SourceState): Buffer =>
  wire === 'sse'
    ? Buffer.from(`event: source\ndata: ${JSON.stringify(source)}\n\n`)
    : dataFrame('source', source)
