// Who has given a sign of being there during a question: a connection, a new check-in, a vote or a paper. Somebody who
// has given none may have gone home before it began.

import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import type { Signs } from '../model/question.ts'
import type { InAssembly, Meeting } from '../model/view.ts'
import { hasArrived, peopleIn } from './census.ts'
import type { SilentPeople } from './data.ts'
import { isLeftOut } from './franchise.ts'
import { boundTo } from './ledger.ts'
import { nameIn } from './names.ts'
import { rightTo } from './right.ts'
import { isEntitled } from './roll.ts'
import { proxiesOf } from './sleepers.ts'

export function signsAtStart({ attendees, assembly }: Meeting): Signs {
  const signs: Signs = new Map()
  for (const person of assembly?.parts.hall.keys() ?? []) signs.set(person, false)
  for (const attendee of attendees.values())
    if (hasArrived(attendee)) signs.set(attendee.id, attendee.presence.type === 'here')
  return signs
}

const hasVoted = ({ ledger }: Question, person: MemberId): boolean =>
  boundTo(ledger, person).some((member) => ledger.entries.get(member)?.state !== 'open')

export const gaveNoSign = (question: Question, person: MemberId): boolean =>
  question.signs?.get(person) === false && !hasVoted(question, person)

/** Whether tellers count somebody's votes. */
export const votesInHall = ({ manner, ledger }: Question, person: MemberId): boolean =>
  manner !== undefined ||
  boundTo(ledger, person).some((member) => ledger.entries.get(member)?.channel === 'hall')

/** Whether somebody brings a member to the question's attendance: themselves, or by a proxy. */
function bringsMember(meeting: InAssembly, question: Question, person: MemberId): boolean {
  const { ledger, census } = question
  const isCounted = (member: MemberId): boolean =>
    ledger.entries.has(member) ||
    (isEntitled(meeting.assembly.roll ?? new Map(), member) &&
      census.class?.members?.includes(member) !== false &&
      (isLeftOut(question, member) || question.barred.includes(person)))
  return [person, ...proxiesOf(meeting, person)].some(isCounted)
}

/** Those who count for a question, have cast no vote in it, and have not been found gone. */
export function nonVoters(meeting: InAssembly, question: Question): MemberId[] {
  const marked = new Set(question.finding?.gone.map(({ member }) => member))
  return Array.from(question.signs?.keys() ?? [])
    .filter((person) => !marked.has(person) && !hasVoted(question, person))
    .filter((person) => bringsMember(meeting, question, person))
    .sort((one, other) => one - other)
}

/** Those of them who have given no other sign either. */
export const silentPeople = (meeting: InAssembly, question: Question): MemberId[] =>
  nonVoters(meeting, question).filter((person) => gaveNoSign(question, person))

/** The booth draws its voters' papers before they come. One who never came cannot be taken out, but has given no sign. */
export function unseenAtBooth({ assembly: { parts } }: InAssembly, question: Question): MemberId[] {
  return Array.from(parts.hall)
    .flatMap(([person, way]) => (way === 'booth' && !parts.booth.visited.includes(person) ? person : []))
    .filter((person) => question.signs?.get(person) === false && hasVoted(question, person))
}

export const namedPeople = (meeting: InAssembly, people: readonly MemberId[]): SilentPeople['people'] =>
  people.map((id) => {
    const proxies = proxiesOf(meeting, id).length
    return { id, name: nameIn(meeting, id) ?? '', ...(proxies > 0 && { proxies }) }
  })

/** The uncast votes for which only these people were there, each with one of them. */
export function votesRestingOn(
  meeting: InAssembly,
  question: Question,
  people: ReadonlySet<MemberId>,
): Map<MemberId, MemberId> {
  const { ledger, signs, barred, hall } = question
  const there = peopleIn(meeting, question)
  const resting = new Map<MemberId, MemberId>()
  for (const [member, { state }] of ledger.entries) {
    if (state === 'cast' || hall?.undone?.includes(member)) continue
    const { by, voter } = rightTo(meeting, question, member, there)
    const caster = by ?? voter ?? there.mandates.get(member)?.holder ?? member
    const casters = [caster, member].filter((person) => signs?.has(person) && !barred.includes(person))
    const [first] = casters
    if (first !== undefined && casters.every((person) => people.has(person))) resting.set(member, first)
  }
  return resting
}
