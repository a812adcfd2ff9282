/** The review of a ranking and the numbers of its count, which few votes have. */
export { RankedOrder } from '../../ballot/ranked-order.tsx'
export { Ranked } from '../../ballot/result-ranked.tsx'
