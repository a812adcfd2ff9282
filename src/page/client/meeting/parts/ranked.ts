/** The numbers of a ranked count, which few meetings have. */
export { Ranked } from '../vote/result-ranked.tsx'
export { FirstPreferences } from '../vote/result-tallies.tsx'
