// The library would take seconds to write a table of thousands of rows.
// So it gets one model row for each table, and that is copied here for all rows, a few at a time.

import { strFromU8, strToU8, unzipSync, Zip, ZipDeflate } from 'fflate'
import { markup } from '../../../edge/html/markup.ts'

/** The text of each cell of a model row. Nothing else in a document may have it. */
export const blank = '\ufdd0'

export type Rows = readonly (readonly string[])[]

const rowsAtOnce = 200
const text = '<w:t xml:space="preserve">'

const cellXml = (cell: string): string =>
  markup`${cell}`.text.replace(/[\n\t]/g, (sign) => `</w:t><w:${sign === '\n' ? 'br' : 'tab'}/>${text}`)

function* withRows(xml: string, tables: readonly Rows[]): Generator<string> {
  const left = [...tables]
  for (const piece of xml.split(/(?=<w:tr>)|(?<=<\/w:tr>)/)) {
    if (!piece.includes(blank)) {
      yield piece
      continue
    }
    const [model, rows] = [piece.split(blank), left.shift() ?? []]
    const rowXml = (row: readonly string[]): string =>
      model.map((part, at) => part + cellXml(row[at] ?? '')).join('')
    for (let from = 0; from < rows.length; from += rowsAtOnce)
      yield rows
        .slice(from, from + rowsAtOnce)
        .map(rowXml)
        .join('')
  }
}

/** Replaces the model rows of a packed document with the rows of these tables, which are in the same order. */
export function fillRows(packed: Uint8Array, tables: readonly Rows[]): Uint8Array {
  const chunks: Uint8Array[] = []
  const zip = new Zip((error, chunk) => {
    if (error) throw error
    chunks.push(chunk)
  })
  for (const [name, bytes] of Object.entries(unzipSync(packed))) {
    if (name.endsWith('/')) continue
    const file = new ZipDeflate(name)
    zip.add(file)
    if (name !== 'word/document.xml') file.push(bytes)
    else for (const piece of withRows(strFromU8(bytes), tables)) file.push(strToU8(piece))
    file.push(new Uint8Array(), true)
  }
  zip.end()
  return Buffer.concat(chunks)
}
