/**
 * The file of a backup, `plenum-backup-1`: lines of JSON in gzip. The head comes first. Each table is a line with its
 * name and columns, and then one for each row, an array of the values as PostgreSQL writes them. The end follows,
 * and last the SHA-256 of all lines before.
 */
import { createHash, type Hash } from 'node:crypto'
import { createGunzip, createGzip } from 'node:zlib'
import * as v from 'valibot'
import { findExcess, type JsonBounds, parseJson } from '../../edge/text/json.ts'
import { SetupError } from '../schema.ts'

export const format = 'plenum-backup-1'

/** A table's or sequence's name. A null schema is the database's default one. */
const named = { schema: v.nullable(v.string()), name: v.string() }
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

const Head = v.object({
  format: v.literal(format),
  /** The version of the program that made it, and when. */
  plenum: v.string(),
  made: v.string(),
  /** The name of the machine that made it, if that was known. */
  machine: v.optional(v.string()),
  /** The version of schema plenum. */
  schema: count,
  /** The groups of tables outside that schema, by the door that makes them. */
  outside: v.array(v.object({ door: v.string(), schema: named.schema })),
  /** Texts by their names in a data folder. */
  files: v.record(v.pipe(v.string(), v.regex(/^\w[\w.-]*$/)), v.string()),
})
const Table = v.object({ table: v.object({ ...named, columns: v.array(v.string()) }) })
const End = v.object({
  end: v.object({
    rows: count,
    sequences: v.array(v.object({ ...named, value: v.string(), isCalled: v.boolean() })),
  }),
})

export type Head = v.InferOutput<typeof Head>
export type TableHead = v.InferOutput<typeof Table>['table']
export type End = v.InferOutput<typeof End>['end']
export type Named = Pick<TableHead, 'schema' | 'name'>

/** Bytes that were taken off the front of a long binary value. They belong to the next row, which comes alone. */
export type Piece = Readonly<{ column: number; hex: string }>

/** `rows` is the text of a JSON array of rows. */
export type Entry = { table: TableHead } | { piece: Piece } | { rows: string } | { end: End }

/** The file is not a whole backup. The message continues a sentence that begins with its name. */
export class BadBackup extends SetupError {}

/** It begins like a backup, but is cut or changed. */
export class DamagedBackup extends BadBackup {}

/** Below the longest text that the runtimes can hold. */
const maxLineBytes = 500_000_000
/** Far more than a line has: a table has at most 1600 columns. */
const lineBounds: JsonBounds = { depth: 8, objects: 10_000, values: 100_000 }
const batchBytes = 500_000
const chunkSize = 64 * 1024
const opening = '{"format":"plenum-backup-'

/** Sends `source` through a stream of zlib. An error of either ends both. */
async function* through(
  source: AsyncIterable<Uint8Array | string>,
  zlib: ReturnType<typeof createGzip | typeof createGunzip>,
): AsyncGenerator<Buffer> {
  const closed = new Promise((resolve) => zlib.once('close', resolve))
  const feeding = (async () => {
    try {
      for await (const part of source) {
        if (zlib.destroyed) return
        if (!zlib.write(part))
          await Promise.race([new Promise((resolve) => zlib.once('drain', resolve)), closed])
      }
      zlib.end()
    } catch (error) {
      zlib.destroy(error as Error)
    }
  })()
  try {
    yield* zlib as AsyncIterable<Buffer>
  } finally {
    zlib.destroy()
    await feeding
  }
}

const digestLine = (hash: Hash): string => `${JSON.stringify({ sha256: hash.digest('hex') })}\n`

async function* withDigest(texts: AsyncIterable<string>): AsyncGenerator<string> {
  const hash = createHash('sha256')
  for await (const text of texts) {
    hash.update(text)
    yield text
  }
  yield digestLine(hash)
}

/** Makes the file from the text of its lines. A higher level takes several times as long over papers, and saves little. */
export const pack = (texts: AsyncIterable<string>): AsyncGenerator<Buffer> =>
  through(withDigest(texts), createGzip({ level: 1, chunkSize }))

const notABackup = (): BadBackup => new BadBackup('is not a backup of Plenum')
const damaged = (why: string): BadBackup => new DamagedBackup(`is damaged (${why}): take another copy`)
const cutShort = (): BadBackup => new DamagedBackup('is incomplete, its end is missing: take another copy')

