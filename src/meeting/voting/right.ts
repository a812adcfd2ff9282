// Who may cast whose vote now. `rightTo` answers that, and all else here and elsewhere reads its answer.

import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import type { Poll } from '../model/poll.ts'
import { isCheckedIn, isNotBack, peopleIn, standingOf, type People } from './census.ts'
import { nameIn } from './names.ts'
import { isEntitled } from './roll.ts'
import type { Elector } from '../model/question.ts'
import type { Rejection } from '../../hub/rejection.ts'
import { refuse } from '../model/rejections.ts'
import { holdsAll } from './proxy-limits.ts'
import { votesUsedBy, hallVoteOf } from './ledger.ts'
import { areFew, takesTotals } from './secrecy.ts'
import type { Census } from '../assembly/data.ts'
import { isLeftOut } from './franchise.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'

/**
 * What can be done with a member's vote now. `voter` is who is there for it: the member, their holder, or nobody. `by` is
 * whom the ledger has bound it to.
 *
 * - `none`: they have no vote in this question. `due`: they have none yet, but are entitled and there.
 * - `open`: `voter` can cast it online. `forHall`: `voter` is on paper, and it is about to go there.
 * - `cutOff`: nobody is there, but the poll waits for a sleeper. `absent`: it does not wait.
 * - `hall`, `drawn`, `cast`: it is bound.
 *
 * `isInAdvance`: if the question ended now, their vote in advance would be the one that counts.
 */
export type Right = Readonly<{
  state: 'none' | 'due' | 'open' | 'forHall' | 'cutOff' | 'absent' | 'hall' | 'drawn' | 'cast'
  voter: MemberId | null
  by: MemberId | null
  isInAdvance?: true
}>

export type Attendance = Pick<Meeting, 'attendees' | 'departed' | 'banned' | 'assembly'>

type Asked = Pick<
  Poll,
  'kind' | 'mode' | 'barred' | 'ledger' | 'hall' | 'secret' | 'isPastDeadline' | 'manner' | 'hallTotals'
> & {
  census?: Census
}

export function rightTo(
  view: Attendance,
  poll: Asked,
  member: MemberId,
  people = peopleIn(view, poll),
): Right {
  const entry = poll.ledger.entries.get(member)
  const by = entry?.by ?? null
  if (poll.kind === 'plain') {
    if (isOrganiser(member)) return { state: 'none', voter: null, by }
    const voter = view.attendees.has(member) && standingOf(people, member) === 'present' ? member : null
    const ifAway = isSleeper(view, member) ? 'cutOff' : 'none'
    return { state: entry ? 'cast' : voter === null ? ifAway : 'open', voter, by }
  }
  const advance = poll.ledger.held.has(member) ? view.assembly?.rules.advance : undefined
  const voter = voterFor(view, poll, people, member)
  // Nobody knows whose hand is among those that were counted, so in the hall attending is voting.
  const isAmongHands = poll.manner !== undefined || (entry?.channel === 'hall' && takesTotals(poll))
  const stands =
    advance &&
    (!entry ||
      poll.hall?.undone?.includes(member) === true ||
      (!isAmongHands &&
        entry.state === 'open' &&
        (advance.replacedBy === 'voting' || !attends(view, poll, voter))))
  const is = (state: Right['state']): Right => ({ state, voter, by, ...(stands && { isInAdvance: true }) })
  if (!entry) return is(voter !== null && hasFranchise(view, poll, member) ? 'due' : 'none')
  if (entry.channel === 'hall') return is('hall')
  if (entry.state !== 'open') return is(entry.state)
  if (voter !== null)
    return is(
      people.hall?.get(voter) === 'paper' && goesOnPaper(view, poll, member, people) ? 'forHall' : 'open',
    )
  const isCutOff = castersOf(people, member).some((person) => isSleeper(view, person))
  return is(isCutOff ? 'cutOff' : 'absent')
}

