import type { Assembly, Standings } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import { peopleIn, standingOf } from './census.ts'
import { isEntitled } from './roll.ts'
import { questionOf } from '../model/poll.ts'
import { rightTo, isAwaited, isExpected, electorFor } from './right.ts'
import { enterPresent } from './ledger.ts'

export const noStandings = (): Standings => ({
  entitled: 0,
  voteless: 0,
  present: new Set(),
  represented: new Set(),
  advance: new Set(),
  late: new Map(),
})

/** Recomputes the standing of everybody on the roll. */
export function lookAtAll(meeting: Meeting, assembly: Assembly): void {
  const { roll } = assembly
  assembly.standings = noStandings()
  if (questionOf(meeting.poll)) meeting.awaited.voters.clear()
  for (const [member, { struck, isVoteless }] of roll ?? []) {
    if (!struck) assembly.standings.entitled++
    else if (isVoteless) assembly.standings.voteless++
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

/** Where a census counts a member; null if nowhere. */
export function attendsAs(
  rules: Assembly['rules'],
  member: Readonly<Record<'isInPerson' | 'isRepresented' | 'hasVotedInAdvance', boolean>>,
): 'present' | 'represented' | 'advance' | null {
  if (member.isInPerson) return 'present'
  const countsOtherwise = member.isRepresented && rules.quorum?.represented !== false
  if (rules.advance?.quorum && member.hasVotedInAdvance && !countsOtherwise) return 'advance'
  return member.isRepresented ? 'represented' : null
}

function lookAtMember(meeting: Meeting, assembly: Assembly, member: MemberId): void {
  const { attendees, poll, awaited } = meeting
  const { roll, standings, rules } = assembly
  const { present, represented, advance, late } = standings
  const standing = standingOf(peopleIn(meeting), member)
  lookAtMandate(assembly, member, standing)
  const isOnRoll = roll !== null && isEntitled(roll, member)
  present.delete(member)
  represented.delete(member)
  advance.delete(member)
  late.delete(member)
  if (isOnRoll) {
    const how = attendsAs(rules, {
      isInPerson:
        standing === 'present' && (assembly.parts.hall.has(member) || !attendees.get(member)?.proxyName),
      isRepresented: standing !== null,
      hasVotedInAdvance: assembly.advance.voters.has(member),
    })
    if (how) standings[how].add(member)
  }
  if (!poll || poll.kind === 'plain') return
  const right = rightTo(meeting, poll, member)
  if (right.voter === member) enterPresent(poll.ledger, member)
  if (poll.expected && isExpected(meeting, poll, member)) poll.expected.add(member)
  else poll.expected?.delete(member)
  if (isAwaited(right) || poll.expected?.has(member)) awaited.voters.add(member)
  else awaited.voters.delete(member)
  if (right.state === 'due' && rules.latecomersVote) late.set(member, electorFor(member, right))
}
