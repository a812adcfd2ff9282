import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { objectFrame } from '../edge/sockets/frame.ts'
import { tryJson } from '../edge/text/json.ts'
import { withoutKeys } from '../hub/json-text.ts'
import type { Wire } from './reader.ts'
import type { Verifier } from './signature.ts'
import type { StreamEntry } from './source.ts'

/** A buffer shared by several messages: its size, and the bytes still in use. */
export type Chunk = { readonly bytes: number; kept: number }

/** A bus message. Its body is parsed lazily, when first needed. */
export type Message = {
  /** Positions ascend, possibly with gaps. For a stream that the broker keeps, this is the position in that stream. */
  readonly position: number
  readonly entry: StreamEntry | undefined
  readonly topic: string
  /** The raw body, replaced by the JSON to deliver once it is parsed. */
  body: Buffer
  /** The shared buffer that holds the body. */
  chunk: Chunk
  state: 'unread' | 'json' | 'bad' | 'forged'
  /**
   * Identifies the message on every node: the publisher's or broker's id, else a content hash. Null until
   * computed.
   */
  key: string | null
  /** The arrival time in Unix milliseconds, never earlier than the previous message's. */
  readonly at: number
  /** The approximate memory size. */
  readonly bytes: number
  /** Whether the ring has evicted it. */
  dropped: boolean
  /** The number of audiences that have it queued. */
  uses: number
  /** Its encoded frames, cached while it is queued. */
  frames: { [wire in Wire]?: Buffer } | null
}

/** How bodies are prepared for delivery. */
export type BodyOptions = Readonly<{
  /** With `text`, every body is delivered as a string. */
  body: 'json' | 'text'
  /** Top-level keys to remove from each body. */
  strip: readonly string[]
  /** Checks for an authorized signature. Without it, all messages are trusted. */
  verify?: Verifier | null
}>

const maxTopicBytes = 512
const maxKey = 100
const digestLength = 12
const endOfEvent = Buffer.from('}\n\n')

/** Decodes a bus topic; null if it is empty, too long, not UTF-8, or has control characters. */
export function readTopic(topic: string | Buffer): string | null {
  const text = typeof topic === 'string' ? topic : decode(topic)
  // A UTF-16 code unit takes three bytes at most.
  if (!text || (text.length * 3 > maxTopicBytes && Buffer.byteLength(text) > maxTopicBytes)) return null
  // oxlint-disable-next-line no-control-regex -- control characters are what it is about
  return /[\u0000-\u001f\u007f-\u009f]/.test(text) ? null : text
}

/** Prepares a message's body for delivery, once. Returns whether it is valid and authentic. */
export function readBody(message: Message, options: BodyOptions): boolean {
  if (message.state === 'unread') {
    const text = decode(message.body)
    message.state = text === null ? 'bad' : readText(message, text, options)
  }
  return message.state === 'json'
}

/** Returns null for invalid UTF-8. That always leaves a replacement character, so most texts need no second check. */
function decode(bytes: Buffer): string | null {
  const text = bytes.toString()
  return text.includes('\ufffd') && !isUtf8(bytes) ? null : text
}

function readText(message: Message, text: string, { body, strip, verify }: BodyOptions): Message['state'] {
  const json = tryJson(text)
  if (json === undefined && body === 'json') return 'bad'
  const object = typeof json === 'object' && json !== null && !Array.isArray(json) ? json : {}
  if (verify && !verify(message.topic, text, object)) return 'forged'
  if ('msg_id' in object && typeof object.msg_id === 'string' && isKey(object.msg_id))
    message.key = object.msg_id
  const isStripped = strip.some((key) => Object.hasOwn(object, key))
  if (!isStripped && body === 'json') return 'json'
  // Compute the key before changing the body.
  keyOf(message)
  const told = isStripped ? withoutKeys(text, strip) : text
  message.body = Buffer.from(body === 'text' ? JSON.stringify(told) : told)
  return 'json'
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

/** Whether a key may be a content hash, which identical messages share. */
export const isDigest = (key: string): boolean => key.length === digestLength

/** Whether a publisher's message id is safe to use in a cursor. */
export const isKey = (text: string): boolean => text.length <= maxKey && /^[\w.-]+$/.test(text)

/** A message's frame in one wire format, cached for other recipients. `cursor` gives the message's cursor. */
export function messageFrame(message: Message, wire: Wire, cursor: (message: Message) => string): Buffer {
  message.frames ??= {}
  return (message.frames[wire] ??= encode(message, wire, cursor))
}

/** Concatenates the messages' frames. They stay cached only for messages that are still queued. */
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
      return objectFrame(`{"topic":${topic},"body":`, body)
    case 'v1':
      return objectFrame(`{"type":"message","cursor":"${cursor(message)}","topic":${topic},"body":`, body)
    case 'sse': {
      // JSON may contain line breaks as whitespace, and each would end the event's data line.
      const hasLines = body.includes(10) || body.includes(13)
      const lines = hasLines ? Buffer.from(body.toString().replace(/\r\n?|\n/g, '\ndata: ')) : body
      const head = Buffer.from(`id: ${cursor(message)}\ndata: {"topic":${topic},"body":`)
      return Buffer.concat([head, lines, endOfEvent])
    }
  }
}
