import { turn } from '../process/turns.ts'

/** A form's fields as raw bytes. Text is UTF-8. */
export type Form = ReadonlyMap<string, Buffer>

/** Ten times what our forms need. Fields are limited because each has overhead beyond its bytes. */
const usualFields = 100

/** Limit of one multipart part's headers, in bytes. */
const maxHeadLength = 8 * 1024

/** The form has too many fields to be parsed. */
export class TooManyFields extends Error {}

/** A form's fields. If a name repeats, the first value wins. */
class Fields {
  readonly all = new Map<string, Buffer>()
  #left: number

  constructor(max: number) {
    this.#left = max
  }

  add(name: string, value: Buffer): void {
    this.count()
    if (!this.all.has(name)) this.all.set(name, value)
  }

  /** Counts a field. Empty ones count too, because they cost as much. */
  count(): void {
    if (--this.#left < 0) throw new TooManyFields('a form of too many fields')
  }
}

/**
 * Reads a form as browsers and curl send it, urlencoded or multipart. If a name repeats, the first value wins. Returns
 * null for another type or a broken form; throws `TooManyFields`. The platform's readers corrupt bytes that are not
 * UTF-8.
 */
export async function readForm(
  contentType: string | undefined,
  body: Buffer,
  maxFields = usualFields,
): Promise<Form | null> {
  const [type = '', ...parameters] = (contentType ?? 'application/x-www-form-urlencoded').split(';')
  switch (type.trim().toLowerCase()) {
    case 'application/x-www-form-urlencoded':
      return await readUrlencoded(body, maxFields)
    case 'multipart/form-data': {
      const boundary = /^\s*boundary=(?:"([^"]+)"|([^\s"]+))\s*$/i
      const found = parameters.map((parameter) => boundary.exec(parameter)).find((match) => match !== null)
      const name = found?.[1] ?? found?.[2]
      return name === undefined ? null : readMultipart(name, body, maxFields)
    }
    default:
      return null
  }
}

/** Reads `name=value&name=value`, as in the body of a form or in a query. Throws `TooManyFields`. */
export async function readUrlencoded(body: Buffer, maxFields = usualFields): Promise<Form> {
  const fields = new Fields(maxFields)
  for (let at = 0; at < body.length;) {
    const next = body.indexOf(ampersand, at)
    const end = next < 0 ? body.length : next
    const pair = body.subarray(at, end)
    const equals = pair.indexOf(equalsSign)
    const name = await unescape(equals < 0 ? pair : pair.subarray(0, equals))
    const value = equals < 0 ? Buffer.alloc(0) : await unescape(pair.subarray(equals + 1))
    if (pair.length > 0) fields.add(name.toString(), value)
    else fields.count()
    at = end + 1
  }
  return fields.all
}

const [percent, ampersand, plus, space, equalsSign] = [0x25, 0x26, 0x2b, 0x20, 0x3d]
/** Maps a character code to its hex digit value, or to 255 if it is not a hex digit. */
const digits = Uint8Array.from({ length: 256 }, (_, code) => {
  const digit = '0123456789abcdef'.indexOf(String.fromCharCode(code).toLowerCase())
  return digit < 0 ? 255 : digit
})
/** Bytes decoded before yielding to the event loop: about a millisecond of work. */
const atOnce = 256 * 1024

async function unescape(bytes: Buffer): Promise<Buffer> {
  if (!bytes.includes(percent) && !bytes.includes(plus)) return bytes
  const out = Buffer.allocUnsafe(bytes.length)
  let [at, length] = [0, 0]
  while (at < bytes.length) {
    if (at > 0) await turn()
    const next = unescapeInto(out, length, bytes, at)
    at = next.at
    length = next.length
  }
  return out.subarray(0, length)
}

/** Decodes one slice of `bytes` from `at`, appending to the `length` bytes already in `out`. */
function unescapeInto(
  out: Buffer,
  length: number,
  bytes: Buffer,
  at: number,
): { at: number; length: number } {
  const end = Math.min(bytes.length, at + atOnce)
  while (at < end) {
    const byte = bytes[at++] as number
    if (byte === percent && at + 1 < bytes.length) {
      const high = digits[bytes[at] as number] as number
      const low = digits[bytes[at + 1] as number] as number
      if (high !== 255 && low !== 255) {
        out[length++] = high * 16 + low
        at += 2
        continue
      }
    }
    out[length++] = byte === plus ? space : byte
  }
  return { at, length }
}

function readMultipart(boundary: string, body: Buffer, maxFields: number): Form | null {
  const fields = new Fields(maxFields)
  const opening = `--${boundary}`
  let at = body.indexOf(opening)
  // Between parts a boundary has a line of its own; the last one ends with two dashes.
  while (at >= 0) {
    at += opening.length
    if (body.toString('latin1', at, at + 2) === '--') return fields.all
    const begin = body.indexOf('\r\n\r\n', at)
    const end = body.indexOf(`\r\n${opening}`, Math.max(at, begin + 2))
    if (begin < 0 || end < 0 || begin - at > maxHeadLength) return null
    const name = /^content-disposition:[^\r\n]*;\s*name="([^"]*)"/im.exec(
      body.toString('utf8', at, begin),
    )?.[1]
    if (name === undefined) return null
    fields.add(name, body.subarray(begin + 4, Math.max(begin + 4, end)))
    at = end + 2
  }
  return null
}
