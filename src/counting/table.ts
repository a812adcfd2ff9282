// Reads the elections of a table, as people type it and as forms export it (docs/reference/counting.md).
import {
  type BallotFile,
  BrokenFile,
  type Elections,
  limits,
  refuseTooMany,
  shown,
  weighed,
  weightIn,
} from './ballot-file.ts'
import type { Ranks } from './ranked.ts'
import { isNumber, isUnranked, isWeightHeading, mostly, namesIn, rankIn } from './table-cells.ts'
import { type Column, columnOf, type Question, questionsIn } from './table-columns.ts'
import type { Row } from './table-csv.ts'
import { oddCellWarnings, refuseDoubtful, rivalsOf, seemsReversed } from './table-doubts.ts'
import { folded, similarNames, spellingsOf } from './table-names.ts'

/** What a table does not say itself. Columns are named by their headings. */
export type Reading = Readonly<{ best?: 'lowest' | 'highest'; weights?: string; ignore?: readonly string[] }>

type Papers = Pick<BallotFile, 'similar'> &
  Readonly<{ names: string[]; ranks: Ranks[]; notes: string[]; warnings?: string[] }>

/** Points may be more than there are names. */
const maxPoints = 1000
/** A form adds a few columns of its own. */
const maxColumns = limits.candidates + 50

/** A form may have its own words for "no rank". Only one such wording is believed. */
function wordingForNone(columns: readonly Column[]): string | null {
  const [only, ...others] = new Set(
    columns.flatMap(({ values }) => values.filter((value) => rankIn(value) === null)),
  )
  return only !== undefined && others.length === 0 && /^\D*\p{L}{4}\D*$/u.test(only.slice(0, 100))
    ? only
    : null
}

function readRanks({ columns }: Question, lines: readonly number[], { best }: Reading): Papers {
  const none = wordingForNone(columns)
  const most = best === 'highest' ? maxPoints : columns.length
  const known = new Map(
    columns.flatMap(({ values }) => values.map((value) => [value, rankIn(value)] as const)),
  )
  const rankOf = (cell: string, heading: string, line: number): number => {
    if (isUnranked(cell) || cell === none) return 0
    const rank = known.get(cell) ?? Infinity
    if (rank <= most) return best === 'highest' && rank > 0 ? most + 1 - rank : rank
    throw new BrokenFile(
      line,
      `${shown(cell)} under ${shown(heading)} is not a rank from 1 to ${most}. Give -best highest if the numbers are points, and -ignore or -weights with the heading of a column that is no candidate's`,
    )
  }
  const ranks = lines.map((line, row) =>
    columns.map(({ cells, heading }) => rankOf(cells[row] ?? '', heading, line)),
  )
  const warning = `Many papers have several names at their best number, and fewer at their worst. Check that the ${best} number means best.`
  return {
    ...{ names: columns.map(({ label }) => label), ranks },
    notes: [
      best === 'highest' ? 'The highest number is read as the best.' : '1 is read as the best.',
      ...(none === null ? [] : [`${shown(none)} is read as no rank.`]),
    ],
    warnings: best && seemsReversed(ranks) ? [warning] : [],
  }
}

const isOvervote = (cell: string): boolean => /^over ?vote$/i.test(cell)

