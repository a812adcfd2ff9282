import type { Elections } from '../../counting/ballot-file.ts'
import { type Reading, readTable } from '../../counting/table.ts'
import { WorkbookError } from '../../workbook/types.ts'
import { maxCells, readWorkbook } from '../../workbook/workbook.ts'

/** Reads the papers on a workbook's active sheet, as Microsoft Forms exports them. Throws `WorkbookError` or `BrokenFile`. */
export function readWorkbookOfPapers(bytes: Uint8Array, reading: Reading): Elections {
  const sheets = readWorkbook(bytes)
  const sheet = sheets.find(({ look }) => look.isActive) ?? sheets[0]
  if (!sheet) throw new WorkbookError('noCells')
  const { name, rows, look } = sheet
  const filled = rows.flatMap((cells, at) =>
    cells.some((cell) => cell.trim() !== '') ? { cells, line: at + 1 } : [],
  )
  // A workbook leaves out the empty cells at the end of a row.
  const length = filled.reduce((most, { cells }) => Math.max(most, cells.length), 0)
  if (length * filled.length > maxCells) throw new WorkbookError('sheetTooLarge')
  const table = filled.map(({ cells, line }) => ({
    cells: Array.from({ length }, (_, column) => cells[column]?.trim() ?? ''),
    line,
  }))
  const { elections, notes, warnings } = readTable(table, reading)
  const hidden = filled.filter(({ line }) => look.hiddenRows.has(line - 1)).length
  return {
    elections,
    notes: [...(sheets.length > 1 ? [`Only the sheet "${name}" is read.`] : []), ...notes],
    warnings: [...warnings, ...(hidden > 0 ? [`Rows that the sheet hides are counted too: ${hidden}.`] : [])],
  }
}
