/** The numbers of a ranked count, which few meetings have. */
export { Ranked } from '../../ballot/result-ranked.tsx'
export { FirstPreferences } from '../../ballot/result-tallies.tsx'
