import { setImmediate as nextTurn } from 'node:timers/promises'
import type { RankedPaper } from '../../src/counting/ranked.ts'
import { rankedMethods } from '../../src/counting/ranked-methods.ts'
import { Random } from '../../test/support/random.ts'
import type { Outcome, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'

const voters = sized(100_000, 100)
const terms = { candidates: 30, seats: 5 }

/** Every paper ranks everybody, the first names more often high than the last. */
function drawPapers(): RankedPaper[] {
  const random = new Random(1)
  return Array.from({ length: voters }, () => {
    const marks = Array.from({ length: terms.candidates }, (_, one) => random.fraction() * (10 + one))
    const order = marks.toSorted((a, b) => a - b)
    return { paper: marks.map((mark) => order.indexOf(mark) + 1), weight: 1n }
  })
}

/** Counts in steps, and takes the longest of them: a meeting's count lets the server go on after each. */
export const count: Scenario = {
  name: 'count',
  about: '100,000 ranked papers with 30 candidates are counted for 5 seats, by each method',
  async play() {
    const papers = drawPapers()
    const floorBegun = performance.now()
    JSON.parse(JSON.stringify(papers.map(({ paper }) => paper)))
    const floorMs = performance.now() - floorBegun
    const figures: Outcome['figures'] = { 'floor: ms to write the papers as JSON and read them': floorMs }
    for (const [name, method] of Object.entries(rankedMethods)) {
      const steps = method.count(terms, papers)
      let [allMs, longestMs] = [0, 0]
      for (let done = false; !done; await nextTurn()) {
        const begun = performance.now()
        done = steps.next().done ?? false
        const took = performance.now() - begun
        allMs += took
        longestMs = Math.max(longestMs, took)
      }
      figures[`${name}: ms`] = allMs
      figures[`${name}: times the floor`] = allMs / floorMs
      figures[`${name}: longest step, ms`] = longestMs
    }
    return { figures, goals: [], lost: 0, repeated: 0 }
  },
}
