import { peopleIn, standingOf } from '../voting/census.ts'
import type { Choice, QuestionData } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/question.ts'
import type { Meeting } from '../model/view.ts'
import { hasFewOnPaper } from './few.ts'
import { namelessOf, papersIn } from '../voting/totals.ts'

type InHall = Pick<Question, 'manner' | 'hall'> & { electors: { size: number } }

/** Whether this member's vote on the question is cast in the hall, and so cannot be cast online. */
export const isInHall = ({ manner, hall }: Pick<Question, 'manner' | 'hall'>, member: MemberId): boolean =>
  manner !== undefined || hall?.voters[member] !== undefined

export const votersInHall = ({ manner, hall, electors }: InHall): number =>
  manner ? electors.size : Object.keys(hall?.voters ?? {}).length

export const votersOnline = (question: InHall): number => question.electors.size - votersInHall(question)

/**
 * The votes that go on paper now, each with whoever casts it: that person is checked in on paper, and the vote has not
 * been cast online, nor its ballot drawn. If that leaves few on paper in a secret vote, they must have agreed.
 */
export function newOnPaper(meeting: Meeting): [member: MemberId, by: MemberId][] {
  const { assembly, poll } = meeting
  const question = poll?.assembly
  if (!assembly || !question || question.manner || assembly.parts.hall.size === 0) return []
  const { electors, hall, secret } = question
  if (hall?.confirmedBy !== undefined || secret?.phase === 'closed') return []
  const people = peopleIn(meeting, question)
  const found: [MemberId, MemberId][] = []
  for (const member of new Set([...assembly.parts.hall.keys(), ...assembly.valid.keys()])) {
    if (!electors.has(member) || isInHall(question, member)) continue
    if (poll.votes.has(member) || secret?.papers.has(member)) continue
    const standing = standingOf(people, member)
    const by = standing === 'present' ? member : standing
    if (by !== null && assembly.parts.hall.get(by) === 'paper') found.push([member, by])
  }
  const isFew = hasFewOnPaper(
    question,
    found.map(([, by]) => by),
  )
  return isFew ? found.filter(([, by]) => hall?.agreed?.includes(by)) : found
}

/** Whether the running vote waits for the hall. Until that is confirmed it can only be aborted. */
export function awaitsHall(meeting: Meeting): boolean {
  const question = meeting.poll?.assembly
  if (!question || question.hall?.confirmedBy !== undefined) return false
  return question.manner !== undefined || votersInHall(question) > 0 || newOnPaper(meeting).length > 0
}

/** The confirmed papers that name nobody. Those with names are among the poll's votes. */
export const namelessIn = (question: Question | undefined): (Choice | null)[] =>
  question?.hall?.confirmedBy === undefined
    ? []
    : namelessOf({ ...question, answers: [] }, question.hall.count)

/** What everybody is told about the hall's part of a running vote. */
export function hallData(question: Question): Pick<QuestionData, 'hall'> {
  const { count, confirmedBy } = question.hall ?? {}
  const [voters, isConfirmed] = [votersInHall(question), confirmedBy !== undefined]
  return voters === 0 ? {} : { hall: { voters, cast: isConfirmed ? papersIn(count) : 0, isConfirmed } }
}
