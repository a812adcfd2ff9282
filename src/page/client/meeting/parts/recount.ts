/** Checks the list of a secret vote's ballots. Nobody needs that before they have voted. */
export { recountKept } from '../ballot/recount.ts'
