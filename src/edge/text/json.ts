// Parses JSON from outside. Parsed, a few bytes of brackets take sixty times their size, so they are counted first.
// It has no I/O, and runs in browsers too.

/**
 * The most that a text may have: levels of nesting, lists and objects, and values of any kind. `rareKeys` counts keys that
 * begin with a digit or are not among the first 64 names. The runtime shares no memory between objects with those.
 */
export type JsonBounds = Readonly<{ depth: number; objects: number; values: number; rareKeys?: number }>

/** The text is past one of its bounds. The message continues a sentence that begins with the text's name. */
export class JsonExcess extends Error {
  readonly bound: keyof JsonBounds
  readonly offset: number

  constructor(bound: keyof JsonBounds, limit: number, offset: number) {
    const words = {
      depth: `is nested more than ${limit} deep`,
      objects: `has more than ${limit} lists and objects`,
      values: `has more than ${limit} values`,
      rareKeys: `has more than ${limit} unusual keys`,
    }
    super(words[bound])
    this.bound = bound
    this.offset = offset
  }
}

/** The counts that go with a size. Real data has far more bytes for each object and value. */
export const countsFor = (bytes: number): Omit<JsonBounds, 'depth'> => ({
  objects: Math.floor(bytes / 32),
  values: Math.floor(bytes / 12),
})

/** With the counts of this size, no text of up to a mebibyte has too many of anything. */
const usualBytes = 12 * 1024 * 1024
const usualDepth = 1000

const usualBounds = ({ length }: string): JsonBounds => ({
  depth: usualDepth,
  ...countsFor(Math.max(usualBytes, length)),
})

const maxRareKeys = 220_000
const commonNames = 64
const longestName = 100

/** The bounds for data whose keys are the names of fields. No text of up to a mebibyte has too many rare ones. */
export const fieldBounds = (text: string): JsonBounds | undefined =>
  text.length > 1024 * 1024 ? { ...usualBounds(text), rareKeys: maxRareKeys } : undefined

function isRareKey(key: string, common: Set<string>): boolean {
  if (key.length > longestName) return true
  if (common.size < commonNames && !/^[\d\\]/.test(key)) common.add(key)
  return !common.has(key)
}

/** Finds the first bound that a text exceeds, without building anything. The text need not be valid. */
export function findExcess(text: string, bounds: JsonBounds): JsonExcess | null {
  let [depth, objects, values] = [0, 0, 1]
  const common = new Set<string>()
  let rareKeys = 0
  let opening = 0
  for (let at = 0; at < text.length; at++) {
    const sign = text.charCodeAt(at)
    if (sign === 0x22) {
      opening = at
      at = closingQuote(text, at)
    } else if (sign === 0x3a && bounds.rareKeys !== undefined) {
      if (!isRareKey(text.slice(opening + 1, at), common)) continue
      if (++rareKeys > bounds.rareKeys) return new JsonExcess('rareKeys', bounds.rareKeys, at)
    } else if (sign === 0x5d || sign === 0x7d) depth--
    else if (sign === 0x2c || sign === 0x5b || sign === 0x7b) {
      if (++values > bounds.values) return new JsonExcess('values', bounds.values, at)
      if (sign === 0x2c) continue
      if (++depth > bounds.depth) return new JsonExcess('depth', bounds.depth, at)
      if (++objects > bounds.objects) return new JsonExcess('objects', bounds.objects, at)
    }
  }
  return null
}

function closingQuote(text: string, opening: number): number {
  for (let at = text.indexOf('"', opening + 1); at !== -1; at = text.indexOf('"', at + 1)) {
    let backslashes = 0
    while (text.charCodeAt(at - 1 - backslashes) === 0x5c) backslashes++
    if (backslashes % 2 === 0) return at
  }
  return text.length
}

/**
 * Parses a body, a frame, a broker's message or a file. By default it may be nested 1000 deep, and its counts grow with
 * its length.
 *
 * @throws JsonExcess, or SyntaxError
 */
export function parseJson(text: string, bounds?: JsonBounds): unknown {
  // Most frames are too short to exceed anything.
  const excess = !bounds && text.length <= usualDepth ? null : findExcess(text, bounds ?? usualBounds(text))
  if (excess) throw excess
  return JSON.parse(text)
}

/** Like `parseJson`, but returns undefined for a text that it refuses. */
export function tryJson(text: string, bounds?: JsonBounds): unknown {
  try {
    return parseJson(text, bounds)
  } catch {
    return undefined
  }
}

export type FieldPath = readonly Readonly<{ key: unknown }>[]

const maxShown = 200

const shorten = (text: string): string =>
  text.length > maxShown ? `${text.slice(0, maxShown).replace(/[\ud800-\udbff]$/, '')}…` : text

/** Names a field for a refusal, as in `members.3.name`. Its keys are the sender's, and may have any length. */
export const nameField = (path: FieldPath | undefined): string | null =>
  path ? shorten(path.map(({ key }) => shorten(String(key))).join('.')) : null
