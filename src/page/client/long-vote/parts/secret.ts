/** Encrypts the ballot of a secret vote. No other vote loads it: see secret.ts. */
export { makeBallot } from '../../../../belenios/make-ballot.ts'
export { plaintextOf } from '../../../../meeting/long/secret/questions.ts'
