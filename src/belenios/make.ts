// What a server needs to hold an election. All arguments and results are plain data, so that each function can run in a thread.

export { runCheck } from './checks.ts'
export { newUuid } from './credentials.ts'
export type { Result } from './decryption.ts'
export type { Question, Setup } from './election.ts'
export { checkCertificate, checkOutput, checkPolynomial, inputFor, makeThreshold } from './exchange.ts'
export {
  checkBallot,
  checkContribution,
  makeDecryption,
  makeResult,
  makeShuffle,
  makeTally,
  soundDecryptions,
} from './make-count.ts'
export { makePostalBallot } from './make-postal.ts'
export { makeCredentials, makeSetup, makeTrusteeKey } from './make-setup.ts'
export { checkSecondProofs, checkSignature, makeSecondProofs, makeStatement } from './signed/make.ts'
export type { Place } from './trustees.ts'
export { type Content, type Contribution, writeEvent } from './write.ts'