/** Those who could cast a member's vote if they were there: the member, and a holder who is not barred. */
function castersOf({ mandates, barred }: People, member: MemberId): MemberId[] {
  const holder = mandates.get(member)?.holder
  return holder === undefined || barred?.includes(holder) ? [member] : [member, holder]
}

/** The sleepers who could cast a member's vote after waking; none if somebody is there for it. */
export function sleepersFor(view: Attendance, poll: Asked, member: MemberId): MemberId[] {
  const people = peopleIn(view, poll)
  if (voterFor(view, poll, people, member) !== null) return []
  const casters = isKeptFromHolder(view, poll, member) ? [member] : castersOf(people, member)
  return casters.filter((person) => isSleeper(view, person))
}

/** Whether a member has no vote yet in a question, but gets one now or when a phone wakes. */
export function isExpected(view: Attendance, poll: Asked, member: MemberId): boolean {
  if (!view.assembly?.rules.latecomersVote || poll.manner || poll.ledger.entries.has(member)) return false
  if (rightTo(view, poll, member).state === 'due') return true
  return hasFranchise(view, poll, member) && sleepersFor(view, poll, member).length > 0
}

function hasFranchise({ assembly }: Attendance, poll: Asked, member: MemberId): boolean {
  const roll = assembly?.roll
  return roll ? isEntitled(roll, member) && !isLeftOut(poll, member) : false
}

/** A check-in that was undone, or a connection that has ended, cancels no vote in advance. */
const attends = (view: Attendance, poll: Asked, voter: MemberId | null): boolean =>
  voter !== null &&
  (isCheckedIn(peopleIn(view, poll), voter) || view.attendees.get(voter)?.presence.type === 'here')

/** The rules may keep the vote of somebody who has voted in advance from their holder. */
const isKeptFromHolder = ({ assembly }: Attendance, { ledger }: Asked, member: MemberId): boolean =>
  ledger.held.has(member) && assembly?.rules.advance?.byHolder === false

function voterFor(view: Attendance, poll: Asked, people: People, member: MemberId): MemberId | null {
  const standing = standingOf(people, member)
  if (standing === 'present') return member
  return isKeptFromHolder(view, poll, member) ? null : standing
}

/** Whether more votes can go on paper. After that, whoever is checked in on paper can vote only online in this question. */
export const takesPaper = ({ hall, secret, isPastDeadline, census }: Asked): boolean =>
  hall?.confirmedBy === undefined &&
  secret?.phase !== 'closed' &&
  !isPastDeadline &&
  !census?.shares?.perPaper

/** Whether a vote that is not bound yet goes on paper. Where a secret vote would have few there, its voter must have agreed. */
function goesOnPaper(view: Attendance, poll: Asked, member: MemberId, people: People): boolean {
  const paperVoterOf = (of: MemberId): MemberId | null => {
    const [entry, voter] = [poll.ledger.entries.get(of), voterFor(view, poll, people, of)]
    if (entry?.channel !== null || voter === null || people.hall?.get(voter) !== 'paper') return null
    // A vote never comes back from paper, so a lost connection must not move it there.
    return voter !== of && entry.wasPresent && isLost(view, of) ? null : voter
  }
  function* onPaper(): Generator<MemberId> {
    for (const person of people.hall?.keys() ?? [])
      if (
        [person, ...(view.assembly?.mandates.heldBy(person) ?? [])].some((of) => paperVoterOf(of) === person)
      )
        yield person
    yield* Object.values(hallVoteOf(poll).voters)
  }
  const voter = takesPaper(poll) ? paperVoterOf(member) : null
  return (
    voter !== null && (poll.mode !== 'secret' || poll.hall?.agreed?.includes(voter) || !areFew(onPaper()))
  )
}

/** Whether somebody has lost the connection, rather than left. */
const isLost = ({ departed, banned }: Attendance, member: MemberId): boolean =>
  (departed.get(member)?.lostAt ?? null) !== null && !banned.has(member)

