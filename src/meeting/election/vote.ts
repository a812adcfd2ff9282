import type { Choice, Election } from '../assembly/data.ts'
import { reject, type Rejection } from '../../hub/rejection.ts'
import { areMarks, markedIn, maxMarks } from './marks.ts'
import { faultIn, isRanked } from './ranks.ts'

/**
 * Validates an election vote, returning null if it is valid. The site's page sends an index, so it cannot mark several
 * names.
 */
export function marksRefusal(election: Election, names: number, choice: Choice | null): Rejection | null {
  if (typeof choice === 'number')
    return reject('This is an election: open this meeting on the page of Plenum to vote')
  const fault = choice && isRanked(election.method) ? faultIn(election.method, names, choice) : null
  if (fault === 'equal') return reject('In this election two names cannot have the same rank')
  if (fault === 'gap') return reject('The ranks must count from 1, without a gap')
  if (choice === null || !areMarks(election, names, choice)) return reject('Invalid vote')
  const max = maxMarks(election, names)
  return markedIn(choice) > max ? reject(`Too many names are marked, at most ${max}`) : null
}
