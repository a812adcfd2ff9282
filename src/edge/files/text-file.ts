// Turns the bytes of a file into text, and guesses no encoding. It has no I/O, and runs in browsers too.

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

const byteOrderMarks = [
  ['\xef\xbb\xbf', 'utf-8'],
  ['\xff\xfe', 'utf-16le'],
  ['\xfe\xff', 'utf-16be'],
] as const

/** The encoding that the byte order mark names, or else `unmarked`. */
export const encodingOf = (bytes: Uint8Array, unmarked = 'utf-8'): string =>
  byteOrderMarks.find(([mark]) => startsWith(bytes, mark))?.[1] ?? unmarked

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
function refuseDocument(bytes: Uint8Array): void {
  const [, kind] = documents.find(([start]) => startsWith(bytes, start)) ?? []
  if (kind) throw new FileError('document', `is not plain text, but ${kind}: ${saveAgain}`)
}

/** Windows-1252 from 0x80 to 0x9f; the rest is Latin-1. */
const windowsLetters = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

const follower = `[\x80-\xbf${windowsLetters}]`
/** The bytes of one letter in UTF-8. "ß" and "É" start none: they do stand before quotes and no-break spaces. */
const misreadLetter = new RegExp(
  `[\xc2-\xc8\xca-\xde]${follower}|[\xe0-\xef]${follower}{2}|[\xf0-\xf4]${follower}{3}`,
  'g',
)
const beyondAscii = /[\x80-\uffff]/

/** Whether `text` is UTF-8 that was read as Windows-1252, which makes "Ã¼" of "ü". */
export function isMisread(text: string): boolean {
  return beyondAscii.test(text) && !beyondAscii.test(text.replace(misreadLetter, ''))
}

/** The runtimes decode these differently. */
const eastAsian = ['big5', 'euc-jp', 'euc-kr', 'gb18030', 'gbk', 'iso-2022-jp', 'shift_jis']

/** Whether a person can name this encoding: a label of the Encoding Standard, but none of those for East Asia. */
export function isEncoding(label: string): boolean {
  try {
    return !eastAsian.includes(new TextDecoder(label).encoding)
  } catch {
    return false
  }
}

/** The encodings in which spreadsheets save CSV, and where. The page offers these. */
const regions = {
  'Windows-1252': 'Western Europe',
  'Windows-1250': 'Central Europe',
  'Windows-1251': 'Cyrillic',
  'Windows-1253': 'Greek',
  'Windows-1254': 'Turkish',
  'Windows-1257': 'the Baltic',
  Macintosh: 'a Mac',
}

export const usualEncodings = Object.keys(regions)

/** For the commands that have the flag. */
export const encodingAdvice = `name its encoding: -encoding ${Object.entries(regions)
  .map(([name, region]) => `${name.toLowerCase()} for ${region}`)
  .join(', ')}`

const withPlainEnds = (text: string): string => text.replace(/^\ufeff+/, '').replace(/\r\n?/g, '\n')

/** Like `decodeText`, but refuses nothing, so that a comment may have any bytes. Values need `findUndecoded`. */
export const decodeLeniently = (bytes: Uint8Array): string =>
  withPlainEnds(new TextDecoder(encodingOf(bytes)).decode(bytes))

/** What to say if `decodeLeniently` has lost letters of a value; else null. */
export const findUndecoded = (value: string, line: number): string | null =>
  value.includes('\ufffd') ? `line ${line} is not UTF-8: save the file as UTF-8` : null

function refuseBinary(text: string): void {
  if (text.includes('\0')) throw new FileError('document', `is not plain text: ${saveAgain}`)
}

/** `encoding` is one that a person has named. */
export type TextOptions = Readonly<{ maxBytes: number; encoding?: string | undefined }>

/**
 * Decodes a file by its byte order mark, or else as UTF-8 or the named encoding. The text has no mark, and its lines end in \n.
 *
 * @throws FileError
 */
export function decodeText(bytes: Uint8Array, { maxBytes, encoding }: TextOptions): string {
  checkSize(bytes.length, maxBytes)
  refuseDocument(bytes)
  const label = encodingOf(bytes, encoding)
  let text: string
  try {
    text = new TextDecoder(label, { fatal: true }).decode(bytes)
  } catch {
    throw faultIn(withPlainEnds(new TextDecoder(label).decode(bytes)), label)
  }
  refuseBinary(text)
  return withPlainEnds(text)
}

function faultIn(damaged: string, label: string): FileError {
  refuseBinary(damaged)
  const line = lineAt(damaged, damaged.indexOf('\ufffd'))
  return new FileError('encoding', `is not ${label.toUpperCase()} in line ${line}: ${saveAgain}`, line)
}

/**
 * Decodes a secret, which another program has to read alike: only a byte order mark has an effect, and line ends
 * stay. Random bytes may begin like a mark.
 */
export function decodeSecret(bytes: Uint8Array): string {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
  } catch {
    return new TextDecoder().decode(bytes)
  }
}
