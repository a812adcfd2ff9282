// Undoes the check-in of the wrong person, and gives back the votes that it has taken.

import type { Millis } from '../../../hub/telling.ts'
import { both, type Change } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn } from '../../model/part.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { peopleIn } from '../../voting/census.ts'
import { boundTo, hallVoteOf } from '../../voting/ledger.ts'
import { nameIn } from '../../voting/names.ts'
import { rightTo, takesPaper } from '../../voting/right.ts'
import { takesTotals } from '../../voting/secrecy.ts'
import { restoreProxy } from '../displaced/displaced.ts'
import { changeVote, outdated } from './count.ts'
import type { Way } from './data.ts'
import type { HallCommand } from './types.ts'

/** Null if the command undoes nothing. */
export function undoCheckIn(
  meeting: InAssembly,
  by: Attendee,
  { user: member, way, wasMistake }: Extract<HallCommand, { type: 'checkin' }>,
  now: Millis,
): Change | null {
  const { poll, assembly, state } = meeting
  const name = nameIn(meeting, member)
  if (way !== null || !wasMistake || state === 'finished' || name === undefined) return null
  const ofVote = releaseVotes(meeting, member, now) ?? correctHands(meeting, member, null)
  if (!ofVote && !assembly.parts.hall.has(member)) return null
  const beforeCountOf = poll && poll.hall?.confirmedBy === undefined ? poll.id : null
  const undone = changeIn(
    'hall',
    [systemLine('checkInUndone', { name, by: by.name })],
    { mistaken: member, by: by.id, beforeCountOf },
    { type: 'checkedIn', member, way: null },
  )
  return [undone, restoreProxy(meeting, by, member), ofVote].filter((one) => one !== null).reduce(both)
}

/**
 * Takes a person's votes from the tellers, so that they can be cast in another way. Totals may have their hand, and are
 * dropped. A secret paper cannot be taken out of the box, so there the votes stay.
 */
export function releaseVotes({ poll }: InAssembly, person: MemberId, now: Millis): Change | null {
  if (!poll || poll.mode === 'secret' || !takesPaper(poll) || now >= poll.endsAt) return null
  const { voters, count, undone, switched, ...hall } = outdated(hallVoteOf(poll))
  const released = boundTo(poll.ledger, person).filter((member) => member in voters)
  if (released.length === 0) return null
  const stays = (member: MemberId): boolean => !released.includes(member)
  const { [person]: _, ...stillSwitched } = switched ?? {}
  const vote = {
    ...hall,
    ...(switched && { switched: stillSwitched }),
    voters: Object.fromEntries(Object.entries(voters).filter(([, by]) => by !== person)),
    ...(undone && { undone: undone.filter(stays) }),
    ...(count?.votes && { count: { ...count, votes: count.votes.filter(({ member }) => stays(member)) } }),
  }
  return changeVote(poll.id, vote, [], released)
}

/** The votes that are not among the hands once this person is checked in so. Null unless hands are still to be counted. */
function undoneWith(meeting: InAssembly, person: MemberId, way: Way | null): MemberId[] | null {
  const { poll, assembly } = meeting
  if (!poll || poll.hall?.confirmedBy !== undefined) return null
  if (poll.manner !== 'hands' && !takesTotals(poll)) return null
  const { entries, held } = poll.ledger
  const people = { ...peopleIn(meeting, poll), hall: new Map(assembly.parts.hall) }
  if (way) people.hall.set(person, way)
  else people.hall.delete(person)
  const undone = new Set(poll.hall?.undone)
  for (const of of [person, ...assembly.mandates.heldBy(person)]) {
    const entry = entries.get(of)
    if (!way && entry?.channel === 'hall' && entry.by === person) undone.add(of)
    else if (rightTo(meeting, poll, of, people).voter !== null) undone.delete(of)
    else if (!way && entry?.channel === 'hall' && held.has(of)) undone.add(of)
  }
  return [...undone]
}

/**
 * Where no other way of voting is left, strikes a mistaken hand, so that a vote in advance stands again; or puts it back.
 * Merely leaving strikes none, because the hand may have been counted. Returns null if nothing changes.
 */
export function correctHands(meeting: InAssembly, person: MemberId, way: Way | null): Change | null {
  const { poll } = meeting
  const undone = undoneWith(meeting, person, way)
  if (!poll || !undone || undone.length === (poll.hall?.undone?.length ?? 0)) return null
  return changeVote(poll.id, { ...outdated(hallVoteOf(poll)), undone })
}

/** Whether undoing this person's check-in would restore a vote in advance. */
export function cancelsAdvance(meeting: InAssembly, person: MemberId): boolean {
  const { poll } = meeting
  const undone = undoneWith(meeting, person, null) ?? []
  return undone.some((member) => poll?.ledger.held.has(member) && !poll.hall?.undone?.includes(member))
}
