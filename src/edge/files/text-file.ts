// Turns the bytes of a file into text, however it was saved. It has no I/O, and runs in browsers too.

/** What is wrong with a file, for pages that say it in their own language. */
export type FileFault = 'unreadable' | 'large' | 'deep' | 'document' | 'encoding' | 'json'

/** A file cannot be used. The message is a predicate to put behind the file's name, and quotes nothing of it. */
export class FileError extends Error {
  readonly fault: FileFault
  readonly line: number | null

  constructor(fault: FileFault, message: string, line: number | null = null) {
    super(message)
    this.fault = fault
    this.line = line
  }
}

export type Encoding = 'UTF-8' | 'UTF-16' | 'Windows-1252'

/** `text` has no byte order mark, and its lines end in \n. */
export type Decoded = Readonly<{ text: string; encoding: Encoding }>

export const kib = 1024
export const mib = 1024 * kib

/** @throws FileError if there are more than `maxBytes` */
export function checkSize(bytes: number, maxBytes: number): void {
  const limit = maxBytes < mib ? `${maxBytes / kib} KiB` : `${maxBytes / mib} MiB`
  if (bytes > maxBytes) throw new FileError('large', `has more than ${limit}`)
}

/** The number of the line that `offset` is in, from 1. */
export function lineAt(text: string, offset: number): number {
  let line = 1
  for (let at = text.indexOf('\n'); at !== -1 && at < offset; at = text.indexOf('\n', at + 1)) line++
  return line
}

const startsWith = (bytes: Uint8Array, start: string): boolean =>
  Array.from(start).every((one, at) => bytes[at] === one.charCodeAt(0))

/** The first bytes of what people give in place of plain text. */
const documents = [
  ['PK\x03\x04', 'an office document or a ZIP archive'],
  ['\xd0\xcf\x11\xe0', 'an office document'],
  ['%PDF-', 'a PDF document'],
  ['{\\rtf', 'an RTF document'],
  ['\x1f\x8b', 'compressed with gzip'],
  ['\xff\xfe\0\0', 'in UTF-32'],
  ['\0\0\xfe\xff', 'in UTF-32'],
] as const

const saveAgain = 'save it as plain text in UTF-8'

/** @throws FileError if the first bytes are those of a document or an archive */
export function refuseDocument(bytes: Uint8Array): void {
  const [, kind] = documents.find(([start]) => startsWith(bytes, start)) ?? []
  if (kind) throw new FileError('document', `is not plain text, but ${kind}: ${saveAgain}`)
}

/** The byte order of UTF-16: by its mark, or by the zeros beside Latin letters. Null for other encodings. */
export function byteOrder(bytes: Uint8Array): 'le' | 'be' | null {
  if (startsWith(bytes, '\xff\xfe')) return 'le'
  if (startsWith(bytes, '\xfe\xff')) return 'be'
  const start = bytes.subarray(0, kib)
  const isHigh = (side: number): boolean =>
    start.filter((byte, at) => byte === 0 && at % 2 === side).length > start.length / 4
  const [isLittle, isBig] = [isHigh(1), isHigh(0)]
  return isLittle === isBig ? null : isLittle ? 'le' : 'be'
}

function strictly(label: string, bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(label, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/** Windows-1252 from 0x80 to 0x9f; the rest is Latin-1. The TextDecoder of some Node releases gets these wrong. */
const windowsLetters = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

const follower = `[\x80-\xbf${windowsLetters}]`
/** The bytes of one letter in UTF-8. "ß" and "É" start none: they do stand before quotes and no-break spaces. */
const misreadLetter = new RegExp(
  `[\xc2-\xc8\xca-\xde]${follower}|[\xe0-\xef]${follower}{2}|[\xf0-\xf4]${follower}{3}`,
  'g',
)
const beyondAscii = /[\x80-\uffff]/

/** A file that two editors have worked on has lines of both encodings, so each line is decided by itself. */
function fromWindows(bytes: Uint8Array): string {
  const lines: string[] = []
  for (let from = startsWith(bytes, '\xef\xbb\xbf') ? 3 : 0; from <= bytes.length;) {
    const found = bytes.indexOf(0x0a, from)
    const line = bytes.subarray(from, found === -1 ? bytes.length : found)
    const letters = Array.from(line, (byte) => windowsLetters[byte - 0x80] ?? String.fromCharCode(byte))
    const text = letters.join('')
    lines.push(isMisread(text) ? new TextDecoder().decode(line) : text)
    from += line.length + 1
  }
  return lines.join('\n')
}

/** Whether `text` is UTF-8 that was read as Windows-1252, which makes "Ã¼" of "ü". */
export function isMisread(text: string): boolean {
  return beyondAscii.test(text) && !beyondAscii.test(text.replace(misreadLetter, ''))
}

function decode(bytes: Uint8Array, isUnicode: boolean): Decoded {
  const order = byteOrder(bytes)
  const text = strictly(order ? `utf-16${order}` : 'utf-8', bytes)
  if (text !== null) return { text, encoding: order ? 'UTF-16' : 'UTF-8' }
  if (order) throw new FileError('encoding', `is UTF-16 that is damaged or cut off: ${saveAgain}`)
  if (isUnicode) throw new FileError('encoding', 'is not UTF-8 (it may have been saved as Windows-1252)')
  return { text: fromWindows(bytes), encoding: 'Windows-1252' }
}

export type TextLimits = Readonly<{
  maxBytes: number
  /** Refuses Windows-1252, for a file in which every letter counts: saving it so may have lost some. */
  isUnicode?: boolean
}>

/**
 * Decodes UTF-8 and UTF-16, with or without a byte order mark, and else Windows-1252.
 *
 * @throws FileError
 */
export function decodeText(bytes: Uint8Array, { maxBytes, isUnicode = false }: TextLimits): Decoded {
  checkSize(bytes.length, maxBytes)
  refuseDocument(bytes)
  const decoded = decode(bytes, isUnicode)
  const { encoding } = decoded
  const text = decoded.text.replace(/^\ufeff+/, '').replace(/\r\n?/g, '\n')
  if (text.includes('\0')) throw new FileError('document', `is not plain text: ${saveAgain}`)
  const unknown = encoding === 'Windows-1252' ? text.search(/[\x80-\x9f]/) : -1
  if (unknown === -1) return { text, encoding }
  const line = lineAt(text, unknown)
  throw new FileError('encoding', `is neither UTF-8 nor Windows-1252 in line ${line}: ${saveAgain}`, line)
}

/**
 * Decodes a secret, which another program has to read alike: only a byte order mark has an effect. Line ends
 * stay, and no encoding is guessed.
 */
export function decodeSecret(bytes: Uint8Array): string {
  const isMarked = startsWith(bytes, '\xff\xfe') || startsWith(bytes, '\xfe\xff')
  return (isMarked ? strictly(`utf-16${byteOrder(bytes)}`, bytes) : null) ?? new TextDecoder().decode(bytes)
}