function readNames({ layout, columns }: Question, lines: readonly number[], all: readonly Column[]): Papers {
  const typed = lines.map((_, row) => {
    const cells = columns.map((column) => column.cells[row] ?? '')
    const order = (layout === 'list' ? cells.flatMap(namesIn) : cells).filter((name) => !isUnranked(name))
    return order.some(isOvervote) ? order.slice(0, order.findIndex(isOvervote)) : order
  })
  const spellings = spellingsOf(typed.flat())
  // A name that is chosen again keeps its better rank.
  const orders = typed.map((order) => Array.from(new Set(order.map((name) => spellings.get(name) ?? name))))
  // The numbers of the names must not depend on which paper came first.
  const names = Array.from(new Set(orders.flat())).sort(new Intl.Collator('en').compare)
  refuseTooMany(lines.at(-1) ?? 1, names.length, lines.length)
  const ranks = orders.map((order) => names.map((name) => order.indexOf(name) + 1))
  const [first] = columns
  const isInOrder = all.filter((one) => columns.includes(one)).every((one, at) => one === columns[at])
  return {
    ...{ names, ranks },
    notes: [
      layout === 'list'
        ? `In ${shown(first?.heading ?? '')} the first name of each cell is read as the best.`
        : `The name under ${shown(first?.heading ?? '')} is read as the best, and the next ones ${isInOrder ? 'stand to its right' : 'follow by their headings'}.`,
      ...(columns.some(({ values }) => values.some(isOvervote)) ? ['A paper counts up to "overvote".'] : []),
      ...Array.from(spellings).flatMap(([name, usual]) =>
        name === usual ? [] : `${shown(name)} is read as ${shown(usual)}.`,
      ),
    ],
    similar: similarNames(names, orders, lines),
  }
}

/** The headings, and the rows of papers. Rows of one cell above the headings are a title. */
function split(rows: readonly Row[]): { head: Row; body: readonly Row[] } {
  const start = rows.findIndex(({ cells }) => cells.filter(Boolean).length > 1)
  const [head, ...body] = rows.slice(Math.max(0, start))
  if (!head || (start < 0 && !body.some(({ cells }) => namesIn(cells[0] ?? '').length > 1)))
    throw new BrokenFile(1, `expected the numbers of candidates and seats, as in "5 2", or a row of names`)
  const headings = head.cells.filter(Boolean)
  if (headings.length > maxColumns) refuseTooMany(head.line, headings.length, 0)
  const below = new Set(body.slice(0, 1000).flatMap(({ cells }) => cells))
  if (
    headings.every(isNumber) &&
    (body.length === 0 || Array.from(below).every((cell) => isUnranked(cell) || isNumber(cell)))
  )
    throw new BrokenFile(head.line, "expected the candidates' names above the ranks")
  if (body.length === 0) throw new BrokenFile(head.line, 'no papers are below this row')
  const partsOf = (cell: string): string[] => (start < 0 ? namesIn(cell) : [cell]).map(folded)
  const again = new Set(Array.from(below).flatMap(partsOf))
  // A row whose names come again below it is a paper too.
  const isPaper = ({ cells }: Row): boolean =>
    mostly(cells.filter(Boolean).flatMap(partsOf), (name) => again.has(name))
  if (headings.some(isNumber) || !isPaper(head)) return { head, body }
  const papers = rows.slice(rows.findIndex(isPaper))
  const width = papers.reduce((most, { cells }) => Math.max(most, cells.findLastIndex(Boolean) + 1), 0)
  refuseTooMany(head.line, width, body.length)
  const cells = start < 0 ? ['Ranking'] : Array.from({ length: width }, (_, n) => `Choice ${n + 1}`)
  return { head: { cells, line: head.line }, body: papers }
}

function columnsOf(head: Row, body: readonly Row[]): Column[] {
  refuseTooMany(
    body.at(-1)?.line ?? head.line,
    Math.min(limits.candidates, head.cells.filter(Boolean).length),
    body.length,
  )
  for (const { cells, line } of body) {
    const stray = cells.find((cell, column) => !head.cells[column] && column > 0 && !isUnranked(cell))
    if (stray !== undefined) throw new BrokenFile(line, `${shown(stray)} stands in a column without a name`)
  }
  return head.cells.flatMap((heading, column) => {
    if (heading === '' && column > 0) return []
    const one = columnOf(
      heading,
      body.map(({ cells }) => cells[column] ?? ''),
    )
    if (heading !== '') return [one]
    // The first column may list the voters without a heading, but ranks that come again have lost their name.
    if (one.values.length > 0 && one.values.length < body.length && one.values.every(isNumber))
      throw new BrokenFile(head.line, 'the first column has ranks, and no name')
    return one.values.length === 0 ? [] : [one]
  })
}

