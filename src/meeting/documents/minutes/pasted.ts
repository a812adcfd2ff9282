// Prints what was pasted from a word processor or a spreadsheet. The stored text stays as it is, since it is sealed.

import Papa from 'papaparse'
import { withPlainSigns } from '../../../hub/controls.ts'

export type PastedBlock =
  | { type: 'text'; label: string; pieces: { text: string; mark: 'same' }[]; isContinued?: true }
  | { type: 'grid'; rows: string[][] }

/** More would not fit on a sheet, so such lines stay text. */
export const maxColumns = 12

const listEntry = /^\s*(?:[•◦▪■●·➢✓§o*–-]|\(?(?:\d{1,2}|[a-z]|[ivx]{1,4})[.)])\t[^\t]*$/u

/** How far the end of a quoted cell is looked for. */
const maxRowLines = 30

type Row = { lines: string[]; cells: string[] }

/** The row with which these lines begin. Spreadsheets quote a cell of several lines; other quotes are the writer's. */
function firstRowOf(lines: readonly string[]): Row {
  const [first = ''] = lines
  const asTyped = { lines: [first], cells: first.split('\t') }
  if (!asTyped.cells.some((cell) => cell.startsWith('"'))) return asTyped
  const { data, errors } = Papa.parse<string[]>(lines.join('\n'), {
    delimiter: '\t',
    newline: '\n',
    preview: 1,
  })
  const [cells = []] = data
  const height = cells.join('').split('\n').length
  // Two ditto marks enclose the cells between them.
  if (errors.length > 0 || height === 1 || cells.some((cell) => cell.includes('\t'))) return asTyped
  return { lines: lines.slice(0, height), cells: cells.map((cell) => cell.replace(/\n+/g, ' ')) }
}

const mayBeInTable = ({ lines, cells }: Row): boolean => cells.length > 1 && !listEntry.test(lines.join(' '))

/** The cells of a table; null unless each has a certain column. Tabs that only line up words give uneven rows. */
function cellsOf(run: readonly Row[]): string[][] | null {
  const rows = run.map(({ cells }) => cells.map((cell) => cell.trim()))
  const width = Math.max(...rows.map((row) => row.findLastIndex(Boolean) + 1))
  if (rows.length < 2 || width > maxColumns || !rows.some((row) => row.filter(Boolean).length > 1))
    return null
  const columns = Array.from({ length: width }, (_, n) => n)
  const used = columns.slice(1).filter((n) => rows.some((row) => row[n]))
  // Of the empty cells at the end of a text, only one is stored.
  const areEven = rows.every((row) => row.length >= width || (row === rows.at(-1) && row.at(-1) === ''))
  const hasFullRow = rows.some((row) => used.every((n) => row[n]))
  return areEven && hasFullRow ? rows.map((row) => columns.map((n) => row[n] ?? '')) : null
}

/** Splits lines wherever those that may be a table begin or end. */
function runsOf(lines: readonly string[]): Row[][] {
  const runs: Row[][] = []
  for (let at = 0; at < lines.length;) {
    const row = firstRowOf(lines.slice(at, at + maxRowLines))
    const run = runs.at(-1)
    if (run?.[0] && mayBeInTable(run[0]) === mayBeInTable(row)) run.push(row)
    else runs.push([row])
    at += row.lines.length
  }
  return runs
}

/** A text as its paragraphs and tables. The first block is always a text, and has the label. */
export function pastedBlocks(label: string, pasted: string): PastedBlock[] {
  const blocks: PastedBlock[] = []
  let prose: string[] = []
  function endProse(): void {
    const text = prose.join('\n').replace(/^\n+/, '').trimEnd()
    const pieces = [{ text, mark: 'same' as const }]
    if (blocks.length === 0) blocks.push({ type: 'text', label, pieces })
    else if (text !== '') blocks.push({ type: 'text', label: '', pieces, isContinued: true })
    prose = []
  }
  for (const run of runsOf(withPlainSigns(pasted).split('\n'))) {
    const rows = run.every(mayBeInTable) ? cellsOf(run) : null
    if (rows) {
      endProse()
      blocks.push({ type: 'grid', rows })
    } else prose.push(...run.flatMap(({ lines }) => lines))
  }
  endProse()
  return blocks
}
