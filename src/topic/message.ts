import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { textFrameAround } from '../edge/frame.ts'
import type { Wire } from './reader.ts'
import type { Verifier } from './signature.ts'

/** Memory that several messages share: how much of it there is, and how much of that is kept. */
export type Chunk = { readonly bytes: number; kept: number }

/** A message of the bus. Its body is looked at when somebody wants it first. */
export type Message = {
  /** Positions ascend, possibly with gaps. For a stream that the broker keeps, this is the position in that stream. */
  readonly position: number
  readonly topic: string
  /** As it came, then as it is told: JSON. */
  body: Buffer
  /** What it came with, in the same memory. */
  chunk: Chunk
  state: 'unread' | 'json' | 'bad' | 'forged'
  /** Names it on every node: as its publisher or the broker does, or else as what it is. Null until that is asked for. */
  key: string | null
  /** When it came, in milliseconds since 1970; never before the one that came before it. */
  readonly at: number
  /** What it takes in memory, about. */
  readonly bytes: number
  /** Whether the ring has let go of it. */
  dropped: boolean
  /** How many audiences are to get it just now. */
  uses: number
  /** Kept for these. */
  frames: { [wire in Wire]?: Buffer } | null
}

/** How bodies are told. */
export type BodyOptions = Readonly<{
  /** `text`: each body is told as a string, whatever it is. */
  body: 'json' | 'text'
  /** These keys of the object that a body is are left out. */
  strip: readonly string[]
  /** Says whether somebody has signed a message who may; without it all are believed. */
  verify?: Verifier | null
}>

const maxTopicBytes = 512
const maxKey = 100
const digestLength = 12
const endOfEvent = Buffer.from('}\n\n')

/** A topic of the bus as text; null where it is empty, too long, not UTF-8, or has control characters. */
export function readTopic(topic: string | Buffer): string | null {
  if (typeof topic !== 'string' && !isUtf8(topic)) return null
  const text = topic.toString()
  if (text === '' || text.length > maxTopicBytes || Buffer.byteLength(text) > maxTopicBytes) return null
  // oxlint-disable-next-line no-control-regex -- control characters are what it is about
  return /[\u0000-\u001f\u007f-\u009f]/.test(text) ? null : text
}

/** Makes a message's body what is told, once; returns whether it is JSON, and genuine. */
export function readBody(message: Message, options: BodyOptions): boolean {
  if (message.state === 'unread')
    message.state = isUtf8(message.body) ? readText(message, message.body.toString(), options) : 'bad'
  return message.state === 'json'
}

function readText(message: Message, text: string, { body, strip, verify }: BodyOptions): Message['state'] {
  const json = parseJson(text)
  if (json === undefined && body === 'json') return 'bad'
  const object = typeof json === 'object' && json !== null && !Array.isArray(json) ? json : {}
  if (verify && !verify(message.topic, text, object)) return 'forged'
  if ('msg_id' in object && typeof object.msg_id === 'string' && isKey(object.msg_id))
    message.key = object.msg_id
  const isStripped = strip.some((key) => Object.hasOwn(object, key))
  if (!isStripped && body === 'json') return 'json'
  // It is named by what it was.
  keyOf(message)
  const told = isStripped ? withoutKeys(text, strip) : text
  message.body = Buffer.from(body === 'text' ? JSON.stringify(told) : told)
  return 'json'
}

/** Undefined where it is none. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** The hash that identifies a message. Its body must have been read. */
export function keyOf(message: Message): string {
  message.key ??= createHash('sha256')
    .update(message.topic)
    .update('\0')
    .update(message.body)
    .digest('base64url')
    .slice(0, digestLength)
  return message.key
}

/** Whether a key may say what a message is, and not which: the same may have been said again. */
export const isDigest = (key: string): boolean => key.length === digestLength

/** Whether a publisher's name of a message can be a part of a cursor. */
export const isKey = (text: string): boolean => text.length <= maxKey && /^[\w.-]+$/.test(text)

/** A message in one of the forms, made once for all who get it at about the same time. `cursor` is of the message. */
export function messageFrame(message: Message, wire: Wire, cursor: (message: Message) => string): Buffer {
  message.frames ??= {}
  return (message.frames[wire] ??= encode(message, wire, cursor))
}

/** The frames of messages, one behind the other. Only of what is on its way to somebody they are kept. */
export function joinFrames(
  messages: readonly Message[],
  wire: Wire,
  cursor: (message: Message) => string,
): Buffer {
  const frames = messages.map((message) => messageFrame(message, wire, cursor))
  for (const message of messages) if (message.uses === 0) message.frames = null
  return frames.length === 1 ? (frames[0] as Buffer) : Buffer.concat(frames)
}

function encode(message: Message, wire: Wire, cursor: (message: Message) => string): Buffer {
  const topic = JSON.stringify(message.topic)
  const { body } = message
  switch (wire) {
    case 'old':
      return textFrameAround(`{"topic":${topic},"body":`, body, '}')
    case 'v1':
      return textFrameAround(
        `{"type":"message","cursor":"${cursor(message)}","topic":${topic},"body":`,
        body,
        '}',
      )
    case 'sse': {
      // Between two values JSON may have line breaks, and an event's line ends with any.
      const hasLines = body.includes(10) || body.includes(13)
      const lines = hasLines ? Buffer.from(body.toString().replace(/\r\n?|\n/g, '\ndata: ')) : body
      const head = Buffer.from(`id: ${cursor(message)}\ndata: {"topic":${topic},"body":`)
      return Buffer.concat([head, lines, endOfEvent])
    }
  }
}

/** The text of a JSON object without some of its own keys; all else stays as it was written. */
export function withoutKeys(json: string, keys: readonly string[]): string {
  const kept: string[] = []
  const begin = json.indexOf('{') + 1
  for (let at = begin; at < json.length;) {
    const end = memberEnd(json, at)
    const member = json.slice(at, end)
    const name = /^\s*("[^"\\]*(?:\\.[^"\\]*)*")/.exec(member)?.[1]
    if (name !== undefined && !keys.includes(JSON.parse(name) as string)) kept.push(member)
    at = end + 1
    if (json[end] === '}') break
  }
  return `{${kept.join(',')}}`
}

/** Where the member of an object ends that begins at `at`: at its comma, or at the object's end. */
function memberEnd(json: string, at: number): number {
  const signs = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},]/g
  signs.lastIndex = at
  let depth = 0
  for (let found = signs.exec(json); found; found = signs.exec(json)) {
    const [sign] = found
    if (depth === 0 && (sign === ',' || sign === '}')) return found.index
    if (sign === '{' || sign === '[') depth++
    else if (sign === '}' || sign === ']') depth--
  }
  return json.length
}
