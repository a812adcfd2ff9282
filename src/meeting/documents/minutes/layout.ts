// The choices of layout that the page and the file for a word processor share.

import type { Block } from './block.ts'

/** A longer table or text may be broken over two sheets. */
const maxKeptRows = 10
const maxKeptLetters = 2000

export function isSmall(block: Block): boolean {
  if (block.type === 'grid' || block.type === 'table') return block.rows.length <= maxKeptRows
  if (block.type === 'outcome') return [block.words, ...block.details].join().length <= maxKeptLetters
  return block.type !== 'text' || block.pieces.map(({ text }) => text).join().length <= maxKeptLetters
}

/** A heading stays with what follows, and a warning with its decision. The lines to sign on keep two blocks, so that nobody signs a sheet that says nothing. */
export function isKeptWithNext(blocks: readonly Block[], n: number): boolean {
  const [own, next, afterNext] = blocks.slice(n, n + 3).map(({ type }) => type)
  if (own === 'item') return next !== 'item'
  if (own === 'part') return next !== 'item' && next !== 'part'
  return own === 'section' || next === 'caution' || next === 'signatures' || afterNext === 'signatures'
}

const figure =
  /^[(+\-−–]?(?:\p{Sc}|[A-Z]{3})?\s?[-−]?\d[\d.,'’\s]*(?::?[-–]\s?)?(?:\p{Sc}|%|kr|[A-Z]{3})?\)?$/u
const maxFigureLength = 24

export const isFigure = (cell: string): boolean => cell.length <= maxFigureLength && figure.test(cell)

/** For each column of a pasted table, whether it has mostly numbers. The first row may be a heading. */
export const figureColumns = ([first = [], ...rows]: readonly (readonly string[])[]): boolean[] =>
  first.map((top, n) => {
    const below = rows.flatMap((row) => row[n] || []).filter((cell) => !/^[-–—]$/.test(cell))
    return below.length === 0 ? isFigure(top) : below.filter(isFigure).length * 2 >= below.length
  })

/** How many letters each column needs, if no number or ordinary word is to be broken. */
export function leastWidths(rows: readonly (readonly string[])[]): number[] {
  const widthOf = (cell = ''): number =>
    isFigure(cell) ? cell.length : Math.max(...cell.split(/\s/).map((word) => Math.min(word.length, 14)))
  return (rows[0] ?? []).map((_, n) => Math.max(...rows.map((row) => widthOf(row[n]))) + 2)
}

/** About so many digits of the usual size fit across a sheet. */
export const lettersInLine = 84

/** The size of type, in tenths of the usual one, at which a pasted table fits across a sheet. */
export function tenthsToFit(rows: readonly (readonly string[])[]): number {
  const letters = leastWidths(rows).reduce((sum, width) => sum + width, 0)
  return Math.max(4, Math.min(10, Math.floor((10 * lettersInLine) / letters)))
}
