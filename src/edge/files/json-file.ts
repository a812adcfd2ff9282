// Parses the JSON of a file, and says where it is wrong. It has no I/O, and runs in browsers too.
import { countsFor, JsonExcess, parseJson } from '../text/json.ts'
import { checkSize, decodeText, FileError, lineAt, refuseDocument, type TextLimits } from './text-file.ts'

/** The deepest nesting of lists and objects in any file. */
export const maxDepth = 32

/** `text` is for `lineOf`. */
export type JsonFile = Readonly<{ json: unknown; text: string }>

/**
 * Decodes a file and parses it as JSON. Size and nesting are checked first.
 *
 * @throws FileError
 */
export function decodeJson(bytes: Uint8Array, limits: TextLimits): JsonFile {
  checkSize(bytes.length, limits.maxBytes)
  refuseDocument(bytes)
  const { text } = decodeText(bytes, limits)
  try {
    return { json: parseJson(text, { depth: maxDepth, ...countsFor(limits.maxBytes) }), text }
  } catch (error) {
    if (error instanceof JsonExcess) {
      if (error.bound !== 'depth') throw new FileError('large', error.message)
      const line = lineAt(text, error.offset)
      throw new FileError('deep', `${error.message} in line ${line}`, line)
    }
    // The runtime's message differs between releases, and quotes the text, which may be secret.
    new Walk(text, []).all()
    throw new FileError('json', 'is not JSON')
  }
}

/** The line of the field at `path` in valid JSON; for a missing field, that of the object that lacks it. */
export function lineOf(text: string, path: readonly unknown[]): number {
  return lineAt(text, new Walk(text, path.map(String)).all())
}

const space = /[ \t\n\r]*/y
const letters = /[ !#-[\]-\uffff]*/y
const escaped = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y
const literal = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y

/** Follows the grammar of JSON to the first fault, or to a field. It builds no values. */
class Walk {
  readonly #text: string
  readonly #path: readonly string[]
  #at = 0
  #found = 0

  constructor(text: string, path: readonly string[]) {
    this.#text = text
    this.#path = path
  }

  /** Returns the offset of the deepest value on the path. Throws `FileError` at a fault. */
  all(): number {
    if (this.#next() === undefined) throw new FileError('json', 'is not JSON: it is empty')
    this.#value(0)
    if (this.#next() !== undefined) this.#fail('the end of the file')
    return this.#found
  }

  #skip(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at
    if (!pattern.test(this.#text)) return false
    this.#at = pattern.lastIndex
    return true
  }

  #next(): string | undefined {
    this.#skip(space)
    return this.#text[this.#at]
  }

  /** `depth` is how much of the path leads here; null beside the path. */
  #value(depth: number | null): void {
    const first = this.#next()
    if (depth !== null) this.#found = this.#at
    if (first === '"') return void this.#string()
    if (first !== '{' && first !== '[') return this.#skip(literal) ? undefined : this.#fail('a value')
    const end = first === '{' ? '}' : ']'
    this.#at++
    for (let index = 0; this.#next() !== end; index++) {
      if (index > 0) this.#comma(end)
      const key = first === '{' ? this.#name() : String(index)
      this.#value(depth !== null && this.#path[depth] === key ? depth + 1 : null)
    }
    this.#at++
  }

  #comma(end: string): void {
    if (this.#next() !== ',') this.#fail(`a comma or ${end}`)
    const comma = this.#at++
    if (this.#next() === end) this.#refuse(comma, `has a comma before ${end}: leave it out`)
  }

  #name(): string {
    if (this.#next() !== '"') this.#fail('a name in double quotes')
    const name = this.#string()
    if (this.#next() !== ':') this.#fail('a colon')
    this.#at++
    return name
  }

  #string(): string {
    const start = ++this.#at
    do this.#skip(letters)
    while (this.#skip(escaped))
    const last = this.#text[this.#at]
    if (last === '\\') this.#refuse(this.#at, 'has a single backslash: write two')
    if (last === '\t') this.#refuse(this.#at, 'has a tab within quotes: write \\t')
    if (last !== '"') this.#refuse(this.#at, 'has a quote that is not closed')
    return this.#text.slice(start, this.#at++)
  }

  #fail(expected: string): never {
    const found = this.#text[this.#at]
    if (found === undefined)
      this.#refuse(this.#at - 1, `is the last, but ${expected} is expected: it is cut off`)
    if (found === '/' || found === '#') this.#refuse(this.#at, 'has a comment: leave it out')
    if (/['‘’‚“”„«»]/.test(found))
      this.#refuse(this.#at, 'has other quotes than the straight double ones (")')
    if (/\s/.test(found)) this.#refuse(this.#at, 'has a no-break space or the like: write an ordinary one')
    this.#refuse(this.#at, `has something else where ${expected} is expected`)
  }

  #refuse(offset: number, what: string): never {
    const line = lineAt(this.#text, offset)
    throw new FileError('json', `is not JSON: line ${line} ${what}`, line)
  }
}
