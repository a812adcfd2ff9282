/** Makes spreadsheet programs read the file as UTF-8. */
export const byteOrderMark = '\uFEFF'

export const row = (...cells: (string | number)[]): string => `${cells.map(cell).join()}\r\n`

/** Formats a cell according to RFC 4180. Text is always quoted. */
function cell(value: string | number): string {
  return typeof value === 'number' ? String(value) : `"${guarded(value).replaceAll('"', '""')}"`
}

/**
 * Prevents CSV formula injection with an apostrophe: at the start, and after semicolons, tabs and line
 * breaks, where spreadsheets in many locales start a new cell. Up to three spaces or quotes before the
 * formula are skipped, as some programs ignore them. The four escapes are the full-width =, +, - and @.
 */
function guarded(text: string): string {
  return text.replace(/(^|[;\t\r\n])(?=[\s"']{0,3}[=+\-@\uff1d\uff0b\uff0d\uff20]|(?<=^)[\t\r\n])/g, "$1'")
}

/** The text of a cell of one line, as it was before `row` guarded it. */
export const unguarded = (cell: string): string =>
  cell.replace(/(^|;)'(?=[\s"']{0,3}[=+\-@\uff1d\uff0b\uff0d\uff20])/g, '$1')
