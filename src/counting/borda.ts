// The Borda count, as pgeu-system has it: a paper gives its last name one point, and each name above that one more.
import { decimal } from './decimal.ts'
import { contestedSeats, papersAStep, type RankedMethod, ranksEach, standingIn } from './ranked.ts'
import { Ties } from './ties.ts'

export const borda: RankedMethod = {
  equalRanks: false,
  ranksAll: true,
  *count(terms, papers) {
    const standing = standingIn(terms)
    const points = Array.from({ length: terms.candidates }, () => 0n)
    for (const [index, { paper, weight }] of papers.entries()) {
      const rising = ranksEach(paper, standing) ? standing.toSorted((a, b) => paper[b]! - paper[a]!) : []
      for (const [below, one] of rising.entries()) points[one]! += BigInt(below + 1) * weight
      if (index % papersAStep === 0) yield
    }
    const order = standing.toSorted((a, b) => Number(points[b]! - points[a]!))

    const ties = new Ties(terms.lots ?? [])
    const elected: number[] = []
    for (let open = contestedSeats(terms); open > 0; open--) {
      const left = order.filter((one) => points[one]! > 0n && !elected.includes(one))
      const among = left.filter((one) => points[one] === points[left[0]!])
      const next = among.length > open ? ties.pick({ for: 'seat', among }, []) : (among[0] ?? null)
      if (next === null) break
      elected.push(next)
      // The voters prefer an empty seat to all who follow.
      if (terms.reopen && next === terms.candidates - 1) break
    }
    const written = points.map((sum) => decimal(sum, terms.places ?? 0))
    return { elected, stages: [], points: written, order, ...ties.report() }
  },
}
