const maxDepth = 100

const space = /[ \t\r\n]*/y
const string = /"[^"\\]*(?:\\.[^"\\]*)*"/y
/** A number, or `true`, `false` or `null`. */
const word = /[^[\]{},:" \t\r\n]+/y

/**
 * Reserializes JSON as Python does with `sort_keys=True, separators=(',', ':')`, which is what fedmsg signs:
 * sorted keys, no spaces, non-ASCII escaped. Numbers keep their text, because Python and JavaScript format
 * them differently.
 *
 * @param json valid JSON
 * @param omitted top-level keys to leave out
 * @returns null for duplicate keys, on which parsers disagree, or for excessive nesting
 */
export function pythonJson(json: string, omitted: readonly string[] = []): string | null {
  const rewriter = new Rewriter(json)
  return rewriter.value(rewriter.next(), 0, omitted)
}

class Rewriter {
  readonly #json: string
  #at = 0

  constructor(json: string) {
    this.#json = json
  }

  /** Rewrites the value that starts with `token`. */
  value(token: string, depth: number, omitted: readonly string[] = []): string | null {
    if (depth > maxDepth) return null
    if (token === '{') return this.#object(depth, omitted)
    if (token === '[') return this.#list(depth)
    return token.startsWith('"') ? pythonString(token) : token
  }

  next(): string {
    const json = this.#json
    if (json.charCodeAt(this.#at) <= 0x20) this.#take(space)
    const sign = json[this.#at] ?? ''
    if (sign === '"') return this.#take(string)
    if (!'[]{},:'.includes(sign)) return this.#take(word)
    this.#at++
    return sign
  }

  #object(depth: number, omitted: readonly string[]): string | null {
    const members = new Map<string, string>()
    for (let token = this.next(); token !== '}'; token = this.next()) {
      if (token === ',') continue
      const key = token.includes('\\') ? (JSON.parse(token) as string) : token.slice(1, -1)
      this.next() // the colon
      const value = this.value(this.next(), depth + 1)
      if (value === null || members.has(key)) return null
      members.set(key, `${pythonString(token)}:${value}`)
    }
    const keys = Array.from(members.keys()).filter((key) => !omitted.includes(key))
    return `{${keys
      .sort(byCodePoints)
      .map((key) => members.get(key))
      .join(',')}}`
  }

  #list(depth: number): string | null {
    const values: string[] = []
    for (let token = this.next(); token !== ']'; token = this.next()) {
      if (token === ',') continue
      const value = this.value(token, depth + 1)
      if (value === null) return null
      values.push(value)
    }
    return `[${values.join(',')}]`
  }

  #take(pattern: RegExp): string {
    pattern.lastIndex = this.#at
    const token = pattern.exec(this.#json)?.[0]
    if (token === undefined) throw new Error('this is no JSON')
    this.#at = pattern.lastIndex
    return token
  }
}

/** A string of a JSON text as Python writes it. */
function pythonString(token: string): string {
  if (!/[\\\u007f-\uffff]/.test(token)) return token
  return JSON.stringify(JSON.parse(token)).replace(
    /[\u007f-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** Compares by code points, like Python. JavaScript compares UTF-16 code units. */
function byCodePoints(one: string, other: string): number {
  let at = 0
  while (at < one.length && one[at] === other[at]) at++
  return (one.codePointAt(at) ?? -1) - (other.codePointAt(at) ?? -1)
}
