// Moves a person's missing votes in an open vote to the tellers, by a check-in on paper that can be taken back.

import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import { both, type Change } from '../../model/change.ts'
import type { MemberId } from '../../model/member.ts'
import { type Question, questionOf } from '../../model/poll.ts'
import { refuse } from '../../model/rejections.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { peopleIn } from '../../voting/census.ts'
import { boundTo, hallVoteOf } from '../../voting/ledger.ts'
import { isExpected, rightTo, takesPaper } from '../../voting/right.ts'
import { changeVote } from './count.ts'
import { checkIn, votesOnOwnPage } from './door.ts'
import { releaseVotes, undoCheckIn } from './mistake.ts'
import type { HallCommand } from './types.ts'

const cannotSwitch = refuse('cannotSwitch')

export function decideByHand(
  meeting: InAssembly,
  by: Attendee,
  { poll, user, undo }: Extract<HallCommand, { type: 'byhand' }>,
  now: Millis,
): Change | Rejection {
  const question = questionOf(meeting.poll)
  if (!question) return refuse('noPoll')
  if (question.id !== poll) return refuse('otherPoll')
  if (question.mode === 'secret' || !takesPaper(question) || now >= question.endsAt) return cannotSwitch
  if (undo) return switchBack(meeting, by, user, now)
  if (!canSwitch(meeting, question, user)) return cannotSwitch
  const checkedIn = checkIn(meeting, by, { type: 'checkin', user, way: 'paper' }, now)
  if (isRejection(checkedIn)) return checkedIn
  const switched = { ...question.hall?.switched, [user]: meeting.assembly.parts.hall.get(user) ?? null }
  return both(changeVote(poll, { ...hallVoteOf(question), switched }), checkedIn)
}

/** Whether the tellers have no vote of this person yet, and would get one that nobody else is there to cast. */
function canSwitch(meeting: InAssembly, question: Question, person: MemberId): boolean {
  const { parts, mandates } = meeting.assembly
  const { ledger } = question
  if (boundTo(ledger, person).some((member) => ledger.entries.get(member)?.channel === 'hall')) return false
  const onPaper = { ...peopleIn(meeting, question), hall: new Map(parts.hall).set(person, 'paper') }
  return [person, ...mandates.heldBy(person)].some((member) => {
    const before = rightTo(meeting, question, member)
    const after = rightTo(meeting, question, member, onPaper)
    const isTheirs = after.voter === person && (before.voter ?? person) === person
    return isTheirs && (after.state === 'forHall' || isExpected(meeting, question, member))
  })
}

/** Somebody who was checked in before the switch stays present, with their former way or on the page that they have open. */
function switchBack(meeting: InAssembly, by: Attendee, user: MemberId, now: Millis): Change | Rejection {
  const way = meeting.poll?.hall?.switched?.[user]
  const released = releaseVotes(meeting, user, now)
  if (way === undefined || !released || meeting.assembly.parts.hall.get(user) !== 'paper') return cannotSwitch
  const command = { type: 'checkin', user, way } as const
  if (way === null) return undoCheckIn(meeting, by, { ...command, wasMistake: true }, now) ?? cannotSwitch
  const checkedIn = checkIn(
    meeting,
    by,
    { ...command, way: votesOnOwnPage(meeting, user) ? 'device' : way },
    now,
  )
  return isRejection(checkedIn) ? checkedIn : both(checkedIn, released)
}
