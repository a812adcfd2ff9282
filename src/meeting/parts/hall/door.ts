import type { Rejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import { revokeOnJoin } from '../../voting/mandate.ts'
import { findMembers, isEntitled, isReplaced, isVoteless } from '../../voting/roll.ts'
import { both, type Change } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn } from '../../model/part.ts'
import { type Poll, questionOf } from '../../model/poll.ts'
import { type Attendee, type InAssembly, type Meeting, subscriberOf } from '../../model/view.ts'
import { refuse } from '../../model/rejections.ts'
import { changeVote } from './count.ts'
import { type DoorData, maxAtTable, type Way } from './data.ts'
import { agreedLines, wouldBeExposed } from './few.ts'
import type { HallCommand } from './types.ts'
import { lastNameOf } from '../../model/last-name.ts'
import { invitedTo, nameIn, newcomersTo } from '../../voting/names.ts'
import { hasArrived } from '../../voting/census.ts'
import { minVoters } from '../../voting/secrecy.ts'
import { boundTo, hallVoteOf } from '../../voting/ledger.ts'
import { rightTo, takesPaper } from '../../voting/right.ts'
import { noteDisplaced } from '../displaced/displaced.ts'
import { cameLate, isTooLate, markLate } from './late.ts'
import { cancelsAdvance, correctHands } from './mistake.ts'
import { sleepingVoters, stopAwaiting, votesByConnection } from '../../voting/sleepers.ts'

/** A holder of proxies may be a guest, who is not on the roll. */
const holdersIn = ({ assembly }: InAssembly): MemberId[] =>
  Array.from(assembly.valid.values(), ({ holder }) => holder)

const lineFor = { device: 'checkedIn', booth: 'checkedInAtBooth', paper: 'checkedInOnPaper' } as const

/** No usher takes the vote of somebody who is connected, unless the booth may hold their secret paper already. */
export function votesOnOwnPage({ attendees, poll }: Meeting, member: MemberId): boolean {
  const attendee = attendees.get(member)
  const hasDrawn =
    poll?.secret !== undefined && boundTo(poll.ledger, member).some((of) => poll.secret?.papers.has(of))
  return attendee !== undefined && subscriberOf(attendee) !== null && !hasDrawn
}

/** Marks a member as present in the hall, or as gone. */
export function checkIn(
  meeting: InAssembly,
  by: Attendee,
  { user: member, way, fewAgree }: Extract<HallCommand, { type: 'checkin' }>,
  now: Millis,
): Change | Rejection {
  const { assembly, state, banned, poll } = meeting
  const { roll, parts } = assembly
  if (state === 'finished') return refuse('alreadyFinished')
  if (!roll) return refuse('rollNotRead')
  const before = parts.hall.get(member) ?? null
  const name = nameIn(meeting, member)
  if (name === undefined) return refuse('noMember')
  const isExposed = way === 'paper' && wouldBeExposed(meeting, member)
  const agreed = isExposed && fewAgree && by.admin && poll ? recordAgreed(meeting, poll, by, member) : null
  const ofVote = agreed ?? (way && correctHands(meeting, member, way))
  // A check-in from before a long silence is renewed, as is one that may grow too old in a break.
  const isRenewed = parts.sittings.doubted.includes(member) || parts.sittings.checkedInAt.has(member)
  if (before === way && !isRenewed) return ofVote ?? changeIn('hall', [])
  const belongs =
    isEntitled(roll, member) ||
    isVoteless(roll, member) ||
    isReplaced(roll, member) ||
    holdersIn(meeting).includes(member) ||
    new Map(invitedTo(assembly)).has(member)
  if (way && (!belongs || banned.has(member))) return refuse('cannotCheckIn', { name })
  if (isExposed && !agreed) return refuse('fewOnPaperNow', { min: minVoters })
  if (way === 'booth' && parts.booth.key === null) return refuse('noBooth')
  if (way === 'booth' && votesOnOwnPage(meeting, member)) return refuse('onOwnDevice', { name })
  const code = way === null ? 'checkedOut' : lineFor[way]
  const checkedIn = changeIn(
    'hall',
    [systemLine(code, { name, by: by.name })],
    { member, way, by: by.id },
    { type: 'checkedIn', member, way },
  )
  const isLate = way !== null && isTooLate(meeting, member, way, now)
  // The question has to know this before it hears of the check-in.
  const marked = isLate && markLate(meeting, member)
  const made = marked ? both(marked, checkedIn) : ofVote ? both(checkedIn, ofVote) : checkedIn
  if (way === null) return both(made, stopAwaiting(meeting, [member]))
  const revoked = before === null && !isLate && revokeOnJoin(meeting, [member])
  return revoked ? both(both(made, revoked), noteDisplaced(meeting, member)) : made
}

