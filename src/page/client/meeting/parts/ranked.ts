/** The review of a ranking and the numbers of its count, which few meetings have. */
export { RankedOrder } from '../../ballot/ranked-order.tsx'
export { Ranked } from '../../ballot/result-ranked.tsx'
export { FirstPreferences } from '../../ballot/result-tallies.tsx'
