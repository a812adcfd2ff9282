import {
  atOnce,
  type RankedCount,
  type RankedMethod,
  type RankedPaper,
  type RankedTerms,
} from '../../src/counting/ranked.ts'

const letters = 'ABCDEFGHIJ'

/** Reads papers such as "3 ABC, 2 B=CA": how many, and their preferences. */
export function papersOf(text: string, candidates: number): RankedPaper[] {
  return text.split(', ').map((part) => {
    const [weight = '', order = ''] = part.split(' ')
    const groups = order.match(/\w(?:=\w)*/g) ?? []
    const rankOf = (letter: string): number => groups.findIndex((group) => group.includes(letter)) + 1
    return { paper: letters.slice(0, candidates).split('').map(rankOf), weight: BigInt(weight) }
  })
}

export const counted = (method: RankedMethod, terms: RankedTerms, text: string): RankedCount =>
  atOnce(method.count(terms, papersOf(text, terms.candidates)))

export const lettersOf = (candidates: readonly number[] = []): string =>
  candidates.map((one) => letters[one]).join('')
