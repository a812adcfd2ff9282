import { type Look, placeOf, type Rows, WorkbookError } from './types.ts'
import type { Parts } from './archive.ts'
import { collectText, type Strings } from './strings.ts'
import { plainStyle, type Style } from './styles.ts'
import { shown } from './values.ts'
import { type Attributes, isOn, readXml } from './xml.ts'

/** What the sheets of a workbook share. `spend` counts cells, and throws once there are too many. */
export type Book = Readonly<{
  parts: Parts
  strings: Strings
  styles: readonly Style[]
  is1904: boolean
  spend: (cells: number) => void
}>

type Marks = Omit<Look, 'isActive' | 'isHidden' | 'is1904'>

/** What a row and an entry in a set take of the memory, counted in cells. */
const [rowCost, markCost] = [8, 8]

/** No list has more, but people hide all 16,384 that follow it. */
const maxColumns = 500
const emptyRow: string[] = []

/** The indexes of a cell such as B7. */
function indexesOf(reference: string): { row: number; column: number } {
  const [, letters, digits] = /^\$?([A-Z]{1,3})\$?([1-9]\d*)$/.exec(reference.toUpperCase()) ?? []
  if (!letters) throw new WorkbookError('brokenWorkbook')
  let column = 0
  for (const letter of letters) column = column * 26 + letter.charCodeAt(0) - 64
  return { row: Number(digits) - 1, column: column - 1 }
}

/** Reads the cells of a worksheet, and what is hidden, struck out or merged. */
export function readSheet(book: Book, path: string): { rows: Rows; marks: Marks } {
  const { strings, styles, spend } = book
  const rows: string[][] = []
  const hiddenRows = new Set<number>()
  const hiddenColumns = new Set<number>()
  const struck = new Set<number>()
  const merged = new Set<number>()
  const prominentRows = new Set<number>()
  const collector = collectText()
  let [row, column, width] = [-1, -1, 0]
  let [isHidden, hasFormula] = [false, false]
  let cell: Attributes | null = null

  function mark(marks: Set<number>, place: number): void {
    if (!marks.has(place)) spend(markCost)
    marks.add(place)
  }

  /** The whole rectangle around the values counts, so that one far cell is refused before it takes the memory. */
  function put(y: number, x: number, text: string): void {
    const [height, wide] = [Math.max(rows.length, y + 1), Math.max(width, x + 1)]
    spend(height * Math.max(wide, rowCost) - rows.length * Math.max(width, rowCost))
    width = wide
    while (rows.length < height) rows.push(emptyRow)
    let line = rows[y] ?? emptyRow
    // An array that grows by itself keeps room for sixteen more.
    if (line === emptyRow) line = rows[y] = Array<string>(width).fill('')
    while (line.length < x) line.push('')
    line[x] = text
  }

  function endCell({ t: type = 'n', s }: Attributes): void {
    const { text: value, isStruck, isText } = collector.take()
    const style = styles[Number(s ?? 0)] ?? plainStyle
    const isShared = type === 's' && value !== '' && !isText
    const text = isShared
      ? strings.texts[Number(value)]
      : shown({ type, value, hasFormula, style }, book.is1904)
    if (text === undefined || !(row >= 0)) throw new WorkbookError('brokenWorkbook')
    if (text === '') return
    put(row, column, text)
    if (isHidden) mark(hiddenRows, row)
    if (style.isBold) mark(prominentRows, row)
    if (isStruck || style.isStruck || (isShared && strings.struck.has(Number(value))))
      mark(struck, placeOf(row, column))
  }

  /** A value stands in each row that it is merged over. Across columns it stays one value. */
  function merge(range: string): void {
    const [from, to = from] = range.split(':').map(indexesOf)
    const text = from && rows[from.row]?.[from.column]
    if (!from || !to || !text) return
    if (to.column > from.column) mark(prominentRows, from.row)
    for (let y = from.row + 1; y <= Math.min(to.row, rows.length - 1); y++) {
      spend(1)
      if (rows[y] === emptyRow) continue
      put(y, from.column, text)
      mark(merged, placeOf(y, from.column))
    }
  }

  function hideColumns({ min, max, hidden }: Attributes): void {
    if (!isOn(hidden)) return
    for (let x = Math.max(1, Number(min)); x <= Math.min(Number(max), maxColumns); x++) {
      spend(1)
      mark(hiddenColumns, x - 1)
    }
  }

  readXml(book.parts, path, {
    open(name, attributes) {
      if (cell) {
        hasFormula ||= name === 'f'
        collector.open(name, attributes)
      } else if (name === 'c') {
        cell = attributes()
        hasFormula = false
        // Without a reference, a cell follows the one before it, and so does a row.
        ;({ row, column } = cell['r'] ? indexesOf(cell['r']) : { row, column: column + 1 })
      } else if (name === 'row') {
        const { r, hidden, ht } = attributes()
        ;[row, column, isHidden] = [
          r ? Number.parseInt(r) - 1 : row + 1,
          -1,
          isOn(hidden) || Number(ht) === 0,
        ]
      } else if (name === 'col') hideColumns(attributes())
      else if (name === 'mergeCell') merge(attributes()['ref'] ?? '')
    },
    close(name) {
      collector.close(name)
      if (name !== 'c' || !cell) return
      endCell(cell)
      cell = null
    },
    text: collector.text,
  })
  return { rows, marks: { hiddenRows, hiddenColumns, struck, merged, prominentRows } }
}
