/** The scope of positions: one process, or a broker's stream, whose positions are the same on every node. */
export type Origin = Readonly<{ type: 'process' | 'stream'; tag: string }>

/**
 * A reader's position. `at` and `key` are that message's arrival time and id, by which other processes find
 * it. A process that started later never had that message: `quietUntil`, if set, tells it that the bus had brought no
 * other one by that time.
 */
export type Cursor = Readonly<{
  origin: Origin
  position: number
  at: number
  key: string
  quietUntil?: number
  /** A Redis entry's id, which then counts in place of `position`. */
  entry?: string
}>

/** Positions are below 2^53. Those from Redis are based on time and have 16 digits. */
const ofStream = /^s\.([\w-]{1,64})\.(\d{1,16})$/
const ofEntry = /^s\.([\w-]{1,64})\.(\d{1,20}-\d{1,20})$/
/** `quietUntil` follows the tag, after an underscore. */
const ofProcess = /^n\.([\w-]{1,64}?)(?:_([\da-z]{1,10}))?\.(\d{1,16})-([\da-z]{1,10})\.([\w.-]{0,100})$/

/** Serializes a cursor to at most 200 characters of `A-Z a-z 0-9 . _ -`. */
export function cursorText({ origin, position, at, key, quietUntil, entry }: Cursor): string {
  if (origin.type === 'stream') return `s.${origin.tag}.${entry ?? position}`
  const quiet = quietUntil === undefined ? '' : `_${quietUntil.toString(36)}`
  return `n.${origin.tag}${quiet}.${position}-${at.toString(36)}.${key}`
}

/** Returns null for a malformed cursor. */
export function parseCursor(text: string): Cursor | null {
  const [, stream, sequence] = ofStream.exec(text) ?? []
  if (stream !== undefined)
    return { origin: { type: 'stream', tag: stream }, position: Number(sequence), at: 0, key: '' }
  const [, named, entry] = ofEntry.exec(text) ?? []
  if (named !== undefined && entry !== undefined)
    return { origin: { type: 'stream', tag: named }, position: 0, at: 0, key: '', entry }
  const [, tag, quiet, position, at = '', key = ''] = ofProcess.exec(text) ?? []
  if (tag === undefined) return null
  return {
    origin: { type: 'process', tag },
    position: Number(position),
    at: Number.parseInt(at, 36),
    key,
    ...(quiet !== undefined && { quietUntil: Number.parseInt(quiet, 36) }),
  }
}

/** Whether positions from the two origins are comparable. */
export const isSameOrigin = (a: Origin, b: Origin): boolean => a.type === b.type && a.tag === b.tag

/** Whether a Redis entry comes after another. An id is two numbers of 64 bits. */
export const isLaterEntry = (id: string, than: string): boolean => orderOf(id) > orderOf(than)

const orderOf = (id: string): bigint =>
  id.split('-').reduce((order, part) => (order << 64n) + BigInt(part), 0n)
