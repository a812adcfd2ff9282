import { nameIn } from '../voting/names.ts'
import type { MemberId } from '../model/member.ts'
import { type Question, questionOf } from '../model/poll.ts'
import { type InAssembly, isInAssembly, type Meeting } from '../model/view.ts'
import type { Connection, MissingData, MissingPerson, MissingPersons } from './data.ts'
import { hidesConnections, isHeldAfterCount } from '../parts/ballot/hidden-connections.ts'
import { isSleeper, rightTo, sleepersFor } from '../voting/right.ts'
import { hasArrived, isNotBack } from '../voting/census.ts'
import { unboundIn } from '../voting/ledger.ts'
import { stakeIn } from '../voting/final-attendance.ts'
import { gaveNoSign, namedPeople, silentPeople, votesInHall } from '../voting/signs.ts'

const maxListed = 30
const maxPersons = 1000

/** In a secret vote, those whose papers are not drawn. Once its ballot box is open nobody knows who has voted. */
function missingVotes(meeting: Meeting): MemberId[] {
  const { poll, awaited } = meeting
  if (poll?.kind === 'plain') return Array.from(awaited.voters)
  if (!poll || (poll.secret?.phase ?? 'papers') !== 'papers') return []
  return [...unboundIn(poll.ledger), ...(poll.expected ?? [])]
}

function connectionOf(meeting: Meeting, person: MemberId): Connection {
  const { assembly, attendees, poll } = meeting
  const presence = attendees.get(person)?.presence.type
  if (presence !== 'here' && assembly?.parts.hall.get(person) === 'booth') return 'booth'
  if (isNotBack(meeting, person)) return 'lost'
  if (presence) return presence === 'here' ? 'here' : 'lost'
  return poll && isSleeper(meeting, person) ? 'lost' : 'left'
}

/** Who could cast the missing votes, each with the number of proxies among those votes. */
export function missingPersons(meeting: Meeting): Map<MemberId, number> {
  const { poll, assembly } = meeting
  const persons = new Map<MemberId, number>()
  if (!poll) return persons
  if (poll.kind === 'plain') return new Map(missingVotes(meeting).map((member) => [member, 0]))
  for (const member of missingVotes(meeting)) {
    const { voter } = rightTo(meeting, poll, member)
    const casters = voter === null ? sleepersFor(meeting, poll, member) : [voter]
    if (casters.length === 0) casters.push(assembly?.valid.get(member)?.holder ?? member)
    for (const person of casters) persons.set(person, (persons.get(person) ?? 0) + Number(person !== member))
  }
  return persons
}

/**
 * Whether somebody can be marked as gone. They have given no sign in the running question, or polls wait for them while they
 * are not back, or have no connection and are past their grace.
 */
export function mayHaveGone(meeting: Meeting, person: MemberId): boolean {
  const question = questionOf(meeting.poll)
  if (question && gaveNoSign(question, person)) return true
  return hasArrived(meeting.attendees.get(person))
    ? isHeldAfterCount(meeting, person)
    : isSleeper(meeting, person) || meeting.assembly?.parts.hall.has(person) === true
}

/** Those who gave no sign, and whom the end of the vote or the opening of its ballot box can take out. Tellers count the others. */
export const silentOutsideHall = (meeting: InAssembly, question: Question): MemberId[] =>
  silentPeople(meeting, question).filter((person) => !votesInHall(question, person))

/** An open ballot box shows nothing of connections. */
function silentIn(meeting: Meeting): Pick<MissingData, 'silent'> {
  const question = questionOf(meeting.poll)
  if (!question || !isInAssembly(meeting) || hidesConnections(meeting)) return {}
  const silent = silentOutsideHall(meeting, question)
  const stake = silent.length > 0 && stakeIn(meeting, question)
  return stake ? { silent: { stake, people: namedPeople(meeting, silent) } } : {}
}

/** One row for each person, the absent first. The order of connections could tell in which order people voted. */
export function personRows(meeting: Meeting, persons: ReadonlyMap<MemberId, number>): MissingPersons {
  const isHere = ({ connection }: { connection: Connection }): number => Number(connection === 'here')
  const people = Array.from(persons, ([id, proxies]) => ({
    id,
    proxies,
    connection: connectionOf(meeting, id),
  }))
    .sort((one, other) => isHere(one) - isHere(other) || one.id - other.id)
    .slice(0, maxPersons)
    .map(({ id, proxies, connection }): MissingPerson => {
      const isAbsent = mayHaveGone(meeting, id)
      return {
        id,
        name: nameIn(meeting, id) ?? '',
        // Somebody who is checked in has not left, even if they have never connected.
        connection: isAbsent && connection === 'left' ? 'lost' : connection,
        ...(proxies > 0 && { proxies }),
        ...(meeting.assembly?.parts.hall.has(id) && { isCheckedIn: true }),
        ...(isAbsent && { mayHaveGone: true }),
      }
    })
  return { count: persons.size, people }
}

/** Whose votes the poll under way still lacks. */
export function missingIn(meeting: Meeting): MissingData | null {
  const { assembly, poll } = meeting
  if (!poll) return null
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? ''
  const missing = missingVotes(meeting).map((id) => {
    const { voter } = rightTo(meeting, poll, id)
    const holder =
      voter === id || poll.kind === 'plain' ? undefined : (voter ?? assembly?.valid.get(id)?.holder)
    const own = connectionOf(meeting, id)
    // A holder who is gone explains the missing vote only if its owner did not lose the connection themselves.
    return holder === undefined || (voter === null && own === 'lost')
      ? { id, name: nameOf(id), connection: own }
      : { id, name: nameOf(id), connection: connectionOf(meeting, holder), holder: nameOf(holder) }
  })
  const lost = missing.filter(({ connection }) => connection === 'lost')
  const others = missing.filter(({ connection }) => connection !== 'lost')
  return {
    poll: poll.id,
    count: missing.length,
    lost: lost.length,
    people: [...lost, ...others].slice(0, maxListed),
    persons: personRows(meeting, missingPersons(meeting)),
    ...silentIn(meeting),
  }
}
