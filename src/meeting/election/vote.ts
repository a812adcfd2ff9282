import type { Choice, Election } from '../assembly/data.ts'
import { reject, type Rejection } from '../../hub/rejection.ts'
import { faultIn } from '../assembly/method.ts'
import { maxMarks } from './marks.ts'

/**
 * Validates an election vote, returning null if it is valid. The site's page sends an index, so it cannot mark several
 * names.
 */
export function marksRefusal(election: Election, names: number, choice: Choice | null): Rejection | null {
  if (typeof choice === 'number')
    return reject('This is an election: open this meeting on the page of Plenum to vote')
  const max = maxMarks(election, names)
  switch (faultIn({ answers: { length: names }, election }, choice)) {
    case 'form':
      return reject('Invalid vote')
    case 'many':
      return reject(`Too many names are marked, at most ${max}`)
    case 'equal':
      return reject('In this election two names cannot have the same rank')
    case 'gap':
      return reject('The ranks must count from 1, without a gap')
    case null:
      return null
  }
}
