import { textFrame, textFrames } from '../edge/sockets/frame.ts'
import { parseObject } from '../hub/json.ts'
import { isRejection, reject, type Rejection } from '../hub/rejection.ts'
import { cleanText, isAtMost } from '../hub/text.ts'

const maxMessage = 10_000

/** How a connection ends (docs/clients/chat.md, How connections end). */
export const closeCodes = {
  stopping: 1012,
  unavailable: 1013,
  badRequest: 4400,
  unknownKey: 4401,
  refused: 4500,
} as const

export type CloseCode = (typeof closeCodes)[keyof typeof closeCodes]

export const refusals = {
  notText: reject('Only text frames of UTF-8 are understood'),
  tooFast: reject('You are sending too fast', { again: true }),
  busy: reject('The chat is very busy, please try again', { again: true }),
  /** If the connection is lost during a commit, its outcome is unknown. */
  notStored: reject('The database is not available: the message may not have been stored', { again: true }),
} as const

/** A parsed client frame. `id` is the client's command id, echoed in the answer. */
export type Request = Readonly<{ id: string | null; command: Command | Rejection }>
export type Command = Readonly<{ type: 'say'; message: string } | { type: 'ping' }>

const commandId = /^[\w-]{1,64}$/

/** Parses a client frame. Command ids and pings are only available to clients that asked for `ids`. */
export function parseRequest(text: string, ids: boolean): Request {
  const json = parseObject(text)
  if (isRejection(json)) return { id: null, command: json }
  if (ids && json['ping'] === true) return { id: null, command: { type: 'ping' } }
  const id = ids ? (json['id'] ?? null) : null
  if (id !== null && !(typeof id === 'string' && commandId.test(id)))
    return { id: null, command: reject('Invalid id') }
  const message = parseMessage(json['message'])
  return { id, command: isRejection(message) ? message : { type: 'say', message } }
}

/** Validates a message and cleans it for storage. */
function parseMessage(said: unknown): string | Rejection {
  // nodejschat's test client sends numbers.
  const message = typeof said === 'number' && Number.isFinite(said) ? String(said) : said
  if (typeof message !== 'string') return reject('Invalid or no message')
  const cleaned = cleanText(message)
  if (cleaned.trim() === '') return reject('The message is empty')
  if (!isAtMost(cleaned, maxMessage)) return reject(`Message too long, at most ${maxMessage} characters`)
  return cleaned
}

/**
 * The first frame. Old clients get it unchanged; those that ask for ids also get their identity and `now`, the
 * wall-clock time in milliseconds.
 */
export function authenticatedFrame(who: { user: string; room: number; now: number }, ids: boolean): Buffer {
  const { user, room, now } = who
  return textFrame(JSON.stringify({ authenticated: true, ...(ids && { user, room, now }) }))
}

/** `id` is the command id of the rejected line. */
export const errorFrame = ({ text, again }: Rejection, id: string | null): Buffer =>
  textFrame(JSON.stringify({ error: text, ...(id !== null && { id, ...(again && { again }) }) }))

/** Acknowledges that the line with this command id is stored. */
export const ackFrame = (id: string): Buffer => textFrame(JSON.stringify({ ack: id }))

/** Marks the end of history. Only sent to clients that asked for ids. */
export const liveFrame: Buffer = textFrame(JSON.stringify({ live: true }))

/** Answers a ping; `now` is wall-clock time in Unix milliseconds. */
export const pongFrame = (now: number): Buffer => textFrame(JSON.stringify({ pong: true, now }))

/** One frame per line. A line is JSON as built by the database, with its id at the end. */
export function lineFrames(lines: readonly string[], ids: boolean): Buffer {
  return textFrames(ids ? lines : lines.map(withoutId))
}

const withoutId = (line: string): string => `${line.slice(0, line.lastIndexOf(',"id":'))}}`
