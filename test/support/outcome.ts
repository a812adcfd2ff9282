import type { Ties } from '../../src/counting/majority.ts'
import { decide } from '../../src/meeting/voting/outcome.ts'

/** Decides a question whose votes are all cast online, and weigh the same. */
export const outcomeOf = (terms, choices: readonly unknown[], ties: Ties = 'deciding') =>
  decide(
    terms,
    choices.map((choice) => ({ choice, weight: 1n, source: 'online' })),
    { heads: terms.electors.size, shares: BigInt(terms.electors.size) },
    { ties },
  )
