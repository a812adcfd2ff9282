import Papa from 'papaparse'
import { decodeText, FileError, mib } from '../../edge/files/text-file.ts'
import { isArchive, unpackedMegabytes, WorkbookError } from '../../workbook/types.ts'
import { readWorkbook } from '../../workbook/workbook.ts'
import { sheetOfBullets } from './bullets.ts'
import { withoutColours } from './cells.ts'
import { mailboxesOf } from './mailboxes.ts'
import { exportColumns } from './member-fields.ts'
import { orSheetOfMessage } from './message.ts'
import { limits, ListError } from './remark.ts'
import type { Rows, Sheet } from './types.ts'
import { roleOf } from './words.ts'
import { isYaml } from './yaml.ts'

const maxBytes = limits.fileMegabytes * mib
const delimiters = ['\t', ';', ',', '|']

const optionalHeadings = exportColumns.slice(exportColumns.indexOf('left') + 1).map((name) => `(?:,${name})?`)
/** How Plenum's own lists of members and of links begin. */
const ownStart = new RegExp(`^number,name,email,(?:entitled,left${optionalHeadings.join('')}|link)\n"`)

/** @throws ListError if a file of this size is not read */
export function checkFileSize(bytes: number): void {
  if (bytes > maxBytes) throw new ListError('fileTooLarge', { megabytes: limits.fileMegabytes })
}

/** YAML is left to `sheetOfYaml`, as the caller has to load its parser. */
export type ListContent = Sheet[] | Readonly<{ yaml: string }>

const plainLines = (text: string): string =>
  withoutColours(text)
    .replace(/\r\n?/g, '\n')
    // A list that is pasted from a chat can stand in a Markdown fence.
    .replace(/^```\w*$/gm, '')
    // Markdown draws this rule below a table's headings.
    .replace(/^[-:| ]+$/gm, (line) => (line.includes('|') ? '' : line))

const readText = (text: string): ListContent =>
  isYaml(plainLines(text.slice(0, 100_000))) ? { yaml: plainLines(text) } : [sheetOfText(text)]

/**
 * The cells of pasted text, or of a file, whatever its name says. `encoding` is one that a person has named.
 *
 * @throws ListError
 */
export function readSheets(content: Uint8Array | string, encoding?: string): ListContent {
  checkFileSize(content.length)
  if (typeof content === 'string') {
    const pasted = readText(content)
    return 'yaml' in pasted ? pasted : pasted.map(orSheetOfMessage)
  }
  if (isArchive(content)) return sheetsOfWorkbook(content)
  try {
    return readText(decodeText(content, { maxBytes, encoding }))
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    throw new ListError(error.fault === 'encoding' ? 'unknownEncoding' : 'notAList')
  }
}

function sheetsOfWorkbook(bytes: Uint8Array): Sheet[] {
  try {
    return readWorkbook(bytes).map((sheet) => ({ ...sheet, delimiter: null }))
  } catch (error) {
    if (!(error instanceof WorkbookError)) throw error
    const { fault } = error
    if (fault === 'unpackedTooLarge') throw new ListError(fault, { megabytes: unpackedMegabytes })
    throw new ListError(fault === 'noWorkbook' ? 'notAList' : fault === 'noCells' ? 'emptyList' : fault)
  }
}

/**
 * The cells of CSV, or of what a spreadsheet puts on the clipboard.
 *
 * @throws ListError
 */
export function sheetOfText(whole: string): Sheet {
  if (/^\s*(?:<(?:\?xml|!doctype|html|table)|BEGIN:VCARD|\[\s*\{|\{\s*")/i.test(whole))
    throw new ListError('notAList')
  // Excel's hint stands in a line of its own, which stays as an empty row, so that rows keep their numbers.
  const [hint = '', named] = /^"?sep=(.)"?(?=\r?\n)/.exec(whole) ?? []
  // Colours go first, since they have semicolons.
  const text = plainLines(whole.slice(hint.length))
  const bulleted = sheetOfBullets(text)
  if (bulleted) return bulleted
  const people = named === undefined && mailboxesOf(text)
  if (people) return { name: '', rows: people, delimiter: '\t' }
  // A spreadsheet that has saved the file again has dropped the quotes.
  const isOwn = ownStart.test(text) && !/\n[^"\n]/.test(text)
  const delimiter = isOwn ? ',' : (named ?? delimiterOf(text))
  const rows: string[][] = []
  let filled = 0
  // A quote opens a cell only as its first character, but people type a space after the comma.
  const tight =
    delimiter === '\t' || isOwn
      ? text
      : text.replace(
          new RegExp(`([${delimiter.replace(/[\\^\]]/, '\\$&')}]) +"(?=[^"\\n]*" *(?:\\1|$))`, 'gm'),
          '$1"',
        )
  Papa.parse<string[]>(tight, {
    delimiter,
    newline: '\n',
    step({ data, errors }) {
      if (errors.some(({ type }) => type === 'Quotes'))
        throw new ListError('openQuote', { row: rows.length + 1 })
      const isEmpty = data.every((cell) => cell.trim() === '')
      if (!isEmpty && ++filled > limits.members + 100)
        throw new ListError('tooMany', { most: limits.members })
      rows.push(isEmpty ? emptyRow : data)
    },
  })
  return { name: '', rows, delimiter, isOwn }
}

const emptyRow: string[] = []

/** Whether only commas part the headings. Of the lines above the first address, those are in the one with the most known words. */
function hasCommaHeadings(text: string): boolean {
  const [above = ''] = text.split(/^.*@/m, 1)
  const lines = above.split('\n', 10)
  const known = lines.map((line) => line.split(/[\t;,|]/, limits.columns).filter(roleOf).length)
  const headings = lines[known.lastIndexOf(Math.max(1, ...known))] ?? ''
  // With a space after its comma, the line may be a caption such as "Members, active". Then commas must set off every address.
  const addresses = text.split(/[,\n]/).filter((cell) => cell.includes('@'))
  const areApart = addresses.length > 0 && addresses.every((cell) => !/[\t;|]/.test(cell))
  const isCaption = !/,(?! )/.test(headings) && !areApart
  return headings.includes(',') && !isCaption && !/[\t;|]/.test(headings)
}

/**
 * The delimiter that splits the most of the first rows into the same number of cells. Names have commas too, so a comma
 * has to do better than the others, unless it alone parts the headings.
 */
function delimiterOf(text: string): string {
  const start = text
    // A line with only an address shows no delimiter.
    .replace(/^[\w.+-]+@[\w.-]+\n|(?<![^])\s*\n/gm, '')
    .slice(0, 100_000)
    // Nor does a quoted cell after a comma.
    .replace(/, ?"(?:[^"\n]|"")*"(?=,|$)/gm, (cell) => cell.replace(/[;|]/g, ' '))
  const commaWeight = hasCommaHeadings(start) ? 1 : 0.5
  const agreeing = (delimiter: string): number => {
    const rows: Rows = Papa.parse<string[]>(start, { delimiter, newline: '\n', preview: 60 }).data
    const counts = new Map<number, number>()
    for (const { length } of rows) if (length > 1) counts.set(length, (counts.get(length) ?? 0) + 1)
    return Math.max(0, ...counts.values()) * (delimiter === ',' ? commaWeight : 1)
  }
  return delimiters
    .map((one) => ({ one, score: agreeing(one) }))
    .reduce((a, b) => (b.score > a.score ? b : a)).one
}
