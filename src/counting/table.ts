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
import { isNumber, isUnranked, isWeightHeading, namesIn, rankIn } from './table-cells.ts'
import { type Column, columnOf, type Question, questionsIn } from './table-columns.ts'
import type { Row } from './table-csv.ts'
import { refuseDoubtful } from './table-doubts.ts'
import { folded, similarNames, spellingsOf } from './table-names.ts'

/** What a table does not say itself. Columns are named by their headings. */
export type Reading = Readonly<{ best?: 'lowest' | 'highest'; weights?: string; ignore?: readonly string[] }>

type Papers = Pick<BallotFile, 'similar'> &
  Readonly<{ names: string[]; ranks: Ranks[]; notes: string[]; warnings: string[] }>

/** Points may be more than there are names. */
const maxPoints = 1000
/** A form adds a few columns of its own. */
const maxColumns = limits.candidates + 50

/**
 * People tell their favourites apart, and leave the rest level. So most papers that share their best number, and have a
 * single worst one, were probably numbered the other way round.
 */
function seemsReversed(papers: readonly Ranks[]): boolean {
  let [levelAtTop, levelAtBottom] = [0, 0]
  for (const paper of papers) {
    const given = paper.filter(Boolean)
    const [top = 0, bottom = 0] = [Math.min(...given), Math.max(...given)].map(
      (end) => given.filter((rank) => rank === end).length,
    )
    // The names without a number are level at the bottom.
    const below = paper.length - given.length || bottom
    if (top > below) levelAtTop++
    if (top < below) levelAtBottom++
  }
  return levelAtTop >= 2 && levelAtTop > 2 * levelAtBottom && levelAtTop * 4 >= papers.length
}

/** A form may have its own words for "no rank". Only one such wording is believed. */
function wordingForNone(columns: readonly Column[]): string | null {
  const [only, ...others] = new Set(
    columns.flatMap(({ values }) => values.filter((value) => rankIn(value) === null)),
  )
  return only !== undefined && others.length === 0 && /^\D*\p{L}{4}\D*$/u.test(only.slice(0, 100))
    ? only
    : null
}

function readRanks({ columns }: Question, lines: readonly number[], { best = 'lowest' }: Reading): Papers {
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
  const isDoubtful =
    (best === 'highest' || Array.from(known.keys()).every((value) => isNumber(value) || value === none)) &&
    seemsReversed(ranks)
  const other =
    best === 'highest'
      ? 'a lower number means better, count again without -best'
      : 'a higher number means better, count again with -best highest'
  return {
    ...{ names: columns.map(({ label }) => label), ranks },
    notes: [
      best === 'highest' ? 'The highest number is read as the best.' : '1 is read as the best.',
      ...(none === null ? [] : [`${shown(none)} is read as no rank.`]),
    ],
    warnings: isDoubtful
      ? [`Many papers have several names at their best number, and fewer at their worst. If ${other}.`]
      : [],
  }
}

/** Ticked boxes are exported like a ranking, but always in the order of the form. */
function seemTicked(ranks: readonly Ranks[], orders: readonly (readonly string[])[]): boolean {
  const pairs = new Set(orders.flatMap((names) => names.slice(1).map((name, n) => `${names[n]}\n${name}`)))
  const isTurned = Array.from(pairs).some((pair) => pairs.has(pair.split('\n').reverse().join('\n')))
  return (
    !isTurned &&
    new Set(ranks.map(String)).size > 3 &&
    ranks.filter((paper) => paper.includes(0)).length * 2 > ranks.length
  )
}

function readNames({ layout, columns }: Question, lines: readonly number[], all: readonly Column[]): Papers {
  const typed = lines.map((_, row) => {
    const cells = columns.map((column) => column.cells[row] ?? '')
    return (layout === 'list' ? cells.flatMap(namesIn) : cells).filter((name) => !isUnranked(name))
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
      ...Array.from(spellings).flatMap(([name, usual]) =>
        name === usual ? [] : `${shown(name)} is read as ${shown(usual)}.`,
      ),
    ],
    similar: similarNames(names, orders, lines),
    warnings:
      layout === 'list' && seemTicked(ranks, orders)
        ? [
            `No two papers have the same names in another order, so ${shown(first?.heading ?? '')} may hold ticked boxes, and no rankings.`,
          ]
        : [],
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
  const again = new Set(Array.from(below, folded))
  if (
    headings.some(isNumber) ||
    headings.filter((name) => again.has(folded(name))).length * 2 <= headings.length
  )
    return { head, body }
  // The names of the first row come again below it, so it is a paper too.
  const width = [head, ...body].reduce(
    (most, { cells }) => Math.max(most, cells.findLastIndex(Boolean) + 1),
    0,
  )
  refuseTooMany(head.line, width, body.length)
  return {
    head: { cells: Array.from({ length: width }, (_, n) => `Choice ${n + 1}`), line: head.line },
    body: [head, ...body],
  }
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
  const read = questions.map((question) => {
    refuseShortRows(head, body, question)
    refuseTooMany(head.line, question.columns.length, 0)
    const papers =
      question.layout === 'ranks' ? readRanks(question, lines, reading) : readNames(question, lines, all)
    if (question.layout === 'ranks' && !reading.best)
      refuseDoubtful(question.columns, all, papers.ranks, lines)
    const weighted = lines.map((line, row) => ({
      ...{ line, paper: papers.ranks[row] ?? [] },
      ...(weights ? weightOf(weights, row, line) : { units: '1', fraction: '' }),
    }))
    const file: BallotFile = {
      title: question.title,
      names: papers.names,
      seats: null,
      withdrawn: [],
      similar: papers.similar ?? [],
      ...weighed(weighted),
    }
    return { file, ...papers }
  })
  const used = new Set(questions.flatMap(({ columns }) => columns.map(({ cells }) => cells)))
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
