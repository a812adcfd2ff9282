import * as v from 'valibot'
import { findExcess, type JsonBounds } from '../edge/text/json.ts'
import { objectFrame, textFrame } from '../edge/sockets/frame.ts'
import { parseObject, readFields } from '../hub/json.ts'
import { compact, memberText, withMemberText } from '../hub/json-text.ts'
import { isRejection, reject, type Rejection } from '../hub/rejection.ts'
import {
  byes,
  type Command,
  type PeerNews,
  type Request,
  type Signal,
  type Telling,
  type Wire,
} from './commands.ts'

/** The subprotocol that this door speaks (docs/clients/presence.md). */
export const subprotocol = 'plenum.v1'

/** Limit of a frame, in bytes: a session description may be long. */
export const maxFrame = 256 * 1024
export const maxWatched = 500
export const maxQueryBytes = 8192
/** Limit of a session description or a candidate, in characters. */
export const maxSignal = 204_800
const maxNesting = 64
const maxValues = 10_000

/** Whether a text is a valid name: 1 to `max` bytes of UTF-8 without NUL. */
export const isName = (text: unknown, max: number): text is string =>
  typeof text === 'string' &&
  text !== '' &&
  Buffer.byteLength(text) <= max &&
  text.isWellFormed() &&
  !text.includes('\0')

export const nameLimits = { domain: 255, user: 200, client: 64 } as const

const Name = (field: keyof typeof nameLimits, message: string) =>
  v.custom<string>((text) => isName(text, nameLimits[field]), message)

const Users = v.pipe(
  v.array(v.unknown(), 'Invalid or no users'),
  v.maxLength(maxWatched, `Too many users, at most ${maxWatched}`),
  v.array(Name('user', 'Invalid or no users')),
)

const Text = (max: number, message: string) => v.pipe(v.string(message), v.maxLength(max, message))
const Nullable = <Schema extends v.GenericSchema>(schema: Schema) => v.optional(v.nullable(schema), null)

/** Any JSON with limited nesting, because serializing it is recursive. */
const Json = (message: string) => v.custom<unknown>((value) => isShallow(value, maxNesting), message)

/** 28 characters of Base64url: a connection's sid, or a link's token. */
const Id28 = (message: string) => v.pipe(v.string(message), v.regex(/^[\w-]{28}$/, message))

export const Fields = {
  hello: v.object({
    token: Nullable(Text(16_384, 'Invalid token')),
    client: Nullable(Name('client', 'Invalid client')),
    domestic: Nullable(Text(200, 'Invalid domestic')),
    resume: Nullable(
      v.object(
        {
          key: Text(200, 'Invalid resume'),
          n: v.pipe(v.number('Invalid resume'), v.safeInteger('Invalid resume')),
        },
        'Invalid resume',
      ),
    ),
    watch: v.optional(Users, []),
  }),
  watch: v.object({ users: Users }),
  link: v.object({ query: Json('Invalid or no query'), mend: v.fallback(v.boolean(), true) }),
  unlink: v.object({ token: Id28('Invalid or no token') }),
  peer: v.object({ token: Id28('Invalid or no token'), to: Id28('Invalid or no to') }),
  sdp: v.object(
    {
      type: v.picklist(['offer', 'answer'], 'Invalid sdp'),
      sdp: v.pipe(v.string('Invalid sdp'), v.maxLength(maxSignal - 1, 'sdp too long')),
    },
    'Invalid sdp',
  ),
  action: v.object({
    method: v.pipe(v.string('Invalid or no method'), v.regex(/^[A-Z]{1,16}$/, 'Invalid or no method')),
    url: Text(4096, 'Invalid or no url'),
    query: v.optional(v.record(v.string(), v.string('Invalid query'), 'Invalid query'), {}),
    body: v.optional(Json('Invalid body')),
  }),
  got: v.object({ n: v.pipe(v.number('Invalid or no n'), v.safeInteger('Invalid or no n')) }),
  token: v.object({ token: Text(16_384, 'Invalid or no token') }),
} as const

const Id = v.object({
  id: Nullable(v.pipe(v.string('Invalid id'), v.regex(/^[\w-]{1,64}$/, 'Invalid id'))),
})

/**
 * Frames may be long to fit session descriptions, but parsing that many bytes of small values would block the event
 * loop.
 */
export const frameBounds: JsonBounds = { depth: maxValues, objects: maxValues, values: maxValues }

/** Parses one text frame from a client. */
export function parseRequest(text: string): Request {
  if (findExcess(text, frameBounds))
    return { id: null, command: reject(`Too many values, at most ${maxValues}`) }
  const json = parseObject(text)
  if (isRejection(json)) return { id: null, command: json }
  const named = readFields(Id, json)
  return isRejection(named)
    ? { id: null, command: named }
    : { id: named.id, command: parseCommand(json, text) }
}

