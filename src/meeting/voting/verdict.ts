// Pages import this file, so it must import nothing server-only.

import type { Annulment, Census, Kind, Outcome } from '../assembly/data.ts'

/**
 * What a question has decided. `answer` and `names` are indexes of its answers. An election may have elected nobody,
 * and so may a motion that elects a bloc.
 */
export type Verdict =
  | { type: 'carried' | 'rejected' | 'tied' | 'assented' | 'disposed' | 'none' | 'annulled' }
  | { type: 'bloc'; elected: readonly string[] }
  | { type: 'chosen'; answer: number }
  | { type: 'elected'; names: readonly number[] }

type Decided = Pick<Outcome, 'carried' | 'winner' | 'assent' | 'declared'> & {
  election?: { elected: readonly number[] }
}

type Asked = { kind: Kind; bloc?: readonly string[] | undefined; annulled?: Annulment | undefined }

/** Reads the verdict out of an outcome, as it is stored and sent. */
export function verdictOf(
  { kind, bloc, annulled }: Asked,
  { carried, winner, election, assent, declared }: Decided,
): Verdict {
  if (annulled) return { type: 'annulled' }
  if (bloc && carried !== null) return { type: 'bloc', elected: carried ? bloc : [] }
  if (election) return { type: 'elected', names: election.elected }
  if (declared?.result === 'disposed') return { type: 'disposed' }
  if (assent) return { type: 'assented' }
  if (winner !== null) return { type: 'chosen', answer: winner }
  if (kind !== 'motion') return { type: 'none' }
  return { type: carried === null ? 'tied' : carried ? 'carried' : 'rejected' }
}

/** The attendance that a question's quorum goes by: that at its start, unless somebody was found to have gone. */
export const finalCensus = <Start>(
  census: Start,
  outcome: Pick<Outcome, 'attendance'> | null | undefined,
): Start | Census => outcome?.attendance?.census ?? census

/** Why a vote may not replace one that had a quorum. */
export function lackOf(
  census: Pick<Census, 'quorate'>,
  outcome: Pick<Outcome, 'leastCast' | 'attendance'> | null,
): { lacks?: 'quorum' | 'turnout' } {
  if (outcome && lacksTurnout(outcome)) return { lacks: 'turnout' }
  return finalCensus(census, outcome).quorate ? {} : { lacks: 'quorum' }
}

/** Whether a question has decided nothing because too few have voted on it. */
export const lacksTurnout = ({
  leastCast,
  leastShares,
}: Pick<Outcome, 'leastCast' | 'leastShares'>): boolean =>
  leastCast?.met === false || leastShares?.met === false