/** Whether somebody has lost the connection or has yet to say that they are back, and has not been marked as gone. */
export const isSleeper = ({ attendees, departed, banned }: Attendance, person: MemberId): boolean =>
  (departed.get(person)?.asleepSince !== undefined || attendees.get(person)?.notBack === 'awaited') &&
  !banned.has(person)

/** Whether the poll waits for this vote. */
export const isAwaited = ({ state }: Right): boolean =>
  state === 'open' || state === 'forHall' || state === 'cutOff'

/** The row that is stored for a member who is due a vote. */
export const electorFor = (member: MemberId, { voter }: Right): Elector => ({
  member,
  holder: voter === member ? null : voter,
  barred: false,
})

/** Those of `members` who get a vote in a question that is put now. */
export const electorsOf = (view: Attendance, members: Iterable<MemberId>, poll: Asked): Elector[] =>
  Array.from(members).flatMap((member) => {
    const right = rightTo(view, poll, member)
    return right.state === 'due' ? [electorFor(member, right)] : []
  })

/** Why `by` may not cast the vote of `member`, or draw its paper; null if they may. */
export function voteRefusal(view: Attendance, poll: Poll, by: MemberId, member: MemberId): Rejection | null {
  const { assembly, attendees, departed } = view
  const isOwn = by === member
  const nameOf = (person: MemberId): string =>
    (attendees.get(person) ?? departed.get(person))?.name ?? nameIn(view, person) ?? ''
  if (!assembly || poll.kind === 'plain') return isOwn ? null : refuse('notHeld')
  const { state, voter, by: caster } = rightTo(view, poll, member)
  const isOnline = state === 'cast' || (state === 'open' && voter === by)
  if (poll.manner || state === 'hall' || (assembly.parts.hall.get(by) === 'paper' && !isOnline))
    return refuse('votesInHall')
  // Nobody but the member who cast a vote may change it.
  if (state === 'cast' && caster !== null && caster !== by) {
    const principal = assembly.roll?.get(member)?.name ?? ''
    const name = caster === member ? principal : nameOf(caster)
    const isConcerned = isOwn || assembly.mandates.get(member)?.holder === by
    return isConcerned ? refuse('castAlready', { principal, name }) : refuse('notHeld')
  }
  if (!isOwn) {
    if (voter !== by) return refuse(poll.barred.includes(by) ? 'mayNotVote' : 'notHeld')
    const isByRules = (one: MemberId): boolean => !assembly.mandates.get(one)?.isException
    const others = votesUsedBy(poll, by).filter((one) => one !== member && isByRules(one))
    if (isByRules(member) && holdsAll(assembly.rules.mandates, others.length))
      return refuse('tooManyProxies', { name: nameOf(by) })
  }
  return state === 'none' || state === 'due' || isNotBack(view, by) ? refuse('mayNotVote') : null
}

/** Whether anybody who has a vote is there. A network outage must not end a poll, however many others remain. */
export function isAnyVoterHere(view: Attendance, poll: Poll): boolean {
  if (poll.kind === 'plain') return view.attendees.size > 0
  for (const member of poll.ledger.entries.keys()) if (rightTo(view, poll, member).voter !== null) return true
  return false
}

/** The votes that go on paper now, each with whoever casts it. */
export function newOnPaper(view: Attendance, poll: Poll): [member: MemberId, by: MemberId][] {
  const { assembly } = view
  if (!assembly?.parts.hall.size || poll.manner || !takesPaper(poll)) return []
  const found: [MemberId, MemberId][] = []
  for (const member of new Set([...assembly.parts.hall.keys(), ...assembly.valid.keys()])) {
    const { state, voter } = rightTo(view, poll, member)
    if (state === 'forHall' && voter !== null) found.push([member, voter])
  }
  return found
}

/** Whether a poll waits for the hall. Until that is confirmed it can only be aborted. */
export const awaitsHall = (view: Attendance, poll: Poll): boolean =>
  !poll.declared &&
  poll.hall?.confirmedBy === undefined &&
  (poll.ledger.inHall > 0 || newOnPaper(view, poll).length > 0)