/** Parses a frame's JSON object into a command. `text` is the JSON that has its `query` or `body`. */
export function parseCommand(json: Readonly<Record<string, unknown>>, text: string): Command | Rejection {
  const type = json['type']
  switch (type) {
    case 'hello':
    case 'unlink':
    case 'got':
    case 'token':
      return withType(type, readFields(Fields[type], json)) as Command | Rejection
    case 'link': {
      const read = readFields(Fields.link, json)
      if (isRejection(read)) return read
      const queryJson = jsonOf(text, 'query') ?? 'null'
      return Buffer.byteLength(queryJson) <= maxQueryBytes
        ? { type, queryJson, mend: read.mend }
        : reject(`Query too long, at most ${maxQueryBytes} bytes`)
    }
    case 'action': {
      const read = readFields(Fields.action, json)
      if (isRejection(read)) return read
      const { method, url, query } = read
      return { type, method, url, query, bodyJson: jsonOf(text, 'body') }
    }
    case 'watch':
    case 'unwatch':
      return withType(type, readFields(Fields.watch, json))
    case 'peer': {
      const named = readFields(Fields.peer, json)
      const signal = isRejection(named) ? named : parseSignal(json)
      return isRejection(signal) ? signal : ({ type, ...named, signal } as Command)
    }
    case 'leave':
      return { type }
    default:
      return reject(typeof type === 'string' ? 'Unknown command' : 'Invalid or no type')
  }
}

/** A member of a JSON object as compact text; null if there is none. */
export function jsonOf(object: string, name: string): string | null {
  const text = memberText(object, name)
  return text === undefined ? null : compact(text)
}

const withType = <Type extends string, Parsed extends object>(
  type: Type,
  parsed: Parsed | Rejection,
): (Parsed & { type: Type }) | Rejection => (isRejection(parsed) ? parsed : { type, ...parsed })

/** Parses a signal, which must have exactly one of `sdp`, `ice` and `bye`. */
function parseSignal({ sdp, ice, bye }: Readonly<Record<string, unknown>>): Signal | Rejection {
  if (
    [sdp, ice, bye].filter((part) => part !== undefined).length !== 1 ||
    (bye !== undefined && bye !== true)
  )
    return reject('A peer message has exactly one of sdp, ice, bye')
  if (bye) return { bye }
  if (sdp !== undefined) {
    const read = readFields(Fields.sdp, sdp)
    return isRejection(read) ? read : { sdp: read }
  }
  const text = isShallow(ice, maxNesting) ? JSON.stringify(ice) : ''
  if (text === '') return reject('Invalid ice')
  return text.length < maxSignal ? { ice: text } : reject('ice too long')
}

/** Whether objects and arrays are nested at most `depth` deep. */
export function isShallow(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return value !== undefined
  if (depth === 0) return false
  // Plain loops avoid allocating a list for each of thousands of values.
  if (Array.isArray(value)) {
    for (const inner of value) if (!isShallow(inner, depth - 1)) return false
    return true
  }
  const object = value as Record<string, unknown>
  for (const name in object) if (!isShallow(object[name], depth - 1)) return false
  return true
}

const frame = (telling: object): Buffer => textFrame(JSON.stringify(telling))

const frameWith = (fields: object, name: string, json: string): Buffer =>
  textFrame(withMemberText(fields, name, json))

function peerFrame(told: PeerNews & { query?: unknown }): Buffer {
  const { token, queryJson, query: _, ...news } = told
  if (!('signal' in news)) return frameWith({ token, ...news }, 'query', queryJson)
  const { signal, ...rest } = news
  const sent = 'ice' in signal ? { ice: JSON.parse(signal.ice) as unknown } : signal
  return frameWith({ token, ...rest, ...sent }, 'query', queryJson)
}

const errorFrame = (id: string | null, msg: string, more: object = {}): Buffer =>
  frame({ type: 'error', msg, ...(id !== null && { id }), ...more })

function encode(telling: Telling): readonly Buffer[] {
  switch (telling.type) {
    case 'event':
      return [objectFrame(`{"type":"event","n":${telling.n},"event":`, Buffer.from(telling.event))]
    case 'welcome': {
      const { links, ...fields } = telling
      const texts = links.map(({ queryJson, ...link }) => withMemberText(link, 'query', queryJson))
      return [frameWith(fields, 'links', `[${texts.join(',')}]`)]
    }
    case 'presence':
      return [frame(telling)]
    case 'peer':
      return [peerFrame(telling)]
    case 'peerError':
      return [frame({ ...telling, type: 'peer' })]
    case 'ack':
      return [frame({ type: 'ack', id: telling.id, ...telling.more })]
    case 'error': {
      const { text, again } = telling.rejection
      return [errorFrame(telling.id, text, { ...(again && { again }), ...telling.more })]
    }
    case 'linked':
      return telling.id === null ? [] : [frame({ type: 'ack', id: telling.id, token: telling.token })]
    case 'notLinked':
      return [errorFrame(telling.id, telling.error, { detail: telling.detail })]
    case 'reply': {
      const { type, id, status, contentJson } = telling
      return [frameWith({ type, ...(id !== null && { id }), status }, 'content', contentJson)]
    }
  }
}

/** The `plenum.v1` wire format. */
export const v1Wire: Wire = {
  name: 'v1',
  encode,
  end(socket, reason) {
    const { code, again } = byes[reason]
    socket.write([frame({ type: 'bye', reason, again })])
    socket.end(code)
  },
}
