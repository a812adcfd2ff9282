import type { Rejection } from '../../hub/rejection.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import { peopleIn, standingOf } from '../voting/census.ts'
import { tooManyProxies } from '../voting/mandate.ts'
import { votesUsedBy } from './question.ts'
import { refuse } from '../rejections.ts'
import { isInHall } from '../hall/voters.ts'

const notHeld = refuse('notHeld')
const mayNotVote = refuse('mayNotVote')

/** Why somebody may not cast the vote of `member` (their own or a principal's); null if they may. */
export function voteRefusal(meeting: Meeting, by: MemberId, member: MemberId): Rejection | null {
  const { assembly, attendees, poll, departed } = meeting
  const question = poll?.assembly
  const isOwn = by === member
  if (!assembly || !question) return isOwn ? null : notHeld
  const isOnPaper = assembly.parts.hall.get(by) === 'paper' && !poll.votes.has(member)
  if (isOnPaper || isInHall(question, member)) return refuse('votesInHall')
  const caster = question.casters.get(member)
  // Nobody but the member who cast a vote may change it.
  if (poll.votes.has(member) && (caster ?? member) !== by) {
    const name = assembly.roll?.get(member)?.name
    const who = caster === undefined ? name : (attendees.get(caster)?.name ?? departed.get(caster)?.name)
    return isOwn || assembly.mandates.get(member)?.holder === by
      ? refuse('castAlready', { principal: name ?? '', name: who ?? '' })
      : notHeld
  }
  if (!isOwn) {
    if (standingOf(peopleIn(meeting, question), member) !== by)
      return question.barred.includes(by) ? mayNotVote : notHeld
    const { perHolder } = assembly.rules.mandates
    if (perHolder !== null && votesUsedBy(question, by).filter((one) => one !== member).length >= perHolder)
      return tooManyProxies(attendees.get(by)?.name ?? '')
  }
  return question.electors.has(member) ? null : mayNotVote
}
