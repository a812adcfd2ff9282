import type { RankedPaper } from './ranked.ts'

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

export function refuseTooMany(line: number, candidates: number, papers: number): void {
  if (candidates > limits.candidates)
    throw new BrokenFile(line, `at most ${limits.candidates} candidates can be counted`)
  if (candidates * papers > limits.ranks)
    throw new BrokenFile(
      line,
      `with ${candidates} candidates at most ${Math.floor(limits.ranks / candidates)} lines of papers can be counted`,
    )
}
