// The ballots that are cast online are published, and so is the sum. So anybody can work out how those on paper voted
// together, and a few of them have no secret. They vote on paper only if a chair records that they know this and agree.

import { peopleIn } from '../../voting/census.ts'
import { nameIn } from '../../voting/names.ts'
import { listLines, type SystemLine, systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import type { InAssembly, Meeting } from '../../model/view.ts'
import { hasFewOnPaper } from '../../voting/secrecy.ts'
import { rightTo, takesPaper } from '../../voting/right.ts'

/** Whether somebody who is checked in on paper now would be one of few in the running vote, without having agreed. */
export function wouldBeExposed(meeting: InAssembly, person: MemberId): boolean {
  const { rules, mandates, parts } = meeting.assembly
  const question = meeting.poll
  if (!question?.secret || !hasFewOnPaper(question, [person])) return false
  const { secret, hall } = question
  if (!takesPaper(question) || hall?.agreed?.includes(person)) return false
  const people = { ...peopleIn(meeting, question), hall: new Map(parts.hall).set(person, 'paper') }
  const mayComeLate = rules.latecomersVote && secret.phase === 'papers'
  return [person, ...mandates.heldBy(person)].some((member) => {
    const { state, voter } = rightTo(meeting, question, member, people)
    return voter === person && (state === 'open' || state === 'forHall' || (state === 'due' && mayComeLate))
  })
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
