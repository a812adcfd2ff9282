/** Checks the list of a secret vote's ballots. Nobody needs that before they have voted. */
export { checkVote } from '../../ballot-box/check-vote.ts'
