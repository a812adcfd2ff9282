import { strFromU8, Unzip, UnzipInflate, zipSync } from 'fflate'
import readXlsxFile from 'read-excel-file/universal'
import { mib } from '../../edge/text-file.ts'
import { limits, ListError } from './remark.ts'
import type { Sheet } from './types.ts'

/** Deflate expands at most a thousandfold, so one step cannot go far beyond the limit. */
const stepBytes = 8192

/** The library fills every sheet up to a rectangle, so a single far cell would take all memory. */
const maxCells = 12_000_000

/** Unpacks the XML of a workbook, and counts the bytes that really come out: an archive's own figures may lie. */
function unpack(bytes: Uint8Array): Record<string, Uint8Array> {
  const files: Record<string, Uint8Array> = {}
  let size = 0
  const archive = new Unzip((file) => {
    if (!/\.(?:xml|rels)$/.test(file.name)) return
    const chunks: Uint8Array[] = []
    file.ondata = (error, chunk, isLast) => {
      if (error) throw error
      size += chunk.length
      if (size > limits.unpackedMegabytes * mib)
        throw new ListError('unpackedTooLarge', { megabytes: limits.unpackedMegabytes })
      chunks.push(chunk)
      if (isLast) files[file.name] = joined(chunks.splice(0))
    }
    file.start()
  })
  archive.register(UnzipInflate)
  for (let at = 0; at < bytes.length; at += stepBytes)
    archive.push(bytes.subarray(at, at + stepBytes), at + stepBytes >= bytes.length)
  return files
}

function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const chunk of chunks) {
    whole.set(chunk, at)
    at += chunk.length
  }
  return whole
}

/** How many cells the rectangle around a sheet's values has, or its rows if those are more. */
function extentOf(xml: string): number {
  let [rows, columns, lastRow] = [0, 0, 0]
  for (const [, letters = '', digits, end] of xml.matchAll(/\sr=["']([A-Z]*)(\d+)["'][^<>]*?(\/?)>/g)) {
    lastRow = Math.max(lastRow, Number(digits))
    if (letters === '' || end === '/') continue
    rows = Math.max(rows, Number(digits))
    columns = Math.max(
      columns,
      Array.from(letters).reduce((n, one) => n * 26 + one.charCodeAt(0) - 64, 0),
    )
  }
  return Math.max(rows * columns, lastRow * 4)
}

/** A number as the spreadsheet shows it. A fourth decimal keeps 1.234 from being taken for thousands. */
function numberText(stored: string): string {
  const text = String(Number(Number(stored).toPrecision(15)))
  return /\.\d{3}$/.test(text) ? `${text}0` : text
}

function cellText(cell: unknown): string {
  if (cell instanceof Date) return Number.isNaN(cell.getTime()) ? '?' : cell.toISOString().slice(0, 10)
  return typeof cell === 'string' || typeof cell === 'boolean' ? String(cell) : ''
}

/** @throws ListError */
export async function readWorkbook(bytes: Uint8Array): Promise<Sheet[]> {
  try {
    const files = unpack(bytes)
    const names = Object.keys(files)
    if (!names.some((name) => name.startsWith('xl/'))) throw new ListError('notAList')
    const cells = Object.entries(files)
      .filter(([name]) => !name.endsWith('sharedStrings.xml'))
      .reduce((sum, [, xml]) => sum + extentOf(strFromU8(xml)), 0)
    if (cells > maxCells) throw new ListError('sheetTooLarge')
    // Handed over uncompressed: the library would inflate in a worker, which a page's policy forbids.
    const sheets = await readXlsxFile(zipSync(files, { level: 0 }).buffer, { parseNumber: numberText })
    return sheets.map(({ sheet, data }) => ({
      name: sheet,
      rows: data.map((row) => row.map(cellText)),
      delimiter: null,
    }))
  } catch (error) {
    throw error instanceof ListError ? error : new ListError('brokenWorkbook')
  }
}
