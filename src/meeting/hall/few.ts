// The ballots that are cast online are published, and so is the sum. So anybody can work out how those on paper voted
// together, and a few of them have no secret. They vote on paper only if a chair records that they know this and agree.

import { peopleIn, standingOf } from '../voting/census.ts'
import { isEntitled } from '../voting/roll.ts'
import { minVoters } from '../ballot/state.ts'
import { nameIn } from '../voting/names.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/question.ts'
import type { InAssembly, Meeting } from '../model/view.ts'

/** Whether a secret vote has people on paper, but too few to hide among each other. `more` are about to join them. */
export function hasFewOnPaper(
  { mode, hall }: Pick<Question, 'mode' | 'hall'>,
  more: readonly MemberId[] = [],
): boolean {
  if (mode !== 'secret') return false
  const { size } = new Set([...Object.values(hall?.voters ?? {}), ...more])
  return size > 0 && size < minVoters
}

/** Whether somebody who is checked in on paper now would be one of few in the running vote, without having agreed. */
export function wouldBeExposed(meeting: InAssembly, person: MemberId): boolean {
  const { roll, rules, mandates, parts } = meeting.assembly
  const question = meeting.poll?.assembly
  if (!question?.secret || !roll || !hasFewOnPaper(question, [person])) return false
  const { secret, hall, electors, barred } = question
  if (secret.phase === 'closed' || hall?.confirmedBy !== undefined || hall?.agreed?.includes(person))
    return false
  const people = { ...peopleIn(meeting, question), hall: new Map(parts.hall).set(person, 'paper') }
  const mayComeLate = (member: MemberId): boolean =>
    rules.latecomersVote && secret.phase === 'papers' && isEntitled(roll, member) && !barred.includes(member)
  const held = mandates.heldBy(person).filter((member) => standingOf(people, member) === person)
  return [person, ...held].some(
    (member) =>
      (electors.has(member) || mayComeLate(member)) &&
      !secret.papers.has(member) &&
      hall?.voters[member] === undefined,
  )
}

export const agreedLines = (
  meeting: Meeting,
  { name: by }: { name: string },
  number: number,
  agreed: readonly MemberId[],
): SystemLine[] =>
  listLines(
    agreed.map((member) => nameIn(meeting, member) ?? ''),
    (people) => systemLine('fewAgreed', { number, by, people }),
  )
