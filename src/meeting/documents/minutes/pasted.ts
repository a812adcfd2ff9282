// Prints what was pasted from a word processor or a spreadsheet. The stored text stays as it is, since it is sealed.

import { withPlainSigns } from '../../../hub/controls.ts'

export type PastedBlock =
  | { type: 'text'; label: string; pieces: { text: string; mark: 'same' }[]; isContinued?: true }
  | { type: 'grid'; rows: string[][] }

/** More would not fit on a sheet, so such lines stay text. */
export const maxColumns = 12

const listEntry = /^\s*(?:[•◦▪■●·➢✓§o*–-]|\(?(?:\d{1,2}|[a-z]|[ivx]{1,4})[.)])\t[^\t]*$/u

const mayBeRow = (line: string): boolean => line.includes('\t') && !listEntry.test(line)

/** The cells of lines with tabs; null for one line alone, and for lines that are only indented. */
function cellsOf(lines: readonly string[]): string[][] | null {
  const rows = lines.map((line) => line.split('\t').map((cell) => cell.trim()))
  const width = Math.max(...rows.map((row) => row.findLastIndex(Boolean) + 1))
  if (rows.length < 2 || width > maxColumns || !rows.some((row) => row.filter(Boolean).length > 1))
    return null
  return rows.map((row) => Array.from({ length: width }, (_, n) => row[n] ?? ''))
}

/** Splits lines wherever those that may be rows begin or end. */
function runsOf(lines: readonly string[]): string[][] {
  const areRows = lines.map(mayBeRow)
  const starts = areRows.flatMap((isRow, n) => (isRow === areRows[n - 1] ? [] : [n]))
  return starts.map((start, n) => lines.slice(start, starts[n + 1]))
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
    const rows = run.every(mayBeRow) ? cellsOf(run) : null
    if (rows) {
      endProse()
      blocks.push({ type: 'grid', rows })
    } else prose.push(...run)
  }
  endProse()
  return blocks
}
