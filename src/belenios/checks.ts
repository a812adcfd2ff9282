import { checkProofs } from './ballot.ts'
import { checkDecryption, checkResult, type Result, type Share } from './decryption.ts'
import { checkCredentials, readElection } from './election.ts'
import { checkShuffle } from './shuffle.ts'
import { checkStrongProofs } from './strong-proof.ts'
import { type Ballot, checkTally, type Tally } from './tally.ts'
import { finish, type Work } from './work.ts'

/** The costly part of an event's check, as plain data that can go to another thread. It holds if the checks before it do. */
export type Check = Readonly<
  | { type: 'credentials'; credentials: readonly string[] }
  | { type: 'ballot'; text: string }
  | { type: 'tally'; tally: Tally; ballots: readonly Ballot[] }
  | { type: 'shuffle'; text: string; tally: Tally }
  | { type: 'decryption'; text: string; tally: Tally; key: string }
  | { type: 'strong'; text: string; tally: Tally; key: string; proofs: string }
  | { type: 'result'; result: Result; tally: Tally; shares: readonly Share[] }
>

export function workOf(electionText: string, check: Check): Work<unknown> {
  const election = readElection(electionText)
  switch (check.type) {
    case 'credentials':
      return checkCredentials(election, check.credentials)
    case 'ballot':
      return checkProofs(election, check.text)
    case 'tally':
      return checkTally(election, check.tally, check.ballots)
    case 'shuffle':
      return checkShuffle(election, check.text, check.tally)
    case 'decryption':
      return checkDecryption(election, check.text, check.tally, check.key)
    case 'strong':
      return checkStrongProofs(election, check.text, check.tally, check.key, check.proofs)
    case 'result':
      return checkResult(election, check.result, check.tally, check.shares)
  }
}

/** @throws Fault */
export const runCheck = (election: string, check: Check): unknown => finish(workOf(election, check))

/** Roughly how many steps a check takes, for a bar of progress. The numbers are those of Ed25519. */
export function stepsOf(check: Check): number {
  switch (check.type) {
    case 'credentials':
      return check.credentials.length
    case 'ballot':
      return Math.ceil(check.text.length / 50)
    case 'tally':
      return Math.ceil(check.ballots.reduce((sum, { text }) => sum + text.length, 0) / 600)
    case 'shuffle':
      return Math.ceil(check.text.length / 27)
    case 'decryption':
    case 'strong':
      return Math.ceil(check.text.length / 80)
    case 'result':
      return check.tally.flat().length * (check.shares.length + 2)
  }
}
