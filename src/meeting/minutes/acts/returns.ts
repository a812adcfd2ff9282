// Finds the votes that people missed who were marked as gone, and then came back.

import type { MinutesPoll } from '../facts.ts'
import type { Act } from './data.ts'
import type { WeighedFacts } from './effect.ts'

/** `by` has marked `member` as gone in the first of `polls`. The last was put before the member came back. */
export type Absence = Required<Pick<Act, 'member' | 'by' | 'byId' | 'at' | 'polls'>>

const hasVoted = ({ votes, ballots, hall }: MinutesPoll, member: number): boolean =>
  votes?.some(({ id }) => id === member) === true ||
  ballots?.papers.some(({ id }) => id === member) === true ||
  hall?.voters.includes(member) === true

const isElector = ({ electors = [] }: MinutesPoll, member: number): boolean =>
  electors.some(({ id }) => id === member)

/** The members whose proxies a person held when a poll ended. */
function principalsAt({ mandates }: WeighedFacts, holder: number, poll: MinutesPoll): number[] {
  const end = Date.parse(poll.ended ?? poll.opened)
  return mandates
    .filter(({ holderId, given }) => holderId === holder && Date.parse(given) <= end)
    .filter(({ ended }) => ended === null || Date.parse(ended) >= end)
    .flatMap(({ principalId }) => principalId ?? [])
}

export function actsOfAbsence(facts: WeighedFacts, { member: person, polls, ...marking }: Absence): Act[] {
  const hasOwnVote = facts.attendance.some(({ id, isEntitled }) => id === person && isEntitled)
  const missed = new Map<number, number[]>()
  for (const poll of facts.polls.filter(({ id, decision }) => polls.includes(id) && decision?.outcome)) {
    // In the poll that went on without them they may be electors. Later they are so only if somebody is there.
    const tookPart = poll.id === polls[0] && !poll.decision?.manner ? hasVoted : isElector
    for (const member of [...(hasOwnVote ? [person] : []), ...principalsAt(facts, person, poll)])
      if (!tookPart(poll, member)) missed.set(member, [...(missed.get(member) ?? []), poll.id])
  }
  return Array.from(missed, ([member, theirs]) => ({
    kind: member === person ? 'missedWhileGone' : 'holderMissedWhileGone',
    ...marking,
    member,
    polls: theirs,
  }))
}
