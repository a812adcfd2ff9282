// If the hall's count has fewer votes than voters, the chair who confirms it may be asked who has gone.

import type { MemberId } from '../../model/member.ts'
import type { Question } from '../../model/poll.ts'
import type { InAssembly } from '../../model/view.ts'
import type { HallVote, Stake } from '../../voting/data.ts'
import {
  countWithout,
  differenceOf,
  foundGone,
  ifGone,
  stakeIn,
  together,
} from '../../voting/final-attendance.ts'
import { boundTo, hallVoteOf } from '../../voting/ledger.ts'
import { mostInHall } from '../../voting/several-papers.ts'
import { namedPeople, silentPeople, votesInHall } from '../../voting/signs.ts'
import { papersIn } from '../../voting/totals.ts'
import type { PaperCountData } from './data.ts'

/** The members whose votes officers could see by name, in this entry or an earlier one. */
export const enteredByName = ({ count, omitted = [] }: HallVote): MemberId[] => [
  ...omitted,
  ...(count?.votes ?? []).map(({ member }) => member),
]

export const isWithoutPhone = ({ assembly }: InAssembly, person: MemberId): boolean =>
  (assembly.parts.hall.get(person) ?? 'device') !== 'device'

/** Those whom a chair can mark as gone with the confirmation. A list of all locked phones would be everybody. */
export function offeredInHall(meeting: InAssembly, question: Question): MemberId[] {
  const named = new Set(enteredByName(hallVoteOf(question)))
  return silentPeople(meeting, question)
    .filter((person) => isWithoutPhone(meeting, person) && votesInHall(question, person))
    .filter((person) => !boundTo(question.ledger, person).some((member) => named.has(member)))
}

/** Where all votes are in the entry, it shows whether those who were not counted matter. Other votes stay unread. */
function stakeOfEntry(meeting: InAssembly, question: Question): Stake | null {
  if (!question.manner || question.ledger.held.size > 0) return stakeIn(meeting, question)
  const confirmed = { ...question, hall: { ...question.hall, confirmedBy: '' } }
  const gone = foundGone(question)
  const silent = ifGone(meeting, question, silentPeople(meeting, question))
  return differenceOf(
    countWithout(meeting, confirmed, gone),
    countWithout(meeting, confirmed, together(gone, silent)),
  )
}

/** What the chair is asked with the confirmation; nothing unless it could matter. */
export function askedInHall(meeting: InAssembly, question: Question): Pick<PaperCountData, 'silent'> {
  const { entered, count, confirmedBy } = question.hall ?? {}
  if (!entered || confirmedBy !== undefined) return {}
  const areAllCounted = papersIn(count) + (count?.invalid ?? 0) >= mostInHall(question)
  const offered = offeredInHall(meeting, question).filter(
    (person) => !areAllCounted || question.barred.includes(person),
  )
  const stake = offered.length > 0 && stakeOfEntry(meeting, question)
  return stake ? { silent: { stake, people: namedPeople(meeting, offered) } } : {}
}
