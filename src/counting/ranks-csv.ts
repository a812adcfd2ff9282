// A table with the candidates' names above, and a row of ranks for each paper (docs/chair/counting.md).
import Papa from 'papaparse'
import { type BallotFile, BrokenFile, refuseTooMany, shown } from './ballot-file.ts'

const separators = [',', ';', '\t']

/** The separator that a first line "sep=;" names, or else the one that the first lines have most of. */
function separatorOf(text: string): string {
  const named = /^"?sep=(.)"?\r?\n/.exec(text)?.[1]
  const start = text.slice(0, 20_000).replace(/"[^"]*"/g, '')
  const times = (separator: string): number => start.split(separator).length
  return named ?? separators.reduce((best, next) => (times(next) > times(best) ? next : best))
}

function rankOf(cell: string, name: string | undefined, line: number, candidates: number): number {
  if (/^(?:|-|no opinion)$/i.test(cell)) return 0
  if (name === undefined) throw new BrokenFile(line, `${shown(cell)} stands in a column without a name`)
  const rank = Number(/^(\d+)(?:[.,]0*|st|nd|rd|th)?$/.exec(cell)?.[1] ?? 0)
  if (rank >= 1 && rank <= candidates) return rank
  throw new BrokenFile(
    line,
    `${shown(cell)} under ${shown(name)} is not a rank from 1 to ${candidates}; every column must be a candidate's, and an empty cell is unranked`,
  )
}

/** @throws BrokenFile */
export function readRanksCsv(text: string): BallotFile {
  let names: (string | undefined)[] | null = null
  let candidates = 0
  const papers: BallotFile['papers'][number][] = []
  let nextLine = 1

  function readRow(cells: readonly string[], line: number): void {
    if (cells.length === 1 && cells[0] === '') return
    if (names) {
      const header = names
      if (cells.length < header.findLastIndex(Boolean) + 1)
        throw new BrokenFile(
          line,
          `this row has ${cells.length} cells, and there are ${candidates} candidates`,
        )
      const ranks = cells.map((cell, column) => rankOf(cell, header[column], line, candidates))
      papers.push({ paper: ranks.filter((_, column) => header[column] !== undefined), weight: 1n, line })
    } else if (cells.filter(Boolean).length > 1 && !cells[0]!.startsWith('sep=')) {
      // Rows of one cell above the names are a title.
      if (cells.every((cell) => /^\d*$/.test(cell)))
        throw new BrokenFile(line, "expected the candidates' names above the ranks")
      names = cells.map((cell) => cell || undefined)
      candidates = cells.filter(Boolean).length
    }
    refuseTooMany(line, candidates, papers.length)
  }

  Papa.parse<string[]>(text.replace(/\r\n?/g, '\n'), {
    delimiter: separatorOf(text),
    newline: '\n',
    step({ data, errors }) {
      const line = nextLine
      if (errors.length > 0) throw new BrokenFile(line, 'a quote is not closed')
      nextLine += data.join('').split('\n').length
      readRow(
        data.map((cell) => cell.trim()),
        line,
      )
    },
  })
  const found = (names ?? []).filter((name) => name !== undefined)
  if (found.length === 0)
    throw new BrokenFile(1, `expected the numbers of candidates and seats, as in "5 2", or a row of names`)
  return { title: null, names: found, seats: null, withdrawn: [], places: 0, papers }
}
