import type { RankedPaper, Ranks } from './ranked.ts'
import type { Similar } from './split-votes.ts'

/** Another way to read a file: without the papers of some lines, or without some names. `doubt` says why. */
export type Rival = Readonly<{ doubt: string; lines?: ReadonlySet<number>; withdrawn?: readonly number[] }>

/** An election as a file has it. */
export type BallotFile = Readonly<{
  title: string | null
  names: readonly string[]
  /** Null if the format does not say. */
  seats: number | null
  withdrawn: readonly number[]
  /** The decimal places of the weights. */
  places: number
  papers: readonly (RankedPaper & { line: number })[]
  /** Typed names that may be two spellings of one. */
  similar?: readonly Similar[]
  rivals?: readonly Rival[]
}>

/** The elections of a file. `notes` say how it was read, and `warnings` what speaks against that reading. */
export type Elections = Readonly<{
  elections: readonly BallotFile[]
  notes: readonly string[]
  warnings: readonly string[]
}>

/** Every paper has a rank for each candidate, so the product of the two is bounded too. */
export const limits = { candidates: 500, ranks: 20_000_000 }

export class BrokenFile extends Error {
  constructor(line: number, reason: string) {
    super(`line ${line}: ${reason}`)
  }
}

/** Quotes a piece of a file in a message. */
export const shown = (text: string): string =>
  `"${(text.length > 40 ? `${text.slice(0, 40)}…` : text).replace(/\p{C}/gu, '?')}"`

const maxPlaces = 6

/** A number of papers, or a weight, as its digits before and after the point; null if it is none. */
export function weightIn(text: string, line: number): { units: string; fraction: string } | null {
  const [, units, fraction = ''] = /^(\d{1,15})(?:\.(\d+))?$/.exec(text) ?? []
  if (fraction.length > maxPlaces) throw new BrokenFile(line, `a weight has at most ${maxPlaces} decimals`)
  return units === undefined ? null : { units, fraction: /^0*$/.test(fraction) ? '' : fraction }
}

/** Gives all weights the same decimal places. */
export function weighed(
  read: readonly { paper: Ranks; line: number; units: string; fraction: string }[],
): Pick<BallotFile, 'places' | 'papers'> {
  const places = read.reduce((most, { fraction }) => Math.max(most, fraction.length), 0)
  const papers = read.map(({ paper, line, units, fraction }) => ({
    paper,
    line,
    weight: BigInt(units + fraction.padEnd(places, '0')),
  }))
  return { places, papers }
}

export function refuseTooMany(line: number, candidates: number, papers: number): void {
  if (candidates > limits.candidates)
    throw new BrokenFile(line, `at most ${limits.candidates} candidates can be counted`)
  if (candidates * papers > limits.ranks)
    throw new BrokenFile(
      line,
      `with ${candidates} candidates at most ${Math.floor(limits.ranks / candidates)} lines of papers can be counted`,
    )
}