/** A row that ends early may have lost a cell in its middle, and the ranks after that would go to the wrong names. */
function refuseShortRows(head: Row, body: readonly Row[], { layout, columns }: Question): void {
  const width = head.cells.lastIndexOf(columns.at(-1)?.heading ?? '') + 1
  const short = layout === 'ranks' && body.find(({ cells }) => cells.length < width)
  if (short)
    throw new BrokenFile(
      short.line,
      `this row has ${short.cells.length} cells, and there are ${columns.length} candidates`,
    )
}

function weightOf(
  { heading, cells }: Column,
  row: number,
  line: number,
): { units: string; fraction: string } {
  const weight = weightIn(cells[row]?.replace(',', '.') ?? '', line)
  if (!weight)
    throw new BrokenFile(line, `${shown(cells[row] ?? '')} under ${shown(heading)} is not a weight`)
  return weight
}

/** @throws BrokenFile */
export function readTable(rows: readonly Row[], reading: Reading = {}): Elections {
  const { head, body } = split(rows)
  const lines = body.map(({ line }) => line)
  const all = columnsOf(head, body)
  const headed = (heading: string): Column => {
    const column = all.find((one) => one.heading.toLowerCase() === heading.toLowerCase())
    if (!column) throw new BrokenFile(head.line, `no column has the heading ${shown(heading)}`)
    return column
  }
  const ignored = [...(reading.ignore ?? []).map(headed), ...all.filter(({ heading }) => heading === '')]
  const kept = all.filter((one) => !ignored.includes(one))
  const weights =
    reading.weights === undefined
      ? kept.find(({ heading }) => isWeightHeading(heading))
      : headed(reading.weights)
  const questions = questionsIn(
    kept.filter((one) => one !== weights),
    head.line,
  )
  if (questions.length === 0)
    throw new BrokenFile(head.line, 'no columns with ranks, or with names in order, are below this row')
  if (reading.best === 'highest' && questions.every(({ layout }) => layout !== 'ranks'))
    throw new BrokenFile(head.line, '-best is for a table of numbers, and this one has names in order')
  const used = new Set(questions.flatMap(({ columns }) => columns.map(({ cells }) => cells)))
  const unused = kept.filter((one) => one !== weights && !used.has(one.cells))
  const above = rows.slice(0, -body.length)
  const read = questions.map((question) => {
    refuseShortRows(head, body, question)
    refuseTooMany(head.line, question.columns.length, 0)
    const papers =
      question.layout === 'ranks' ? readRanks(question, lines, reading) : readNames(question, lines, all)
    const table = { ...question, ...papers, all, unused, lines, above, best: reading.best }
    if (reading.best !== 'lowest') refuseDoubtful(table)
    const weighted = lines.map((line, row) => ({
      ...{ line, paper: papers.ranks[row] ?? [] },
      ...(weights ? weightOf(weights, row, line) : { units: '1', fraction: '' }),
    }))
    const { title, names, similar = [] } = table
    const rivals = rivalsOf(table)
    const file = { title, names, seats: null, withdrawn: [], similar, rivals, ...weighed(weighted) }
    return { file, ...papers, warnings: [...(papers.warnings ?? []), ...oddCellWarnings(table)] }
  })
  const leftOut = all
    .filter((one) => one !== weights && !used.has(one.cells))
    .map(({ heading }) => shown(heading))
  return {
    elections: read.map(({ file }) => file),
    notes: [
      ...(leftOut.length > 0 ? [`Columns that are left out: ${leftOut.join(', ')}.`] : []),
      ...(weights ? [`Each paper has the weight under ${shown(weights.heading)}.`] : []),
      ...new Set(read.flatMap(({ notes }) => notes)),
    ],
    warnings: Array.from(new Set(read.flatMap(({ warnings }) => warnings))),
  }
}
