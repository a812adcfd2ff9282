/** A ranking under review, which few ballots have. */
export { RankedOrder } from '../../ballot/ranked-order.tsx'
