import type { Assembly, Roll, Standings } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import type { Elector, Question } from '../model/question.ts'
import type { Meeting } from '../model/view.ts'
import { peopleIn, type People, standingOf } from '../voting/census.ts'
import { entitledBy, isEntitled } from '../voting/roll.ts'
import { isInHall } from '../hall/voters.ts'

/** The current electors apart from the given ones, each with the holder of their vote if they are absent. */
export function electorsBut(
  roll: Roll,
  people: People,
  isExcluded: (member: MemberId) => boolean,
): Elector[] {
  const electors: Elector[] = []
  for (const member of entitledBy(roll)) {
    const standing = isExcluded(member) ? null : standingOf(people, member)
    if (standing !== null)
      electors.push({ member, holder: standing === 'present' ? null : standing, barred: false })
  }
  return electors
}

export const noStandings = (): Standings => ({
  entitled: 0,
  present: new Set(),
  represented: new Set(),
  late: new Map(),
})

/** Recomputes the standing of everybody on the roll. */
export function lookAtAll(meeting: Meeting, assembly: Assembly): void {
  const { roll } = assembly
  assembly.standings = noStandings()
  if (meeting.poll?.assembly) meeting.awaited.voters.clear()
  for (const [member, { struck }] of roll ?? []) {
    if (!struck) assembly.standings.entitled++
    lookAtMember(meeting, assembly, member)
  }
}

/** Updates the standing of members who arrived, left, or gave or took a mandate, and of their principals. */
export function lookAtSome(meeting: Meeting, assembly: Assembly, members: readonly MemberId[]): void {
  const changed = new Set([...members, ...members.flatMap((member) => assembly.mandates.heldBy(member))])
  for (const member of changed) lookAtMember(meeting, assembly, member)
}

/** Schedules an update for the holder and the chairs when a mandate starts or stops counting. */
function lookAtMandate(
  { mandates, counting, untold }: Assembly,
  principal: MemberId,
  standing: ReturnType<typeof standingOf>,
): void {
  const mandate = mandates.get(principal)
  const counts = mandate !== undefined && standing === mandate.holder
  if (counting.has(principal) === counts) return
  if (counts) counting.add(principal)
  else counting.delete(principal)
  if (mandate) untold.add(mandate.holder)
}

/** Whether the member, or the holder who may vote for them, lost the connection rather than left. */
function isCutOff({ departed, assembly }: Meeting, { barred }: Question, member: MemberId): boolean {
  const isLost = (one: MemberId): boolean => (departed.get(one)?.lostAt ?? null) !== null
  const holder = assembly?.valid.get(member)?.holder
  return isLost(member) || (holder !== undefined && !barred.includes(holder) && isLost(holder))
}

function lookAtMember(meeting: Meeting, assembly: Assembly, member: MemberId): void {
  const { attendees, poll, awaited } = meeting
  const { roll, standings, rules } = assembly
  const { present, represented, late } = standings
  const standing = standingOf(peopleIn(meeting), member)
  lookAtMandate(assembly, member, standing)
  const isOnRoll = roll !== null && isEntitled(roll, member)
  present.delete(member)
  represented.delete(member)
  late.delete(member)
  if (isOnRoll && standing !== null) {
    const isHere =
      standing === 'present' && (assembly.parts.hall.has(member) || !attendees.get(member)?.proxyName)
    if (isHere) present.add(member)
    else represented.add(member)
  }
  const question = poll?.assembly
  if (!question) return
  const isElector = question.electors.has(member)
  const voter = standingOf(peopleIn(meeting, question), member)
  const isAwaited =
    isElector &&
    !poll.votes.has(member) &&
    !isInHall(question, member) &&
    (voter !== null || isCutOff(meeting, question, member))
  if (isAwaited) awaited.voters.add(member)
  else awaited.voters.delete(member)
  if (!isOnRoll || voter === null || isElector) return
  if (rules.latecomersVote && !question.barred.includes(member))
    late.set(member, { member, holder: voter === 'present' ? null : voter, barred: false })
}

/**
 * Whether any possible voter is present; for a question by rules, only electors count. A network outage must not end a
 * poll, however many non-voters remain.
 */
export function isAnyVoterHere(meeting: Meeting): boolean {
  const question = meeting.poll?.assembly
  if (!question) return meeting.attendees.size > 0
  const people = peopleIn(meeting, question)
  for (const member of question.electors) if (standingOf(people, member) !== null) return true
  return false
}