/** Gives each line with its line feed. A long row comes in several parts. */
async function* linesOf(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let parts: Buffer[] = []
  let [size, given, total] = [0, 0, 0]
  try {
    for await (let rest of through(bytes, createGunzip({ chunkSize }))) {
      if (total === 0 && !opening.startsWith(rest.toString('latin1', 0, opening.length))) throw notABackup()
      total += rest.length
      for (let at; (at = rest.indexOf(10)) >= 0; rest = rest.subarray(at + 1)) {
        yield size === 0
          ? rest.toString('utf8', 0, at + 1)
          : Buffer.concat([...parts, rest.subarray(0, at + 1)]).toString()
        parts = []
        size = given = 0
      }
      if (rest.length === 0) continue
      parts.push(rest)
      if ((size += rest.length) > maxLineBytes) throw damaged('a line is too long')
      const isRow = given > 0 || parts[0]?.toString('latin1', 0, 1) === '['
      // Only a byte of ASCII is sure to end a character.
      if (!isRow || size - given < batchBytes || rest.readUint8(rest.length - 1) > 127) continue
      yield Buffer.concat(parts).toString()
      parts = []
      given = size
    }
  } catch (error) {
    if (error instanceof BadBackup || !(error instanceof Error) || 'syscall' in error) throw error
    if (/unexpected end/.test(error.message)) throw cutShort()
    throw total === 0 && /header/.test(error.message) ? notABackup() : damaged(error.message)
  }
  if (size > 0) throw cutShort()
}

async function* checkDigest(lines: AsyncIterable<string>): AsyncGenerator<string> {
  const hash = createHash('sha256')
  let isWhole = false
  for await (const line of lines) {
    if (isWhole) throw damaged('something follows its end')
    isWhole = line.startsWith('{"sha256"')
    if (isWhole && line !== digestLine(hash)) throw damaged('its checksum does not match')
    if (isWhole) continue
    hash.update(line)
    yield line
  }
  if (!isWhole) throw cutShort()
}

function parse<T>(schema: v.GenericSchema<unknown, T>, line: string): T {
  try {
    return v.parse(schema, parseJson(line, lineBounds))
  } catch {
    throw damaged('a line cannot be read')
  }
}

/** A backup that is being read. Only when `entries` has ended without an error is it known to be whole. */
export type Opened = Readonly<{ head: Head; entries: AsyncGenerator<Entry>; close: () => Promise<unknown> }>

/** Reads the head of a backup. Throws `BadBackup`, as `entries` does. */
export async function openBackup(bytes: AsyncIterable<Uint8Array>): Promise<Opened> {
  const lines = checkDigest(linesOf(bytes))
  const close = (): Promise<unknown> => lines.return(null)
  try {
    const first = await lines.next()
    if (first.done) throw cutShort()
    if (/^\d+"/.test(first.value.slice(opening.length)) && !first.value.startsWith(`{"format":"${format}"`))
      throw new BadBackup('was made by a newer Plenum: restore it with that one')
    return { head: parse(Head, first.value), entries: entriesOf(lines), close }
  } catch (error) {
    await close()
    throw error
  }
}

/** If the beginning of a row ends within a binary value, takes that value's whole bytes out. */
function takePiece(begun: string): { piece: Piece; rest: string } | null {
  // A row with a long text is not searched again for each of its parts.
  if (begun.length > 4 * batchBytes) return null
  const quote = begun.lastIndexOf('"')
  const start = quote + 4
  if (!/^[[,]"\\\\x$/.test(begun.slice(quote - 1, start)) || /[^\da-f]/.test(begun.slice(start))) return null
  const end = begun.length - ((begun.length - start) % 2)
  const column = parse(v.array(v.unknown()), `${begun.slice(0, quote)}0]`).length - 1
  return { piece: { column, hex: begun.slice(start, end) }, rest: begun.slice(0, start) + begun.slice(end) }
}

async function* entriesOf(parts: AsyncIterable<string>): AsyncGenerator<Entry> {
  let batch: string[] = []
  let size = 0
  let begun = ''
  let end: End | null = null
  for await (const part of parts) {
    const line = begun + part
    const [isRow, isWhole] = [begun !== '' || part.startsWith('['), part.endsWith('\n')]
    if (batch.length > 0 && (!isRow || !isWhole || size > batchBytes)) {
      yield { rows: `[${batch.join()}]` }
      batch = []
      size = 0
    }
    if (!isWhole) {
      const taken = takePiece(line)
      begun = taken?.rest ?? line
      if (taken) yield { piece: taken.piece }
    } else if (isRow) {
      if (findExcess(line, lineBounds)) throw damaged('a line cannot be read')
      batch.push(line)
      size += begun === '' ? line.length : Infinity
      begun = ''
    } else if (line.startsWith('{"end"')) end = parse(End, line).end
    else yield parse(Table, line)
  }
  if (!end) throw cutShort()
  yield { end }
}
