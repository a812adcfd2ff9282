// A double cannot hold every number of a message, such as a 64-bit id. Not all supported browsers let JSON.parse show
// a number's text, so such a number is kept as a string that begins with a mark which no publisher can guess.

const mark = `#${crypto.getRandomValues(new Uint32Array(4)).join('-')}#`
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g
const marked = new RegExp(`"${mark}([^"]*)"`, 'g')

/** Parses JSON. A number that a double would change is left for `digitsOf` and `writeExactly`. */
export function parseExactly(json: string): unknown {
  return JSON.parse(
    json.replace(stringOrNumber, (token) =>
      token.startsWith('"') || String(Number(token)) === token ? token : `"${mark}${token}"`,
    ),
  )
}

/** The text of a number from `parseExactly`; null for any other value. */
export function digitsOf(value: unknown): string | null {
  if (typeof value === 'number') return String(value)
  return typeof value === 'string' && value.startsWith(mark) ? value.slice(mark.length) : null
}

/** Serializes a value from `parseExactly`, with its numbers as they were written. */
export const writeExactly = (value: unknown, indent?: number): string =>
  JSON.stringify(value, null, indent).replace(marked, '$1')