/** Checks out those of these members who are checked in; null if none is. The record says elsewhere why they went. */
export function checkOut({ assembly }: Meeting, members: Iterable<MemberId>): Change | null {
  const gone = Array.from(new Set(members)).filter((member) => assembly?.parts.hall.has(member))
  if (gone.length === 0) return null
  return changeIn(
    'hall',
    [],
    { gone },
    ...gone.map((member) => ({ type: 'checkedIn', member, way: null }) as const),
  )
}

function recordAgreed(meeting: InAssembly, poll: Poll, by: Attendee, member: MemberId): Change {
  const { id, number } = poll
  const hall = hallVoteOf(poll)
  const agreed = [...(hall.agreed ?? []), member]
  return changeVote(id, { ...hall, agreed }, agreedLines(meeting, by, number, [member]))
}

function findNewcomers(
  { assembly }: InAssembly,
  wanted: string | readonly MemberId[],
): Required<DoorData>['unlisted'] {
  if (wanted === '') return []
  const isByName = typeof wanted === 'string'
  const among = newcomersTo(assembly).filter(([id]) => isByName || wanted.includes(id))
  return findMembers(null, among, isByName ? wanted : '').people.slice(0, maxAtTable)
}

/** The voters who are not checked in, but have their page open or lost its connection. */
export const onlineVoters = (meeting: Meeting): MemberId[] => [
  ...Array.from(meeting.attendees.values()).flatMap(({ id, proxyName }) =>
    // A check-in would say that the member has come in person.
    !proxyName && votesByConnection(meeting, id) ? [id] : [],
  ),
  ...sleepingVoters(meeting),
]

/** The people whom an usher looks for: by a part of their name, or the one whose card was read. */
export function atDoor(meeting: InAssembly, wanted: string | readonly MemberId[]): DoorData {
  const { assembly, attendees, poll } = meeting
  const { roll, parts } = assembly
  const known = new Set([...(roll?.keys() ?? []), ...holdersIn(meeting), ...parts.hall.keys()])
  const holders = new Set(holdersIn(meeting))
  const guests = invitedTo(assembly)
    .filter(([id]) => !holders.has(id) && !roll?.has(id))
    .slice(0, maxAtTable)
    .map(([id, { name }]) => ({ id, name, isPresent: parts.hall.has(id) }))
  for (const { id } of guests) known.delete(id)
  const [search, ids] =
    typeof wanted === 'string' ? [wanted, known] : ['', wanted.filter((id) => known.has(id))]
  const named = Array.from(ids, (id) => [id, { name: nameIn(meeting, id) ?? '' }] as const)
  const { count, people } = findMembers(null, named, search, false, (name) => `${lastNameOf(name)} ${name}`)
  const fixedWay = (member: MemberId): Way | null => {
    const question = questionOf(poll)
    if (!question) return null
    const { state, voter, by } = rightTo(meeting, question, member)
    if (by !== null) return state === 'hall' ? 'paper' : 'device'
    if (cameLate(question, member)) return 'device'
    return state === 'open' && voter === member && !takesPaper(question) ? 'device' : null
  }
  const unlisted = findNewcomers(meeting, wanted)
  return {
    count,
    ...(unlisted.length > 0 && { unlisted }),
    ...(guests.length > 0 && { guests }),
    people: people.map(({ id, name }) => {
      // Ushers check those in again who may have been away overnight.
      const way = parts.sittings.doubted.includes(id) ? null : (parts.hall.get(id) ?? null)
      const thisVote = fixedWay(id)
      return {
        id,
        name,
        way,
        isOnline: hasArrived(attendees.get(id)),
        ...(way && thisVote && (thisVote === 'paper') !== (way === 'paper') && { thisVote }),
        ...(cancelsAdvance(meeting, id) && { cancelsAdvance: true as const }),
        ...((isVoteless(roll, id) || isReplaced(roll, id)) && { isVoteless: true as const }),
        ...(wouldBeExposed(meeting, id) && { isFew: true as const }),
      }
    }),
  }
}
