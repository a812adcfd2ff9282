import { hashOf } from '../../../edge/tokens/secret.ts'
import { readFields } from '../../../hub/json.ts'
import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import type { PartEvent } from '../../assembly/data.ts'
import { checkIn } from '../hall/door.ts'
import { tellOfficers } from '../hall/frames.ts'
import { both, type Change } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn, type Part } from '../../model/part.ts'
import { questionOf } from '../../model/poll.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { hasOffice } from '../office/data.ts'
import { refuse } from '../../model/rejections.ts'
import { nameIn } from '../../voting/names.ts'
import type { BoothData } from './data.ts'
import { BoothFor, SetBooth } from './protocol.ts'
import { boothVoters, hasBoothVote } from './voters.ts'
import { boundTo } from '../../voting/ledger.ts'

/** Checks a member in for the booth, and lets it cast their votes in the running question. */
function open(
  meeting: InAssembly,
  by: Attendee,
  member: MemberId,
  now: Millis,
  anyway = false,
): Change | Rejection {
  const { at, visited } = meeting.assembly.parts.booth
  if (at === member) return changeIn('booth', [])
  if (at !== null) return refuse('boothTaken', { name: nameIn(meeting, at) ?? '' })
  const checkedIn = checkIn(meeting, by, { type: 'checkin', user: member, way: 'booth' }, now)
  if (isRejection(checkedIn)) return checkedIn
  const [question, name = ''] = [questionOf(meeting.poll), nameIn(meeting, member)]
  if (!question || !hasBoothVote(meeting, member)) return refuse('noBoothVote', { name })
  const hasVoted = boundTo(question.ledger, member).some(
    (of) => question.ledger.entries.get(of)?.state === 'cast',
  )
  if (hasVoted && !anyway && !visited.includes(member)) return refuse('boothHasVoted', { name })
  const line = systemLine('boothOpened', { number: question.number, by: by.name, name })
  const write = { poll: question.id, member, by: by.id }
  return both(
    checkedIn,
    changeIn('booth', [line], write, { at: member, visited: [...visited, member], cast: [] }),
  )
}

/** Does nothing unless the booth is open for this member: a late command must not turn the next one away. */
const close = ({ assembly, poll }: InAssembly, member: MemberId): Change =>
  poll && assembly.parts.booth.at === member
    ? changeIn('booth', [], { closed: poll.id }, { at: null })
    : changeIn('booth', [])

/** Null until there is a booth. */
function eventOf(meeting: InAssembly): PartEvent | null {
  const { key, at, visited } = meeting.assembly.parts.booth
  if (key === null) return null
  const named = (id: MemberId): BoothData['waiting'][number] => ({ id, name: nameIn(meeting, id) ?? '' })
  const waiting = boothVoters(meeting).filter((id) => !visited.includes(id) && hasBoothVote(meeting, id))
  return { type: 'booth', data: { at: at === null ? null : named(at), waiting: waiting.map(named) } }
}

/** A device of the association, on which members without one of their own vote online, one after another. */
export const booth: Part<'booth'> = {
  commands: {
    setbooth: { for: 'usher', read: (json) => readFields(SetBooth, json) },
    openbooth: { for: 'usher', read: (json) => readFields(BoothFor, json) },
    closebooth: { for: 'usher', read: (json) => readFields(BoothFor, json) },
    leavebooth: { for: 'everybody', read: () => ({ type: 'leavebooth' }) },
  },
  decide(meeting, by, command, now) {
    if (command.type === 'leavebooth') return close(meeting, by.id)
    if (command.type !== 'setbooth')
      return command.type === 'openbooth'
        ? open(meeting, by, command.user, now, command.anyway)
        : close(meeting, command.user)
    if (meeting.state === 'finished') return refuse('alreadyFinished')
    const key = hashOf(command.key)
    return changeIn('booth', [systemLine('boothSetUp', { by: by.name })], { key }, { key })
  },
  build: (stored = { key: null, at: null, visited: [] }) => stored,
  pack: (state) => state,
  apply({ assembly: { parts }, attendees }, fact) {
    const { at, cast = [] } = parts.booth
    if (fact.type === 'voted' && at !== null) {
      const own = fact.votes.flatMap(({ member, by = member }) => (by === at ? [member] : []))
      // While their own device is connected, the vote may have come from there.
      const isConnected = attendees.get(at)?.presence.type === 'here'
      parts.booth = {
        ...parts.booth,
        cast: [...cast.filter((one) => !own.includes(one)), ...(isConnected ? [] : own)],
      }
    }
    if (fact.type === 'pollEnded') parts.booth = { ...parts.booth, at: null, visited: [] }
    if (fact.type === 'part' && fact.part === 'booth') parts.booth = { ...parts.booth, ...fact.fact }
  },
  due(meeting) {
    const { hall, booth } = meeting.assembly.parts
    const { at } = booth
    return at !== null && hall.get(at) !== 'booth'
      ? { at: -Infinity, change: () => close(meeting, at) }
      : null
  },
  tell(meeting, fact) {
    const isNews =
      fact.type === 'part'
        ? fact.part === 'booth' || fact.part === 'hall' || fact.part === 'office'
        : fact.type === 'assembly'
          ? fact.fact.type === 'urnOpened' || fact.fact.type === 'urnClosed' || fact.fact.type === 'mandated'
          : fact.type === 'pollOpened' || fact.type === 'pollEnded' || fact.type === 'attendeesChanged'
    return isNews ? tellOfficers(meeting, ['usher'], eventOf(meeting)) : []
  },
  greet(meeting) {
    const { attendees, assembly } = meeting
    return (member) => {
      const isUsher =
        member !== null && (attendees.get(member)?.admin || hasOffice(assembly.parts.office, member, 'usher'))
      const event = isUsher && eventOf(meeting)
      return event ? [event] : []
    }
  },
}
