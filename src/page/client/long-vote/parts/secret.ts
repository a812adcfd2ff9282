/** Encrypts the ballot of a secret vote, and checks its tellers' signatures. No other vote loads it: see secret.ts. */
export { makeBallot } from '../../../../belenios/make-ballot.ts'
export { checkSetup, setupCodeOf, tallySigners } from '../../../../belenios/signed/statements.ts'
export { isPutIn, plaintextOf, wordingOf } from '../../../../meeting/long/secret/questions.ts'
export { canonical } from '../../../../meeting/minutes/canonical.ts'
