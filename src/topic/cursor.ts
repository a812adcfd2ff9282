/** The scope of positions: one process, or a broker's stream, whose positions are the same on every node. */
export type Origin = Readonly<{ type: 'process' | 'stream'; tag: string }>

/**
 * A reader's position. `at` and `key` are that message's arrival time and id, by which other processes find
 * it.
 */
export type Cursor = Readonly<{ origin: Origin; position: number; at: number; key: string }>

/** Positions are below 2^53. Those from Redis are based on time and have 16 digits. */
const ofStream = /^s\.([\w-]{1,64})\.(\d{1,16})$/
const ofProcess = /^n\.([\w-]{1,64})\.(\d{1,16})-([\da-z]{1,10})\.([\w.-]{0,100})$/

/** Serializes a cursor to at most 200 characters of `A-Z a-z 0-9 . _ -`. */
export function cursorText({ origin, position, at, key }: Cursor): string {
  if (origin.type === 'stream') return `s.${origin.tag}.${position}`
  return `n.${origin.tag}.${position}-${at.toString(36)}.${key}`
}

/** Returns null for a malformed cursor. */
export function parseCursor(text: string): Cursor | null {
  const [, stream, sequence] = ofStream.exec(text) ?? []
  if (stream !== undefined)
    return { origin: { type: 'stream', tag: stream }, position: Number(sequence), at: 0, key: '' }
  const [, tag, position, at = '', key = ''] = ofProcess.exec(text) ?? []
  if (tag === undefined) return null
  return { origin: { type: 'process', tag }, position: Number(position), at: Number.parseInt(at, 36), key }
}

/** Whether positions from the two origins are comparable. */
export const isSameOrigin = (a: Origin, b: Origin): boolean => a.type === b.type && a.tag === b.tag
