import Papa from 'papaparse'
import { BrokenFile } from './ballot-file.ts'

/** `line` is where the row begins in its file. */
export type Row = Readonly<{ cells: readonly string[]; line: number }>

const separators = [',', ';', '\t']

const otherFormats = {
  JSON: /^\s*(?:\[\s*(?:[[{]|\d+\s*,)|\{\s*")/,
  'a list with numbers of papers, as in ABIF': /^ *\d+ *: *[^\d\s][^:\n]*\n *\d+ *: *[^\d\s][^:\n]*$/m,
  'the Condorcet Election Format': /^#\/[a-z ]+:/im,
  'a tally sheet of Debian': /^V: [\w-]+\s.*[\da-f]{32}/m,
  'an export of Loomio, which has three tables': /^poll_options\W*$/m,
  'an export of SurveyMonkey, which has two rows of headings': /^"?Respondent.?ID.*\n"*[,;\t]/i,
}

/**
 * The separator that a first line "sep=;" names, or else the one that most of the first lines have equally often. A form
 * writes a whole ranking into one cell, so the most frequent one may be no separator.
 */
function separatorOf(text: string): string {
  const named = /^"?sep=(.)"?\n/.exec(text)?.[1]
  const lines = text
    .slice(0, 20_000)
    .replace(/"[^"]*"/g, '')
    .split('\n', 50)
  const [best] = separators
    .map((separator) => {
      const times = lines.map((line) => line.split(separator).length - 1).filter(Boolean)
      const alike = Math.max(0, ...times.map((one) => times.filter((other) => other === one).length))
      return { separator, alike, all: times.reduce((sum, one) => sum + one, 0) }
    })
    .sort((one, other) => other.alike - one.alike || other.all - one.all)
  return named ?? best?.separator ?? ','
}

/** @throws BrokenFile */
export function rowsOf(saved: string): Row[] {
  const text = saved.replace(/\r\n?/g, '\n')
  const start = text.slice(0, 5000).replace(/"[^"]*(?:"|$)/g, (cell) => cell.replaceAll('\n', ' '))
  const advice = `Write the candidates' names in one row of a table, and each paper's ranks in a row below`
  for (const [format, sign] of Object.entries(otherFormats))
    if (sign.test(start)) throw new BrokenFile(1, `this is ${format}. ${advice}`)
  const rows: Row[] = []
  let line = 1
  Papa.parse<string[]>(text, {
    delimiter: separatorOf(text),
    newline: '\n',
    step({ data, errors }) {
      if (errors.length > 0) throw new BrokenFile(line, 'a quote is not closed')
      const cells = data.map((cell) => cell.trim())
      const isSaid = (cells.length > 1 || cells[0] !== '') && !(line === 1 && cells[0]?.startsWith('sep='))
      if (isSaid) rows.push({ cells, line })
      line += data.join('').split('\n').length
    },
  })
  return rows
}
