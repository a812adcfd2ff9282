import type { MemberId } from '../model/member.ts'
import type { Poll } from '../model/poll.ts'
import { minVoters } from './data.ts'
import { hallVoteOf } from './ledger.ts'

export { minVoters }

/** Whether these people are too few to hide among each other. Nobody at all has nothing to hide. */
export function areFew(people: Iterable<MemberId>): boolean {
  const seen = new Set<MemberId>()
  for (const person of people) if (seen.add(person).size >= minVoters) return false
  return seen.size > 0
}

/** Whether a secret vote has people on paper, but too few. `more` are about to join them. */
export const hasFewOnPaper = (poll: Poll, more: readonly MemberId[] = []): boolean =>
  poll.mode === 'secret' && areFew([...Object.values(hallVoteOf(poll).voters), ...more])

/** Whether the hall counts hands in a vote that is also cast online. */
export const takesTotals = ({ hallTotals, hall }: Pick<Poll, 'hallTotals' | 'hall'>): boolean =>
  hallTotals === true && !hall?.needsNames

/** Whether votes are counted without their voters' names. */
export const isNameless = ({ mode, manner }: Partial<Pick<Poll, 'mode' | 'manner'>>): boolean =>
  manner ? manner === 'hands' || manner === 'paper' : mode === 'secret'
