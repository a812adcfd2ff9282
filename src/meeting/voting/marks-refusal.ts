import type { Choice, Election } from '../assembly/data.ts'
import type { Rejection } from '../../hub/rejection.ts'
import { faultIn } from './method.ts'
import { maxMarks } from './marks.ts'
import { refuse } from '../model/rejections.ts'

/**
 * Validates an election vote, returning null if it is valid. The site's page sends an index, so it cannot mark several
 * names.
 */
export function marksRefusal(election: Election, names: number, choice: Choice | null): Rejection | null {
  if (typeof choice === 'number') return refuse('electionElsewhere')
  const max = maxMarks(election, names)
  switch (faultIn({ answers: { length: names }, election }, choice)) {
    case 'form':
      return refuse('invalid', { field: 'vote' })
    case 'many':
      return refuse('tooManyMarks', { max })
    case 'equal':
      return refuse('equalRanks')
    case 'gap':
      return refuse('rankGap')
    case 'few':
      return refuse('rankAll')
    case null:
      return null
  }
}
